import { prove } from '../../../src/prove';
import { read, web } from '../manifests';

const PATRONI = 'env: [{name: PATRONI_SCOPE, value: web}]';
const probe = (path: string, field = 'readinessProbe'): string => `${field}: {httpGet: {path: ${path}, port: 8008}}`;
const toPod = (name: string, pod: string): string =>
  `\n---\n{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {statefulset.kubernetes.io/pod-name: ${pod}}, ports: [{port: 5432}]}}\n`;

const setOf = (
  image: string,
  fields: readonly string[],
  spec = 'podManagementPolicy: Parallel',
  replicas = 3,
): string =>
  web(spec, { image, replicas }).replace(
    /containers:[^]*?(?=\n {2}volumeClaimTemplates)/,
    `containers: [{name: db, image: '${image}', ${fields.join(', ')}}]`,
  );

const findings = (text: string): string[] =>
  prove(read(text), { guarantees: ['hygiene/failover'] })
    .sets[0].diagnostics.filter(({ rule }) => rule === 'hygiene/failover')
    .map(({ severity, message }) => `${severity}: ${message}`);

test.each(['/', '/primary', '/leader', '/read-write', '/master'])('a readiness probe of %s is an error', (path) =>
  expect(findings(setOf('patroni', [probe(path)]))).toEqual([
    'error: the readinessProbe of StatefulSet web succeeds only on the primary of patroni',
  ]),
);

test('so is a liveness probe', () =>
  expect(findings(setOf('patroni', [probe('/leader', 'livenessProbe')]))).toHaveLength(1));

test('a Service to one pod is a warning', () =>
  expect(findings(setOf('patroni', []) + toPod('writers', 'web-0'))).toEqual([
    'warning: Service writers always leads to web-0, and patroni can make another pod the primary',
  ]));

test.each([
  ['a probe of /read-only', setOf('patroni', [probe('/read-only')])],
  ['a single server', setOf('patroni', [probe('/primary')], '', 1)],
  ['a Service for each pod', setOf('patroni', []) + toPod('a', 'web-0') + toPod('b', 'web-1')],
  ['a Service to a pod of another StatefulSet', setOf('patroni', []) + toPod('writers', 'web-cache-0')],
  ['PostgreSQL without Patroni', setOf('postgres:17', [probe('/')]) + toPod('writers', 'web-0')],
])('%s has no finding', (_, text) => expect(findings(text)).toEqual([]));

describe.each([
  ['patroni', []],
  ['ghcr.io/zalando/spilo-17:4.0-p3', []],
  [
    'timescale/timescaledb-ha:pg17',
    [
      'env: [{name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: PATRONI_KUBERNETES_LABELS, value: x}]',
    ],
  ],
  ['percona/percona-distribution-postgresql:18.4', [PATRONI]],
  ['registry.example.com/crunchy-postgres:ubi9-17.5', ['command: [patroni, /etc/patroni]']],
])('%s', (image, fields) => {
  const restarts = (spec: string): string =>
    prove(read(setOf(image, [...fields, probe('/readiness')], spec)), { guarantees: ['boot/restarts'] }).sets[0]
      .verdict;

  test('may never start again under OrderedReady, and does under Parallel', () =>
    expect([restarts(''), restarts('podManagementPolicy: Parallel')]).toEqual(['REFUTED', 'PROVED']));
});
