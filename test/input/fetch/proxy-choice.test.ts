import * as net from 'net';
import { ProxyChoice } from '../../../src/input/fetch/relay/proxy-choice';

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
])('for %s with NO_PROXY=%s, the use of the proxy is %s', (host, noProxy, isUsed) => {
  const choice = new ProxyChoice(net, { HTTP_PROXY: 'proxy:3128', no_proxy: noProxy });
  expect(choice.proxyFor(new URL(`http://${host}`))?.href).toBe(isUsed ? 'http://proxy:3128/' : undefined);
});
