/** Goal: a connection that leads nowhere is reported once, by the unit that breaks it. references.test.ts renames ends. */
import { changed, read } from './manifests';
import { planOfUnits } from '../../src/plan';
import { affectedBy, isSerious } from '../../src/plan/report';

const deployment = (name: string, containers: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: shop}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [${containers}]}`;

const REDIS = '{name: redis, image: "redis:7.4.1"}';
const SERVER = deployment('cache', REDIS);
const SERVICE = `apiVersion: v1
kind: Service
metadata: {name: cache, namespace: shop}
spec: {selector: {app: cache}, ports: [{port: 6379}]}`;
const RENAMED = changed(SERVICE, 'name: cache', 'name: store');

const clientWith = (variable: string): string =>
  deployment('api', `{name: api, image: "example.com/api:1", env: [${variable}]}`);
const CLIENT = clientWith('{name: CACHE_HOST, value: cache}');

type Unit = readonly [before: string[], after: string[]];

/** Each failure and warning, with its first line. */
function findings(...units: Unit[]): string[] {
  const version = (objects: string[]) => read(objects.join('\n---\n'));
  const plan = planOfUnits(units.map(([before, after]) => ({ before: version(before), after: version(after) })));
  return affectedBy(plan).flatMap(({ consequences }) =>
    consequences.filter(isSerious).map(({ headline, details }) => `${headline} ${details[0].lines[0]}`),
  );
}

const GONE = 'Deployment api names Service cache, and no manifest that was read has it';

test('two environments that lose a Service each report their own client', () => {
  const unitIn = (namespace: string): Unit => {
    const moved = (objects: string[]) => objects.map((object) => changed(object, 'shop', namespace));
    return [moved([SERVER, SERVICE, CLIENT]), moved([SERVER, RENAMED, CLIENT])];
  };
  expect(findings(unitIn('test'), unitIn('live'))).toEqual([`BREAKS ${GONE}`, `BREAKS ${GONE}`]);
});

test('a Service moves to a unit that has had its pods too', () => {
  const receiver: Unit = [[SERVER], [SERVER, SERVICE]];
  const giver: Unit = [[SERVER, SERVICE, CLIENT], [CLIENT]];
  expect(findings(giver, receiver)).toEqual([]);
});

test('a policy may not be enforced, so the loss of a Service behind it is a warning', () => {
  const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: shop}
spec: {podSelector: {}}`;
  const others = [SERVER, CLIENT, policy];
  expect(
    findings([
      [...others, SERVICE],
      [...others, RENAMED],
    ]),
  ).toEqual([`WARNING ${GONE}`]);
});

test('an address in the template of an ExternalSecret is followed', () => {
  const maker = `apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: api, namespace: shop}
spec: {target: {name: login, template: {data: {url: 'redis://api:{{ index . "password" }}@cache:6379'}}}}`;
  const others = [SERVER, maker, clientWith('{name: URL, valueFrom: {secretKeyRef: {name: login, key: url}}}')];
  expect(
    findings([
      [...others, SERVICE],
      [...others, RENAMED],
    ]),
  ).toEqual([`BREAKS ${GONE}`]);
});

test.each([
  ['CACHE_HOST', 'cache.svc.cluster.local', 1],
  ['URL', 'redis://cache.svc:6379', 1],
  ['CACHE_HOST', 'cache.shop.svc.cluster.local', 0],
  ['HOST_SUFFIX', 'shop.svc.cluster.local', 0],
  ['SEARCH_DOMAIN', 'other.svc.cluster.local', 0],
])('a new client with %s=%s has %i warnings of a missing namespace', (name, value, count) => {
  const client = clientWith(`{name: ${name}, value: "${value}"}`);
  const warning = 'WARNING Deployment api names Service cache, and no namespace stands before .svc';
  expect(
    findings([
      [SERVER, SERVICE],
      [SERVER, SERVICE, client],
    ]),
  ).toEqual(Array(count).fill(warning));
});

test.each([
  [8080, []],
  [3000, ['WARNING web: its targetPort 3000 is not among the ports of Deployment web, which is probed on another']],
])('a Service with targetPort %i for pods that declare and probe 8080', (targetPort, expected) => {
  const pods = deployment(
    'web',
    '{name: web, image: "example.com/web:1", ports: [{containerPort: 8080}], readinessProbe: {tcpSocket: {port: 8080}}}',
  );
  const serviceFor = (port: number): string =>
    changed(SERVICE.replaceAll('cache', 'web'), 'port: 6379', `port: 80, targetPort: ${port}`);
  const after = [pods, serviceFor(targetPort)];
  expect(findings([[], after])).toEqual(expected);
  expect(findings([[pods, serviceFor(8080)], after])).toEqual(expected);
});

describe('a sidecar that reaches the server of its own pod', () => {
  const PROBE = 'readinessProbe: {httpGet: {path: /metrics, port: 9121}}';
  const withSidecar = (host: string, probe: string, service = SERVICE): string[] => {
    const sidecar = `{name: stats, image: "example.com/stats:1", env: [{name: ADDR, value: "${host}:6379"}], ${probe}}`;
    return findings([
      [SERVER, service],
      [deployment('cache', `${REDIS}, ${sidecar}`), service],
    ]);
  };

  test('through the Service may keep the pod unready', () => {
    expect(withSidecar('cache', PROBE)).toEqual([
      'WARNING Deployment cache names Service cache, and it has no endpoint until the container stats, which uses it, is ready',
    ]);
  });

  test('is fine on localhost, without a probe, or if the Service publishes unready pods', () => {
    expect(withSidecar('localhost', PROBE)).toEqual([]);
    expect(withSidecar('cache', '')).toEqual([]);
    expect(withSidecar('cache', PROBE, changed(SERVICE, 'spec: {', 'spec: {publishNotReadyAddresses: true, '))).toEqual(
      [],
    );
  });
});
