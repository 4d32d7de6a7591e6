import { readFileSync } from 'fs';
import { join } from 'path';
import { runCli } from './fake';
import { MESSAGES } from '../../src/cli/commands/explain-command';
import { CORE } from '../../src/cli/core';
import { nearest } from '../../src/manifest/nearest';

test('a rule is explained by its page', () => {
  const page = readFileSync(join(__dirname, '../../docs/reference/guarantees/storage-kept.md'), 'utf8');
  expect(runCli(['explain', 'storage/kept'], CORE)).toEqual({ exitCode: 0, out: page, error: '' });
});

test('without a rule, all of them are listed', () => {
  const { exitCode, out } = runCli(['explain'], CORE);
  expect(exitCode).toBe(0);
  expect(out.trimEnd().split('\n')).toHaveLength(CORE.guarantees.length);
  expect(out).toMatch(/^storage\/kept {2,}a PVC with data is deleted only if/m);
});

test.each([
  ['storage/keep', 'storage/kept'],
  ['kept', 'storage/kept'],
  ['order', 'order/create, order/terminate, order/update'],
  ['Rollout/Recover', 'rollout/recovers'],
  ['../../../README', ''],
])('%s is no rule, and the nearest are named', (rule, expected) => {
  const { exitCode, out, error } = runCli(['explain', rule], CORE);
  expect({ exitCode, out }).toEqual({ exitCode: 2, out: '' });
  expect(error).toContain(`error: unknown rule ${rule}; the nearest are ${expected}`);
});

/** Messages as kubectl, the scheduler, the kubelet and servers write them. */
test.each([
  ['unbound immediate PersistentVolumeClaims', 'storage/binds'],
  [
    '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.',
    'storage/binds',
  ],
  ['0/6 nodes are available: 2 Insufficient cpu, 4 node(s) had volume node affinity conflict.', 'storage/binds'],
  [
    "Warning  FailedScheduling  12s  default-scheduler  0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) didn't match pod anti-affinity rules.",
    'placement/schedulable',
  ],
  ['0/3 nodes are available: 3 Insufficient memory.', 'placement/schedulable'],
  ['storageclass.storage.k8s.io "fast" not found', 'hygiene/storage-class'],
  [
    'Multi-Attach error for volume "pvc-1b2c" Volume is already exclusively attached to one node and can\'t be attached to another',
    'storage/single-writer',
  ],
  [
    'error when evicting pods/"db-1" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod\'s disruption budget.',
    'availability/drainable',
  ],
  [
    "StatefulSet.apps \"db\" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy' are forbidden",
    'hygiene/claim-labels',
  ],
  [
    'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false',
    'hygiene/pod-security',
  ],
  [
    'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: exceeded quota: small, requested: requests.cpu=1',
    'hygiene/quota',
  ],
  [
    'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi',
    'hygiene/limit-range',
  ],
  [
    'pods "db-0" is forbidden: error looking up service account shop/db: serviceaccount "db" not found',
    'hygiene/named-objects',
  ],
  ["Error: couldn't find key password in Secret shop/db", 'hygiene/config-keys'],
  ['exec /usr/local/bin/docker-entrypoint.sh: exec format error', 'hygiene/architecture'],
  [
    'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]',
    'hygiene/kernel-settings',
  ],
  [
    'Sentinel config file /conf/sentinel.conf is not writable: Read-only file system. Exiting...',
    'hygiene/rewritten-files',
  ],
  [
    'could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": Read-only file system',
    'hygiene/read-only-root',
  ],
  ['permissions on /key/key are too open', 'hygiene/key-files'],
  ['OOMKilled', 'hygiene/memory-limit'],
  ['CreateContainerConfigError', 'hygiene/config-keys'],
  ['initdb: error: directory "/var/lib/postgresql/data" exists but is not empty', 'hygiene/new-volume'],
  ['Back-off pulling image "registry.example.com/db:17.9"', 'rollout/recovers'],
  ['Readiness probe failed: HTTP probe failed with statuscode: 503', 'boot/completes'],
  ['dial tcp: lookup etcd-1.etcd on 10.96.0.10:53: no such host', 'network/peers'],
  ['Waiting for partitioned roll out to finish: 1 out of 3 new pods have been updated...', 'hygiene/partition'],
  ['Waiting for 1 pods to be ready...', 'rollout/converges'],
  ['waiting for statefulset rolling update to complete 2 pods at revision db-5d4f...', 'rollout/converges'],
])('%s leads to a page', (message, rule) => {
  const { exitCode, out, error } = runCli(['explain', message], CORE);
  expect([exitCode, out.split('\n')[0], error]).toEqual([0, `# ${rule}`, '']);
  expect(runCli(['explain', ...message.split(' ').filter((word) => !word.startsWith('-'))], CORE).out).toBe(out);
});

test('every rule that a message leads to has a page', () => {
  expect(
    MESSAGES.flatMap(([, rules]) => rules).filter((rule) => !CORE.guarantees.some(({ id }) => id === rule)),
  ).toEqual([]);
});

test('an unknown message is refused, and the error says which line to paste', () => {
  const { exitCode, error } = runCli(['explain', 'it does not work'], CORE);
  expect([exitCode, error]).toEqual([2, expect.stringContaining('no page is known for this message')]);
});

test('names that are equally near keep their order', () => {
  expect(nearest('x', ['ab/cd', 'xa/b', 'x/y', 'e/x'])).toEqual(['x/y', 'e/x', 'xa/b']);
});

test('an image is explained by the facts of its version', () => {
  const page = (image: string): string => runCli(['explain', image], CORE).out.replace(/\s+/g, ' ');
  expect(page('postgres:16')).toMatch(
    /^postgres:16: postgresql data \/var\/lib\/postgresql\/data;.* user 999;.*\[github\.com\/docker-library\/postgres/,
  );
  expect(page('postgres:18-alpine')).toMatch(/data \/var\/lib\/postgresql\/18\/docker;.* user 70;/);
  expect(page('mysql:5.7')).toMatch(/amd64 only.* through 8\.0, then 8\.4, then 9\.7;/);
  expect(page('bitnami/os-shell:12')).toContain('it is now docker.io/bitnamilegacy/os-shell:12');
  expect(page('registry.example/our-postgres:16')).toContain(
    'The directories and the user of this image are not known.',
  );
});

test('an unknown image is refused, with the servers that are known', () => {
  const { exitCode, error } = runCli(['explain', 'registry.example/app:1.0'], CORE);
  expect([exitCode, error]).toEqual([
    2,
    expect.stringMatching(/nothing is known about the image registry.example\/app:1.0\. Known servers: alertmanager, /),
  ]);
});
