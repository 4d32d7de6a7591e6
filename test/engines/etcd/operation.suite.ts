import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Store } from '../../continuous/store';
import { storeBackup, toStore } from '../shared/stored-backup';
import { askEtcd } from './etcdctl';
import { etcdImage } from './images';
import { Engine, EtcdOptions, StatefulDatabaseProps, InitialData } from '../../../src';
import { Cluster } from '../../nodes/cluster';
import { pause } from '../../nodes/processes';
import { frozenObjects } from '../../released/frozen';
import { withRenewal } from '../shared/authority';
import { backupsIn, deploy, expectKnownHistory, inNamespace, runTask, stop, withCluster } from '../shared/drill';
import { renew } from '../shared/renewal';
import { backedUp, backupClaim, synthesized, fromFile } from '../shared/synthesized';
import { pattern, RESTORED_ALREADY } from '../../messages';

const [FIRST, RENEWED] = withRenewal(
  'DNS:*.locks-headless, DNS:locks-client, DNS:*.again-headless, DNS:again-client, DNS:localhost',
);
const PROPS = { imageOf: etcdImage, secrets: { certificate: FIRST, root: { password: 'a pass:word' } } };
const PODS = ['locks-0', 'locks-1', 'locks-2'];

const synthesize = (props: Partial<StatefulDatabaseProps> = {}, options: Partial<EtcdOptions> = {}): any[] =>
  synthesized({ name: 'locks', engine: Engine.etcd({ version: '3.7.1', ...options }), replicas: 3, ...props });

const logs = (cluster: Cluster, pod: string, container: string, text: string): Promise<void> =>
  cluster.until(`${pod} logs '${text}'`, () => (cluster.pods.get(pod)?.log(container) ?? '').includes(text));

