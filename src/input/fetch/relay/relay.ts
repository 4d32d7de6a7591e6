import type * as http from 'http';
import type { AddressInfo } from 'net';
import type { MessagePort } from 'worker_threads';
import type { Transport } from './transport';
import type { Login } from '../credentials';

type Credentials = Pick<Login, 'user' | 'password'>;

export interface Upstream {
  readonly origin: string;
  readonly login?: Credentials;
  readonly isRegistry: boolean;
  /** A tag of the registry, and the name by which helm asks for it. */
  readonly alias?: { readonly name: string; readonly tag: string };
}

export interface RelayOptions extends Upstream {
  /** The login of helm at the relay. */
  readonly client: Credentials;
  /** Shared memory, to which the relay writes its port. */
  readonly port: Int32Array;
  /** Gets the message of each request that fails without an answer. */
  readonly errors: MessagePort;
}

interface Request {
  readonly url: URL;
  readonly method: string;
  readonly headers: http.OutgoingHttpHeaders;
}

/**
 * Passes requests on to one origin, with its login, and follows the redirects. The text of this class runs in another
 * thread, so it must not refer to any import or constant.
 */
export class Relay {
  private readonly maxRedirects = 10;
  private readonly maxTextBytes = 1024 * 1024;
  /** For a registry, it is known after its first challenge. */
  private authorization?: string;

  constructor(
    private readonly transport: Transport,
    private readonly options: RelayOptions,
  ) {
    if (!options.isRegistry && options.login) this.authorization = this.basic(options.login);
  }

  public listen({ createServer }: typeof http): void {
    const { port, errors } = this.options;
    const server = createServer((request, response) => {
      this.serve(request, response).catch(({ code, message }: NodeJS.ErrnoException) => {
        errors.postMessage(code === undefined ? message : `${message} (${code})`);
        response.destroy();
      });
    });
    server.listen(0, '127.0.0.1', () => {
      Atomics.store(port, 0, (server.address() as AddressInfo).port);
      Atomics.notify(port, 0);
    });
  }

  private async serve(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const { client, origin, alias } = this.options;
    const { method = 'GET', url: path = '' } = request;
    const { authorization, accept = '*/*', host } = request.headers;
    if (authorization !== this.basic(client) || !path.startsWith('/')) {
      response.writeHead(401, { 'www-authenticate': 'Basic realm="relay"' }).end();
      return;
    }
    const url = new URL(origin + path);
    if (alias) url.pathname = url.pathname.replace(`/manifests/${alias.name}`, `/manifests/${alias.tag}`);
    const headers = { accept, 'user-agent': request.headers['user-agent'] ?? 'Helm' };
    const answer = await this.sendWithLogin({ url, method, headers });
    response.statusCode = answer.statusCode!;
    // The address of the next page of tags has to lead to the relay too.
    const toRelay = (text: string): string => text.replaceAll(`${origin}/`, `http://${host}/`);
    for (const name of ['content-type', 'content-length', 'content-encoding', 'docker-content-digest', 'link']) {
      const value = answer.headers[name];
      if (value !== undefined) response.setHeader(name, toRelay(String(value)));
    }
    answer.on('error', () => response.destroy()).pipe(response);
  }

  private async sendWithLogin(request: Request): Promise<http.IncomingMessage> {
    const { answer, origin } = await this.follow(request, this.authorization);
    // The target of a redirect must not choose the token service.
    if (!this.options.isRegistry || answer.statusCode !== 401 || origin !== request.url.origin) return answer;
    answer.resume();
    this.authorization = await this.answerChallenge(answer.headers['www-authenticate'] ?? '', request);
    const repeated = await this.follow(request, this.authorization);
    return repeated.answer;
  }

  /** Only the origin of the first address gets the authorization. */
  private async follow({ url: first, method, headers }: Request, authorization: string | undefined) {
    let url = first;
    for (let count = 0; count <= this.maxRedirects; count++) {
      const isAuthorized = authorization !== undefined && url.origin === first.origin;
      const answer = await this.transport.send(url, method, isAuthorized ? { ...headers, authorization } : headers);
      const { location } = answer.headers;
      const isRedirect = [301, 302, 303, 307, 308].includes(answer.statusCode!);
      if (!isRedirect || location === undefined) return { answer, origin: url.origin };
      answer.resume();
      url = new URL(location, url);
    }
    throw new Error(`it redirects more than ${this.maxRedirects} times`);
  }

  /** https://distribution.github.io/distribution/spec/auth/token/ */
  private async answerChallenge(challenge: string, request: Request): Promise<string | undefined> {
    const basic = this.options.login && this.basic(this.options.login);
    if (!/^bearer /i.test(challenge)) return basic;
    const url = this.tokenAddress(challenge, request.url);
    if (url.protocol !== 'https:' && request.url.protocol === 'https:') {
      throw new Error('its token service has no TLS, so it gets no login');
    }
    const { answer } = await this.follow({ url, method: 'GET', headers: { ...request.headers, accept: '*/*' } }, basic);
    if (answer.statusCode !== 200) throw new Error(`its token service answers ${answer.statusCode}`);
    const granted = JSON.parse(await this.readText(answer));
    return `Bearer ${granted.access_token || granted.token}`;
  }

  private tokenAddress(challenge: string, asked: URL): URL {
    const parameter = (name: string) => new RegExp(`\\b${name}="?((?<=")[^"]*|[^,\\s]*)`, 'i').exec(challenge)?.[1];
    const url = new URL(parameter('realm') ?? '');
    const service = parameter('service');
    if (service) url.searchParams.append('service', service);
    const scopes = new Set(parameter('scope')?.match(/\S+/g));
    const repository = /^\/v2\/(.+)\/(?:manifests|blobs|tags)\//.exec(asked.pathname)?.[1];
    if (repository !== undefined) scopes.add(`repository:${repository}:pull`);
    for (const scope of scopes) url.searchParams.append('scope', scope);
    return url;
  }

  private async readText(answer: http.IncomingMessage): Promise<string> {
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of answer) {
      bytes += chunk.length;
      if (bytes > this.maxTextBytes) throw new Error('its answer is larger than the maximum');
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).toString();
  }

  private basic({ user, password }: Credentials): string {
    return `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
  }
}
