/** Goal: a Service for outside clients has all that they need, or synthesis names what it lacks. */
import { warningsOf } from './warnings';
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';

const PROGRAM = snippet('how-to/connect-from-outside', 'outside');
type Change = readonly [string | RegExp, string];

function objectsWith(...changes: Change[]): any[] {
  for (const [before] of changes) expect(PROGRAM).toMatch(before);
  return synthesized(changes.reduce((text, change) => text.replace(...change), PROGRAM));
}
const warningsWith = (...changes: Change[]): string => warningsOf(() => objectsWith(...changes));
const named = (objects: any[], name: string): any => objects.find(({ metadata }) => metadata.name === name);
const without = (option: string): Change => [new RegExp(`${option}.*`), ''];
const shared = (options: string): Change => ['replicas:', `clientServices: { ${options} }, $&`];

test('only the named Service changes, and the certificate has its name', () => {
  const objects = objectsWith(shared("annotations: { team: 'shop' }"));
  expect(named(objects, 'orders-read-write')).toMatchObject({
    metadata: { annotations: { 'team': 'shop', 'external-dns.alpha.kubernetes.io/hostname': 'orders.example.com' } },
    spec: { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
  });
  const { metadata, spec } = named(objects, 'orders-read-only');
  expect([metadata.annotations, spec.type]).toEqual([{ team: 'shop' }, 'ClusterIP']);
  expect(named(objects, 'orders-certificate').spec.dnsNames).toContain('orders.example.com');
});

test('addService has the same options and warnings', () => {
  const options = "{ ports: [{ port: 5432 }], type: ServiceType.NODE_PORT, dnsNames: ['*.example.org'] }";
  const added: Change = [/$/, `orders.addService('old', ${options})`];
  expect(named(objectsWith(added), 'orders-certificate').spec.dnsNames).toContain('*.example.org');
  expect(warningsWith(added)).toContain('the type NodePort, and no externalTrafficPolicy');
});

const ONE_NAME = shared("annotations: { 'external-dns.alpha.kubernetes.io/hostname': 'all.example.com' }");

test.each<[string, Change[]]>([
  ['clients has no address block', [without('clients:')]],
  ['clients has no address block', [[/clients:.*/, "clients: [Pods.all(chart, 'all')],"]]],
  ['no externalTrafficPolicy', [without('externalTrafficPolicy')]],
  ['no dnsNames', [without('dnsNames')]],
  ['several Services have the annotation', [without('annotations'), ONE_NAME]],
])('a warning: %s', (warning, changes) => expect(warningsWith(...changes)).toContain(warning));

test.each<[string, Change[]]>([
  ['the page', []],
  ['the addresses of the nodes', [['LOCAL', 'CLUSTER']]],
  ['all addresses', [without('externalTrafficPolicy'), ['10.20.0.0/16', '0.0.0.0/0']]],
  ['no further name', [[/dnsNames.*/, 'dnsNames: [],']]],
  ['no Certificate', [without('dnsNames'), without('orders.addCertificate')]],
  ['a name for each Service', [ONE_NAME]],
])('no warning: %s', (_, changes) => expect(warningsWith(...changes)).toBe(''));

test.each([
  ["kafka({ version: '4.3.1' })", 'client', true],
  ["mongodb({ version: '8.0' })", 'client', true],
  ["cassandra({ version: '5.0' })", 'client', true],
  ["valkey({ version: '9.1' })", 'sentinel', true],
  ["valkey({ version: '9.1' })", 'read-write', false],
])('%s advertises its members at %s: %s', (engine, service, advertises) => {
  const warnings = warningsWith([/postgresql.*\)/, engine], ['read-write', service], without('orders.addDatabase'));
  expect(warnings.includes('the members advertise')).toBe(advertises);
});

test.each<[string, Change[]]>([
  ['Write one of read-write, read-only', [['read-write', 'primary']]],
  ['clients match no address', [['orders.example.com', '10.0.0.1']]],
  ['a name in dnsNames', [['orders.example.com', 'orders.example.com:5432']]],
  ['has an externalTrafficPolicy, and the type ClusterIP', [without('type:'), without('loadBalancerSourceRanges')]],
])('a refusal: %s', (refusal, changes) => expect(() => objectsWith(...changes)).toThrow(refusal));