test.each([
  ['3.7.1', 'certificate', 'an object store'],
  ['3.6.0', undefined, 'the PVC'],
])(
  'a backup of %s (Secret: %s) is restored from %s with its users and leases, and only to a new cluster',
  (version, tlsSecretName, source) =>
    withCluster(PROPS, async (cluster) => {
      const store = source === 'the PVC' ? undefined : new Store(cluster);
      const tls = tlsSecretName
        ? '--endpoints=https://localhost:2379 --cacert=/certificates/ca.crt --cert=/certificates/tls.crt --key=/certificates/tls.key'
        : '';
      const etcdctl = (pod: string, words: string) => askEtcd(cluster, pod, `etcdctl ${tls} ${words}`);
      const old = synthesize({ tlsSecretName, ...backedUp() }, { version, rootSecretName: 'root' });
      await deploy(cluster, old);
      expect(await runTask(cluster, old, 'backup')).toMatch(/^0: /);
      expect(backupsIn(cluster)).toEqual([]);

      // Larger than one part of the transfer.
      await askEtcd(
        cluster,
        'locks-0',
        `for key in 1 2 3; do head -c 900000 /dev/urandom | etcdctl ${tls} put shop/$key; done`,
      );
      const [, lease] = (await etcdctl('locks-0', 'lease grant 3600')).split(' ');
      for (const words of [
        `put shop/lock held --lease=${lease}`,
        'role add shop',
        'role grant-permission shop readwrite shop/ --prefix',
        'user add shop:1234',
        'user grant-role shop shop',
        "user add root --new-user-password='a pass:word'",
        'user grant-role root root',
        'auth enable',
      ])
        await etcdctl('locks-0', words);
      const content = (pod: string) => etcdctl(pod, '--user=shop:1234 get --prefix shop/ --consistency=s | sha1sum');
      const saved = await content('locks-0');
      expect(await runTask(cluster, old, 'backup')).toMatch(/^0: /);
      const [file] = backupsIn(cluster);
      expectKnownHistory(cluster, file);
      await etcdctl('locks-0', '--user=shop:1234 put shop/later 1');

      const restoring = (name: string, initialData: InitialData) =>
        synthesize(
          {
            name,
            tlsSecretName,
            initialData,
          },
          { version },
        );
      writeFileSync(
        join(cluster.claim('backups'), 'cut.db'),
        readFileSync(join(cluster.claim('backups'), file)).subarray(0, 2000000),
      );
      expect(await runTask(cluster, restoring('again', fromFile('cut.db')), 'restore')).toMatch(
        /^1: .*Refused \(backup-damaged\).*cut\.db/,
      );
      const uploading = synthesize(
        { tlsSecretName, backups: toStore(backupClaim()) },
        { version, rootSecretName: 'root' },
      );
      const stored = store ? await storeBackup(cluster, uploading) : fromFile(file);
      await deploy(cluster, restoring('locks', stored));
      expect(await runTask(cluster, restoring('locks', stored), 'restore')).toMatch(
        /^1: .*Refused \(restore-target-has-data\)/s,
      );
      expect(await etcdctl('locks-1', '--user=shop:1234 get shop/later --print-value-only')).toBe('1');
      await stop(cluster, old);

      const again = restoring('again', stored);
      cluster.apply(again);
      expect(await runTask(cluster, again, 'restore')).toMatch(new RegExp(`^0: .*Restored ${file}`, 's'));
      await cluster.settled('again');
      for (const pod of ['again-0', 'again-1', 'again-2']) expect(await content(pod)).toBe(saved);
      expect(await etcdctl('again-0', `--user=shop:1234 lease timetolive --keys ${lease}`)).toContain('shop/lock');
      expect(await etcdctl('again-0', '--user=shop:1234 put shop/new 1 --write-out=fields')).toMatch(
        /"Revision" : 10000000\d\d/,
      );
      expect(await etcdctl('again-0', 'get shop/new 2>&1 || true')).toMatch(/user name is empty|permission denied/);
      expect(await runTask(cluster, again, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);

      // A server that loses its volume later must not get the old data.
      await cluster.powerOff('again-1');
      cluster.loseClaim('data-again-1');
      cluster.bringBack('again-1');
      expect(await runTask(cluster, again, 'restore')).toMatch(/^1: .*Refused \(restore-target-has-data\)/s);
    }),
);

test('a server of the same name in another namespace is not accepted as a member', () =>
  withCluster(PROPS, async (cluster) => {
    const staging = inNamespace('staging', synthesize());
    await deploy(cluster, staging);
    await stop(cluster, staging);
    cluster.copyClaim('data-locks-2', 'staging');
    for (const pod of PODS) cluster.loseClaim(`data-${pod}`);

    // The server of staging finds those of production at the names of its peers, as it does while its addresses are stale.
    await deploy(cluster, inNamespace('production', synthesize()));
    await cluster.powerOff('locks-2');
    cluster.loseClaim('data-locks-2');
    cluster.copyClaim('staging', 'data-locks-2');
    await askEtcd(cluster, 'locks-0', 'for key in $(seq 20); do etcdctl put secret 4711 || exit; done');
    cluster.bringBack('locks-2');
    const stolen = async () =>
      (await cluster.exec('locks-2', 'etcd', ['etcdctl', 'get', '--consistency=s', '--command-timeout=1s', 'secret']))
        .stdout;
    await cluster.until(
      'the stranger is refused, or has the key',
      async () => (await stolen()) !== '' || /cluster ID mismatch/.test(cluster.pods.get('locks-2')?.log('etcd') ?? ''),
    );
    expect(await stolen()).toBe('');
  }));

test('a cluster of release 1.0.0 keeps its id and keys, and two emptied servers do not found another', () =>
  withCluster(PROPS, async (cluster) => {
    const released = frozenObjects(join(__dirname, 'testdata/released-1.0.0.yaml.gz'));
    const state = () => askEtcd(cluster, 'locks-0', 'etcdctl get key --write-out=fields | grep -E "ClusterID|Value"');
    await deploy(cluster, released);
    await askEtcd(cluster, 'locks-0', 'etcdctl put key value');
    const before = await state();
    for (const objects of [synthesize(), released, synthesize()]) {
      await deploy(cluster, objects);
      expect(await state()).toBe(before);
    }

    const lose = async (...pods: string[]) => {
      await cluster.powerOff(...pods);
      for (const pod of pods) cluster.loseClaim(`data-${pod}`);
      cluster.bringBack(...pods);
    };
    await lose('locks-2');
    await logs(cluster, 'locks-2', 'join', 'Refused (etcd-cluster-exists)');
    cluster.apply(synthesize({}, { isFormed: true }));
    await cluster.delete('locks-2');
    await cluster.settled('locks');
    expect(await state()).toBe(before);

    cluster.apply(synthesize());
    await lose('locks-1', 'locks-2');
    for (const pod of ['locks-1', 'locks-2']) await logs(cluster, pod, 'join', 'Refused (etcd-empty-member)');
  }));

test.each([true, false])('an emptied server does not elect one that is behind (isFormed: %s)', (isFormed) =>
  withCluster(PROPS, async (cluster) => {
    const tls =
      '--endpoints=https://localhost:2379 --cacert=/certificates/ca.crt --cert=/certificates/tls.crt --key=/certificates/tls.key';
    const etcdctl = (pod: string, words: string) =>
      askEtcd(cluster, pod, `etcdctl ${tls} --user='root:a pass:word' ${words}`);
    const objects = (formed: boolean) =>
      synthesize({ tlsSecretName: 'certificate' }, { isFormed: formed, rootSecretName: 'root' });
    await deploy(cluster, objects(false));
    for (const words of ["user add root --new-user-password='a pass:word'", 'user grant-role root root', 'auth enable'])
      await etcdctl('locks-0', words);
    cluster.apply(objects(isFormed));
    await cluster.powerOff('locks-2');
    await etcdctl('locks-0', 'put answered 1');
    await cluster.powerOff('locks-0', 'locks-1');
    cluster.loseClaim('data-locks-1');
    const hasBegun = () => cluster.pods.get('locks-1')?.hasStarted('etcd') ?? false;
    cluster.bringBack('locks-1');
    await cluster.until(
      'the emptied server waits or starts',
      () => hasBegun() || (cluster.pods.get('locks-1')?.log('join') ?? '').includes('Refused (etcd-empty-member)'),
    );
    cluster.bringBack('locks-2');
    await cluster.until('the other runs', () => cluster.pods.get('locks-2')?.hasStarted('etcd') ?? false);
    // DNS caches a missing name for 30 seconds. Then the emptied server sees the other.
    await pause(45);
    expect(hasBegun()).toBe(false);

    cluster.apply(objects(true));
    await cluster.delete('locks-1');
    cluster.bringBack('locks-0');
    await cluster.settled('locks');
    expect(await etcdctl('locks-1', 'get answered --consistency=s --print-value-only')).toBe('1');
  }),
);

test('servers take a renewed certificate without a restart', () =>
  withCluster(PROPS, async (cluster) => {
    await deploy(cluster, synthesize({ tlsSecretName: 'certificate' }));
    await renew(cluster, RENEWED, PODS, [2379, 2380]);
    expect(PODS.map((pod) => cluster.pod(pod).restarts)).toEqual([0, 0, 0]);
  }));
