import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { objectsOf } from './objects';
import { ENGINES } from '../engines';
import { postgresql } from '../engines/postgresql/descriptor';
import { ask, withCluster } from '../engines/shared/drill';

/**
 * Goal: the manifests work with the images that they name, for which all other suites have stand-ins. Method: a cluster
 * of kind, in which the servers' own probes tell whether they have joined.
 */
const CLUSTER = `cdk8s-stateful-${process.pid}`;
/** One worker for each server, as the anti-affinity asks. */
const NODES = {
  kind: 'Cluster',
  apiVersion: 'kind.x-k8s.io/v1alpha4',
  nodes: ['control-plane', 'worker', 'worker', 'worker'].map((role) => ({ role })),
};

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-kind-'));
// A file of its own keeps the commands away from the developer's clusters.
process.env.KUBECONFIG = join(folder, 'kubeconfig');
const kind = (args: readonly string[], input?: object) =>
  execFileSync('kind', [...args, '--name', CLUSTER], { env: process.env, input: input && JSON.stringify(input) });

beforeAll(() => {
  kind(['create', 'cluster', '--config', '-', '--wait', '5m'], NODES);
});
afterAll(() => {
  kind(['delete', 'cluster']);
  rmSync(folder, { recursive: true });
});

const PODS = ['db-0', 'db-1', 'db-2'];
const imageOf = (name: string): never => {
  throw new Error(`kind pulls ${name} itself`);
};

test.each(ENGINES)(
  '$title: three servers start, roll, and come back on their claims after all were deleted',
  (descriptor) =>
    withCluster({ imageOf }, async (cluster) => {
      const claims = (): string[] =>
        cluster.kubectl(['get', 'pvc', '--output=jsonpath={.items[*].metadata.uid}']).split(' ');
      const uids = (): string[] => PODS.map((pod) => cluster.pod(pod).metadata.uid);
      cluster.apply(objectsOf(descriptor, cluster.namespace));
      await cluster.settled('db');
      const first = claims();
      expect(first.length).toBeGreaterThanOrEqual(3);
      for (const command of ['rollout restart statefulset/db', `delete pod ${PODS.join(' ')}`]) {
        const old = uids();
        await cluster.type(`kubectl ${command}`);
        await cluster.settled('db');
        expect(uids().filter((uid) => old.includes(uid))).toEqual([]);
      }
      expect(claims()).toEqual(first);
    }),
);

test('PostgreSQL fails over with the Patroni of the default image', () =>
  withCluster({ imageOf }, async (cluster) => {
    const member = (map: string, key: string) =>
      cluster.kubectl([
        'get',
        'configmap',
        map,
        '--ignore-not-found',
        `--output=jsonpath={.metadata.annotations.${key}}`,
      ]);
    cluster.apply(objectsOf(postgresql, cluster.namespace, { failover: {} }));
    await cluster.settled('db');
    await cluster.until('a standby is synchronous', () => member('db-sync', 'sync_standby') !== '');
    const [primary, standby] = [member('db-leader', 'leader'), member('db-sync', 'sync_standby')];
    await ask(cluster, primary, "psql -U postgres -c 'CREATE TABLE kept AS SELECT 42'");
    await cluster.delete(primary);
    expect(await ask(cluster, standby, "psql -U postgres -qAtc 'DELETE FROM kept RETURNING *'")).toBe('42');
  }));
