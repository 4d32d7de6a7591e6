import { one, other, saidBy } from './server';

const said = saidBy('hygiene/architecture');
const ARM = 'nodeSelector: {kubernetes.io/arch: arm64}';
const terms = (...each: string[]): string =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [${each.map((term) => `{matchExpressions: [${term}]}`).join(', ')}]}}}`;
const arch = (operator: string, values: string): string =>
  `{key: kubernetes.io/arch, operator: ${operator}, values: [${values}]}`;
const node = (name: string, processor: string): string =>
  other('Node', name, '', `labels: {kubernetes.io/arch: ${processor}}`);

it.each([
  ['mysql:5.7', 'error'],
  ['mysql:8.0.28', 'error'],
  ['confluentinc/cp-kafka:6.2.5', 'error'],
  ['elasticsearch:6.8.23', 'error'],
  ['neo4j:4.3', 'error'],
  // These may get arm64 at any time.
  ['postgis/postgis:16-3.4', 'warning'],
  ['mcr.microsoft.com/mssql/server:2022-latest', 'warning'],
  ['percona:8.0', 'warning'],
])('reports %s on arm64', (image, severity) =>
  expect(said(image, { pod: ARM })).toEqual(one(severity, 'is built for amd64 only')),
);

it.each(['mysql:8.0', 'mysql:8.0.29', 'mysql:8.0.28-oracle', 'mysql', 'postgres:16', 'registry.example/our/mysql:5.7'])(
  'accepts %s on arm64',
  (image) => {
    expect(said(image, { pod: ARM })).toEqual([]);
  },
);

it('reads the node affinity', () => {
  expect(said('mysql:5.7', { pod: terms(`${arch('In', 'arm64')}, {key: disk, operator: Exists}`) })).toHaveLength(1);
  expect(said('mysql:5.7', { pod: terms(arch('NotIn', 'amd64')) })).toHaveLength(1);
  expect(said('mysql:5.7', { pod: terms(arch('In', 'amd64')) })).toEqual([]);
  expect(said('mysql:5.7', { pod: terms(arch('In', 'arm64'), '{key: disk, operator: Exists}') })).toEqual([]);
  expect(said('mysql:5.7')).toEqual([]);
});

it('reads the labels of known nodes', () => {
  const objects = [node('a', 'arm64'), node('b', 'amd64')];
  expect(said('mysql:5.7', { objects: objects.slice(0, 1) })).toEqual(one('error', 'go to arm64 nodes'));
  expect(said('mysql:5.7', { objects })).toEqual(one('warning', 'may go to arm64 nodes'));
  expect(said('mysql:5.7', { objects, pod: 'nodeSelector: {kubernetes.io/arch: amd64}' })).toEqual([]);
});
