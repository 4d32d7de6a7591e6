import { env, one, other, saidBy } from './server';

const said = saidBy('hygiene/ip-family');
const behind = (families: string, image: string, container: string) =>
  said(image, {
    container,
    objects: [other('Service', 'db', `spec: {clusterIP: None, selector: {app: db}, ${families}}`)],
  });
const IPV6 = 'ipFamilies: [IPv6]';

it.each([
  ['mongo:8.0', 'args: [--bind_ip_all]', 'its default'],
  ['mongo:8.0', 'args: [--ipv6, --bind_ip, 0.0.0.0]', '--bind_ip 0.0.0.0'],
  ['redis:7.4', 'args: [--bind, 0.0.0.0]', 'bind 0.0.0.0'],
  ['postgres:17', 'args: [-c, listen_addresses=0.0.0.0]', 'listen_addresses 0.0.0.0'],
  ['mysql:8.4', 'args: [--bind-address=0.0.0.0]', 'bind_address 0.0.0.0'],
  ['apache/kafka:4.1.0', env({ KAFKA_OPTS: '-Djava.net.preferIPv4Stack=true' }), 'preferIPv4Stack'],
])('reports %s with %s', (image, container, words) => {
  expect(behind(IPV6, image, container)).toEqual(one('warning', words));
  expect(behind('', image, container)).toEqual([]);
  expect(behind('ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4]', image, container)).toEqual([]);
});

it.each([
  ['mongo:8.0', 'args: [--ipv6, --bind_ip_all]'],
  ['redis:7.4', 'args: [--bind, 0.0.0.0, "::"]'],
  ['postgres:17', ''],
  // Go listens on both families.
  ['quay.io/coreos/etcd:v3.6.4', 'command: [etcd, "--listen-client-urls=http://0.0.0.0:2379"]'],
])('accepts %s with %s', (image, container) => expect(behind(IPV6, image, container)).toEqual([]));
