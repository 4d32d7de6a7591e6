import type * as net from 'net';

/**
 * Chooses the proxy that helm would choose (golang.org/x/net/http/httpproxy), so that a login changes no route. Node
 * reads NO_PROXY differently: there, a domain does not cover its subdomains, and a block of addresses covers nothing.
 *
 * The text of this class runs in another thread, so it must not refer to any import or constant.
 */
export class ProxyChoice {
  constructor(
    private readonly blocks: Pick<typeof net, 'BlockList' | 'isIP'>,
    private readonly environment: NodeJS.ProcessEnv,
  ) {}

  public proxyFor(url: URL): URL | undefined {
    const address = this.variable(url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
    const noProxy = this.variable('NO_PROXY').toLowerCase();
    const exempt = ['localhost', '127.0.0.0/8', '::1', ...(noProxy.match(/[^\s,]+/g) ?? [])];
    if (address === '' || exempt.some((entry) => this.matches(entry, url))) return undefined;
    const proxy = new URL(address.includes('://') ? address : `http://${address}`);
    if (!/^(https?|socks5h?):$/.test(proxy.protocol)) throw new Error('the proxy is not one of HTTP, HTTPS or SOCKS 5');
    return proxy;
  }

  public addressOf({ hostname, port, protocol }: URL): { host: string; port: number } {
    const usual = { 'http:': 80, 'https:': 443 }[protocol] ?? 1080;
    return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || usual) };
  }

  private variable(name: string): string {
    return this.environment[name] || this.environment[name.toLowerCase()] || '';
  }

  private matches(entry: string, url: URL): boolean {
    const { host, port } = this.addressOf(url);
    if (entry === '*') return true;
    if (entry.includes('/')) return this.isInBlock(host, entry);
    const suffix = entry.replace(/^(?:\*?\.)?/, '.');
    return [host, `${url.hostname}:${port}`].some((name) => name === entry || name.endsWith(suffix));
  }

  private isInBlock(host: string, cidr: string): boolean {
    const { BlockList, isIP } = this.blocks;
    const [first, length] = cidr.split('/');
    if (isIP(host) === 0 || isIP(host) !== isIP(first)) return false;
    const family = isIP(host) === 4 ? 'ipv4' : 'ipv6';
    const block = new BlockList();
    block.addSubnet(first, Number(length), family);
    return block.check(host, family);
  }
}
