import { once } from 'node:events';
import { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, Server } from 'node:https';
import { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

type Data = { readonly [key: string]: string };

const mapValues = (data: Data, convert: (value: string) => string): Data =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, convert(value)]));

/** The part of an API server that copy-passwords.sh uses, on loopback, for answers that a real one does not give. */
export class SecretsApi {
  /** Each request so far, such as `get orders-accounts`. */
  public readonly requests: string[] = [];
  public readonly forbidden = new Set<string>();
  public allowsWatches = true;
  /** The StatefulSets and Deployments, by name. */
  public readonly workloads = new Map<string, object>();
  /** The status and the body with which an existing Secret is sent. */
  public answer = (secret: object): [number, string] => [200, JSON.stringify(secret, undefined, 2)];
  private readonly secrets = new Map<string, any>();
  private readonly watches: { name: string; response: ServerResponse }[] = [];
  private readonly server: Server;

  constructor(certificate: { key: string; cert: string }) {
    this.server = createServer(certificate, (request, response) => void this.serve(request, response));
  }

  /** @returns the port */
  public async listen(): Promise<number> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return (this.server.address() as AddressInfo).port;
  }

  public close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  public get(name: string): Data {
    return mapValues(this.secrets.get(name)?.data ?? {}, atob);
  }

  public set(name: string, data: Data): void {
    this.store({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: mapValues(data, btoa) });
  }

  public delete(name: string): void {
    this.secrets.delete(name);
    this.endWatches();
  }

  public endWatches(): void {
    for (const { response } of this.watches.splice(0)) response.end();
  }

  private store(object: any): void {
    this.secrets.set(object.metadata.name, object);
    for (const { name, response } of this.watches) {
      if (name === object.metadata.name) response.write(`${JSON.stringify({ type: 'MODIFIED', object })}\n`);
    }
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url!, 'https://localhost');
    const watched = searchParams.get('fieldSelector')?.split('=')[1];
    const name = watched ?? pathname.split('/').at(-1)!;
    const verb = watched === undefined ? request.method!.toLowerCase() : 'watch';
    const refuse = (code: number) => response.writeHead(code).end(JSON.stringify({ kind: 'Status', code }));
    const object = this.secrets.get(name);
    this.requests.push(`${verb} ${name}`);
    if (pathname.startsWith('/apis/apps/v1/') && this.workloads.has(name)) {
      response.end(JSON.stringify(this.workloads.get(name), undefined, 2));
    } else if (this.forbidden.has(name) || (verb === 'watch' && !this.allowsWatches)) {
      refuse(403);
    } else if (verb === 'watch') {
      this.watches.push({ name, response });
      response.flushHeaders();
      if (object) response.write(`${JSON.stringify({ type: 'ADDED', object })}\n`);
    } else if (verb === 'patch') {
      this.store(JSON.parse(await text(request)));
      response.end('{}');
    } else if (object) {
      const [status, body] = this.answer(object);
      response.writeHead(status).end(body);
    } else {
      refuse(404);
    }
  }
}
