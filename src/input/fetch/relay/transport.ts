import type * as http from 'http';
import type * as https from 'https';
import type { Socket } from 'net';
import type * as socks from 'socks';
import type * as tls from 'tls';
import type { ProxyChoice } from './proxy-choice';

interface Modules {
  readonly http: typeof http;
  readonly https: typeof https;
  readonly socks: typeof socks;
  readonly tls: typeof tls;
}

/**
 * Sends one request, through a proxy if the machine has one, and follows no redirect. The text of this class runs in
 * another thread, so it must not refer to any import or constant.
 */
export class Transport {
  constructor(
    private readonly modules: Modules,
    private readonly proxies: ProxyChoice,
  ) {}

  public async send(url: URL, method: string, headers: http.OutgoingHttpHeaders): Promise<http.IncomingMessage> {
    const client = url.protocol === 'https:' ? this.modules.https : this.modules.http;
    const proxy = this.proxies.proxyFor(url);
    const route = proxy?.protocol.startsWith('socks5')
      ? await this.throughSocks(proxy, url)
      : { agent: new client.Agent({ proxyEnv: { http_proxy: proxy?.href, https_proxy: proxy?.href } }) };
    return new Promise((resolve, reject) => {
      const options = { ...route, method, headers: { ...headers, host: url.host } };
      client.request(url, options).on('response', resolve).on('error', reject).end();
    });
  }

  /** The proxy resolves the name of the host, as for helm. */
  private async throughSocks(proxy: URL, url: URL): Promise<http.RequestOptions> {
    const [userId, password] = [proxy.username, proxy.password].map(decodeURIComponent);
    const { socket } = await this.modules.socks.SocksClient.createConnection({
      command: 'connect',
      proxy: { type: 5, ...this.proxies.addressOf(proxy), userId, password },
      destination: this.proxies.addressOf(url),
    });
    const connection = url.protocol === 'https:' ? await this.encrypt(socket, url) : socket;
    return { createConnection: () => connection };
  }

  /** Waits for the handshake, because Node refuses to send a request on a socket with unread bytes. */
  private encrypt(socket: Socket, url: URL): Promise<Socket> {
    const { host } = this.proxies.addressOf(url);
    // TLS has no server name for an address.
    const servername = /^[\d.]+$/.test(host) || host.includes(':') ? undefined : host;
    return new Promise((resolve, reject) => {
      const encrypted = this.modules.tls.connect({ socket, host, servername }, () => resolve(encrypted));
      encrypted.on('error', reject);
    });
  }
}
