import type * as http from 'http';
import type * as https from 'https';
import type * as net from 'net';
import type * as tls from 'tls';
import type { Network } from './network';
import type { Socks } from './socks';

interface Modules {
  readonly http: typeof http;
  readonly https: typeof https;
  readonly net: typeof net;
  readonly tls: typeof tls;
  readonly Socks: typeof Socks;
}

/**
 * Sends one request, through a proxy if the machine has one, and follows no redirect. The text of this class runs in
 * another thread, so it must not refer to any import or constant.
 */
export class Transport {
  private readonly secureContext: tls.SecureContext;

  constructor(
    private readonly modules: Modules,
    private readonly network: Network,
  ) {
    this.secureContext = modules.tls.createSecureContext({ ca: network.authorities });
  }

  public async send(url: URL, method: string, headers: http.OutgoingHttpHeaders): Promise<http.IncomingMessage> {
    const proxy = this.proxyFor(url);
    if (proxy === undefined) return this.request(url, { method, headers });
    const withHost = { ...headers, host: url.host };
    const isSocks = proxy.protocol.startsWith('socks5');
    if (url.protocol === 'http:' && !isSocks) return this.askProxy(proxy, method, url.href, withHost);
    const tunnel = isSocks ? await this.socksTunnel(proxy, url) : await this.httpTunnel(proxy, url);
    const socket = url.protocol === 'http:' ? tunnel : this.encrypt(tunnel, url);
    return this.request(url, { method, headers: withHost, createConnection: () => socket });
  }

  private request(url: URL, options: https.RequestOptions): Promise<http.IncomingMessage> {
    const client = url.protocol === 'https:' ? this.modules.https : this.modules.http;
    const trusting = { ...options, servername: this.serverName(url), secureContext: this.secureContext };
    return new Promise((resolve, reject) => {
      client.request(url, trusting).on('response', resolve).on('connect', resolve).on('error', reject).end();
    });
  }

  private askProxy(proxy: URL, method: string, path: string, headers: http.OutgoingHttpHeaders) {
    const all = { ...headers };
    if (proxy.username !== '') {
      const login = decodeURIComponent(`${proxy.username}:${proxy.password}`);
      all['proxy-authorization'] = `Basic ${Buffer.from(login).toString('base64')}`;
    }
    return this.request(new URL(proxy.origin), { method, path, headers: all });
  }

  private async httpTunnel(proxy: URL, url: URL): Promise<net.Socket> {
    const target = `${url.hostname}:${this.port(url)}`;
    const { statusCode, socket } = await this.askProxy(proxy, 'CONNECT', target, { host: target });
    if (statusCode !== 200) throw new Error(`the proxy answers ${statusCode}`);
    return socket;
  }

  private async socksTunnel(proxy: URL, url: URL): Promise<net.Socket> {
    const socket = this.modules.net.connect(Number(proxy.port || 1080), this.host(proxy));
    await new this.modules.Socks(socket, proxy).connect(this.host(url), Number(this.port(url)));
    return socket;
  }

  private encrypt(socket: net.Socket, url: URL): tls.TLSSocket {
    const { secureContext } = this;
    return this.modules.tls.connect({ socket, secureContext, host: this.host(url), servername: this.serverName(url) });
  }

  /** As golang.org/x/net/http/httpproxy. */
  private proxyFor(url: URL): URL | undefined {
    const { httpProxy, httpsProxy, noProxy } = this.network;
    const address = url.protocol === 'https:' ? httpsProxy : httpProxy;
    const exempt = ['localhost', '127.0.0.0/8', '::1', ...noProxy];
    if (!address || exempt.some((entry) => this.matches(entry, url))) return undefined;
    const proxy = new URL(address.includes('://') ? address : `http://${address}`);
    if (!/^(https?|socks5h?):$/.test(proxy.protocol)) throw new Error('the proxy is not one of HTTP, HTTPS or SOCKS 5');
    return proxy;
  }

  private matches(entry: string, url: URL): boolean {
    if (entry === '*') return true;
    if (entry.includes('/')) return this.isInBlock(this.host(url), entry);
    const suffix = entry.replace(/^(?:\*?\.)?/, '.');
    const names = [this.host(url), `${url.hostname}:${this.port(url)}`];
    return names.some((name) => name === entry || name.endsWith(suffix));
  }

  private isInBlock(host: string, cidr: string): boolean {
    const { BlockList, isIP } = this.modules.net;
    const [first, length] = cidr.split('/');
    if (isIP(host) === 0 || isIP(host) !== isIP(first)) return false;
    const family = isIP(host) === 4 ? 'ipv4' : 'ipv6';
    const block = new BlockList();
    block.addSubnet(first, Number(length), family);
    return block.check(host, family);
  }

  private host({ hostname }: URL): string {
    return hostname.replace(/^\[|\]$/g, '');
  }

  private port({ port, protocol }: URL): string {
    return port || (protocol === 'https:' ? '443' : '80');
  }

  /** TLS has no server name for an address. */
  private serverName(url: URL): string {
    return this.modules.net.isIP(this.host(url)) === 0 ? url.hostname : '';
  }
}
