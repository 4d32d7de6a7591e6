import * as net from 'net';
import { Transport } from '../../../src/input/fetch/relay/transport';

/** The host that a request is sent to. */
async function firstHop(address: string, noProxy: string): Promise<string> {
  const http = {
    request: ({ hostname }: URL) => {
      throw new Error(hostname);
    },
  };
  const modules: any = { http, net, tls: { createSecureContext: () => ({}) } };
  const transport = new Transport(modules, { httpProxy: 'proxy:3128', noProxy: [noProxy], authorities: [] });
  return transport.send(new URL(address), 'GET', {}).catch(({ message }) => message);
}

test.each([
  ['charts.test', 'other.test', true],
  ['charts.test', 'arts.test', true],
  ['charts.test', 'charts.test:81', true],
  ['charts.test', '.charts.test', true],
  ['192.0.2.200', '192.0.2.0/25', true],
  ['charts.test', 'charts.test:80', false],
  ['charts.test', 'test', false],
  ['charts.test', '*.test', false],
  ['charts.test', '*', false],
  ['192.0.2.1', '192.0.2.0/25', false],
  ['[::1]', 'other.test', false],
])('for %s with NO_PROXY=%s, the use of the proxy is %s', async (host, noProxy, isUsed) => {
  expect(await firstHop(`http://${host}`, noProxy)).toBe(isUsed ? 'proxy' : host);
});
