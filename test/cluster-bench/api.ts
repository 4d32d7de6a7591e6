import { Agent, request } from 'node:https';
import { createInterface } from 'node:readline';

/** An API server, and a user with all rights. */
export interface Server {
  readonly port: number;
  readonly certificate: string;
  readonly token: string;
}

export interface ApiObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly labels?: { readonly [key: string]: string };
    readonly annotations?: { readonly [key: string]: string };
    readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
  };
  readonly spec?: any;
  readonly status?: any;
}

export interface Change {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: ApiObject;
}

const NOT_FOUND = 404;
const CONFLICT = 409;
const INVALID = 422;
const TOO_MANY = 429;

const STRATEGIC_MERGE = 'application/strategic-merge-patch+json';

/** The connections break when the API server is stopped. */
const ignored = (): void => undefined;

/** The HTTP API of Kubernetes, as kubelets and storage drivers use it. */
export class Api {
  private readonly agent = new Agent({ keepAlive: true });
  private isEnded = false;

  constructor(public readonly server: Server) {}

  public async get(path: string): Promise<any> {
    return this.ask('GET', path);
  }

  public async create(path: string, object: object): Promise<any> {
    return this.ask('POST', path, object, [CONFLICT]);
  }

  public async replace(path: string, object: object): Promise<void> {
    await this.ask('PUT', path, object);
  }

  public async patch(path: string, change: object): Promise<void> {
    await this.ask('PATCH', path, change, [NOT_FOUND, CONFLICT]);
  }

  /** Returns without an error if a PodDisruptionBudget refuses, or if the pod is gone. */
  public async evict(namespace: string, name: string): Promise<void> {
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
    await this.ask('POST', `/api/v1/namespaces/${namespace}/pods/${name}/eviction`, eviction, [
      NOT_FOUND,
      CONFLICT,
      TOO_MANY,
    ]);
  }

  public async delete(path: string, uid: string): Promise<void> {
    const options = { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0, preconditions: { uid } };
    await this.ask('DELETE', path, options, [NOT_FOUND, CONFLICT]);
  }

  /** As `kubectl delete --wait=false` does: with the grace period of a pod. */
  public async deleteGracefully(path: string): Promise<void> {
    await this.ask('DELETE', path, undefined, [NOT_FOUND]);
  }

  /** Reports all objects that exist, as ADDED, and then each change. It goes on if the server drops it as too slow. */
  public watch(path: string, seen: (change: Change) => void, from = '0'): void {
    let version: string | undefined = from;
    const asked = request({ ...this.requestTo(`${path}?watch=1&resourceVersion=${from}`), agent: false }, (answer) => {
      createInterface(answer)
        .on('line', (line) => {
          const change = JSON.parse(line);
          version = change.object?.metadata.resourceVersion;
          seen(change);
        })
        .on('close', () => {
          if (!this.isEnded && version !== undefined) this.watch(path, seen, version);
        })
        .on('error', ignored);
      answer.on('error', ignored);
    });
    asked.on('error', ignored);
    asked.end();
  }

  public end(): void {
    this.isEnded = true;
    this.agent.destroy();
  }

  private requestTo(path: string, method = 'GET', type = 'application/json') {
    const { port, certificate, token } = this.server;
    return {
      host: '127.0.0.1',
      port,
      path,
      method,
      agent: this.agent,
      ca: certificate,
      headers: { 'Authorization': `Bearer ${token}`, 'Content-Type': type },
    };
  }

  /** @param expected statuses that are no errors. An object may have changed in the meantime: its next change will be seen */
  private async ask(method: string, path: string, body?: object, expected: readonly number[] = []): Promise<any> {
    const sent = body === undefined ? '' : JSON.stringify(body);
    const { status, text } = await new Promise<{ readonly status: number; readonly text: string }>(
      (resolve, reject) => {
        const asked = request(
          this.requestTo(path, method, method === 'PATCH' ? STRATEGIC_MERGE : undefined),
          (answer) => {
            let received = '';
            answer
              .setEncoding('utf8')
              .on('data', (part) => {
                received += part;
              })
              .on('end', () => resolve({ status: answer.statusCode!, text: received }));
          },
        );
        asked.on('error', (error) => (this.isEnded ? resolve({ status: 0, text: '{}' }) : reject(error)));
        // Node sends no length with DELETE by itself, and the API server then refuses the request.
        asked.setHeader('Content-Length', Buffer.byteLength(sent)).end(sent);
      },
    );
    // A patch with the UID of a pod that has been replaced meanwhile.
    if (method === 'PATCH' && status === INVALID && text.includes('metadata.uid')) return undefined;
    if (status >= 400 && !expected.includes(status)) throw new Error(`${method} ${path}: ${status} ${text}`);
    // Health checks answer in plain text.
    return text === 'ok' ? text : JSON.parse(text);
  }
}
