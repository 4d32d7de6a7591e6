/**
 * Goal: the members of a StatefulWorkload get their data back: the members of etcd from one snapshot under writes, and shards
 * each from its own backup. Each test goes on from the last.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { BUCKET, listSnapshots, Namespaces, PYTHON, restic, synthesize } from './nodes';
import { Backups, InitialData, MemberData, ReadinessModel, StatefulWorkload } from '../../src';
import { etcdClientImage, etcdImage } from '../engines/etcd/images';
import { Cluster } from '../nodes/cluster';

const ETCD = 'gcr.io/etcd-development/etcd:v3.7.1';
const WITH_SHELL = 'example.com/etcd-tools:1.0';
const USER = { user: 1000, group: 1000, fsGroup: 1000 };
const restoring = (isRestored: boolean) => (isRestored ? InitialData.fromBackups(BUCKET) : undefined);

let namespaces: Namespaces;
let cluster: Cluster;
beforeAll(() => {
  namespaces = new Namespaces((name) =>
    name === WITH_SHELL ? etcdClientImage() : name === ETCD ? etcdImage(name) : PYTHON,
  );
});
afterAll(() => namespaces.end());

const backUp = async (name: string): Promise<void> =>
  expect(await cluster.run(`${name}-backup`)).toMatchObject({ status: 0 });

async function startAnew(objects: any[]): Promise<void> {
  if (cluster) await namespaces.remove(cluster);
  cluster = namespaces.add();
  cluster.apply(objects);
}

describe('etcd, whose image has no shell', () => {
  const program = (isRestored: boolean): any[] =>
    synthesize((chart) => {
      const set = new StatefulWorkload(chart, 'etcd', {
        replicas: 3,
        podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
        readinessModel: ReadinessModel.MAJORITY,
        securityContext: USER,
        backups: Backups.toBucket(BUCKET, {
          command: ['etcdctl', 'snapshot', 'save', '/backup/snapshot.db'],
          members: MemberData.SAME,
          snapshotStorage: Size.mebibytes(256),
        }),
        initialData: restoring(isRestored),
      });
      const data = set.addClaim('data', { storage: Size.mebibytes(512) });
      const peers = [0, 1, 2].map((ordinal) => `etcd-${ordinal}=http://${set.podHost(ordinal)}:2380`).join();
      const member = [
        '--name=$(POD)',
        '--data-dir=/data/etcd',
        `--initial-cluster=${peers}`,
        `--initial-advertise-peer-urls=http://$(POD).${set.serviceName}:2380`,
      ];
      const envVariables = { POD: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME) };
      const convert =
        'if [ -e /data/snapshot.db ]; then rm -rf /data/etcd; etcdutl snapshot restore /data/snapshot.db "$@" && rm /data/snapshot.db; fi';
      set
        .addInitContainer({ image: WITH_SHELL, command: ['sh', '-ec', convert, 'convert', ...member], envVariables })
        .mount('/data', data);
      const listening = [
        '--listen-peer-urls=http://0.0.0.0:2380',
        '--listen-client-urls=http://0.0.0.0:2379',
        '--advertise-client-urls=http://$(POD):2379',
      ];
      const readiness = kplus.Probe.fromHttpGet('/readyz', { periodSeconds: Duration.seconds(2) });
      set
        .addContainer({
          name: 'etcd',
          image: ETCD,
          command: ['etcd', ...member, ...listening],
          envVariables,
          portNumber: 2379,
          readiness,
        })
        .mount('/data', data);
    });
  const etcdctl = (pod: string, ...words: string[]) => cluster.exec(pod, 'etcd', ['etcdctl', ...words]);

  test('each member has each key that was acknowledged before the backup began', async () => {
    await startAnew(program(false));
    await cluster.rolledOut('etcd');
    const acknowledged: string[] = [];
    let isWriting = true;
    const writer = (async () => {
      for (let count = 0; isWriting; count++) {
        const key = `key-${String(count).padStart(5, '0')}`;
        await cluster.untilSucceeds(key, () => etcdctl(`etcd-${count % 3}`, 'put', key, `value of ${key}`));
        acknowledged.push(key);
      }
    })();
    await cluster.until('there are keys', () => acknowledged.length > 20);
    await backUp('etcd');
    const needed = acknowledged.length;
    await backUp('etcd');
    isWriting = false;
    await writer;
    const snapshots = await listSnapshots(cluster, 'etcd-0');
    expect(new Set(snapshots.map(({ hostname, tags }) => `${hostname} ${tags}`)).size).toBe(1);

    await startAnew(program(true));
    await cluster.rolledOut('etcd');
    for (const pod of ['etcd-0', 'etcd-1', 'etcd-2']) {
      const lines = (await etcdctl(pod, 'get', '--prefix', 'key-', '--consistency=s')).stdout.trim().split('\n');
      expect(lines.length).toBeGreaterThanOrEqual(2 * needed);
      expect(lines).toEqual(acknowledged.flatMap((key) => [key, `value of ${key}`]).slice(0, lines.length));
    }
  });

  test('a member that is down fails no backup, and a drain waits for none', async () => {
    await cluster.powerOff('etcd-0');
    await backUp('etcd');
    cluster.bringBack('etcd-0');
    await cluster.rolledOut('etcd');
    namespaces.store.setFrozen(true);
    const hanging = cluster.run('etcd-backup');
    await cluster.type(
      `kubectl drain ${cluster.pod('etcd-1').spec.nodeName} --pod-selector=statefulset.kubernetes.io/pod-name=etcd-1 --delete-emptydir-data`,
    );
    await cluster.type('kubectl uncordon --selector=kubernetes.io/hostname');
    namespaces.store.setFrozen(false);
    expect((await hanging).status).toBe(0);
  });
});

describe('shards with two PVCs, one within the other', () => {
  const program = (replicas: number, isRestored: boolean): any[] =>
    synthesize((chart) => {
      const set = new StatefulWorkload(chart, 'shards', {
        replicas,
        ordinalsStart: 1,
        podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
        terminationGracePeriod: Duration.seconds(1),
        securityContext: USER,
        backups: Backups.toBucket(BUCKET, {
          immutablePaths: ['/data'],
          members: MemberData.OWN,
          retention: Duration.days(2),
        }),
        initialData: restoring(isRestored),
      });
      const server = set.addContainer({
        name: 'shard',
        image: 'example.com/shard:1.0',
        command: ['sleep', 'infinity'],
      });
      server.mount('/data', set.addClaim('data', { storage: Size.mebibytes(128) }));
      server.mount('/data/cold/files', set.addClaim('cold', { storage: Size.mebibytes(128) }), { subPath: 'files' });
    });
  const inShard = async (ordinal: number, script: string): Promise<string> => {
    const { status, stdout, stderr } = await cluster.exec(`shards-${ordinal}`, 'shard', [
      'sh',
      '-ec',
      `cd /data; ${script}`,
    ]);
    expect([status, stderr]).toEqual([0, '']);
    return stdout;
  };
  const contentsOf = (ordinal: number): Promise<string> =>
    inShard(
      ordinal,
      String.raw`find . -name lost+found -prune -o -name '.cdk8s-*' -o -type l -printf '%p %l\n' -o -type f -printf '%m ' -exec md5sum {} \; | sort`,
    );
  let contents: string[];

  test('old backups expire, except for the last one that a restore needs, and for that before the volume was emptied', async () => {
    await startAnew(program(2, false));
    await cluster.rolledOut('shards');
    await inShard(1, 'head -c 100000 /dev/urandom > large');
    await backUp('shards');
    const [{ hostname, tags }] = await listSnapshots(cluster, 'shards-1');
    const backUpEarlier = (days: number, history = tags.find((tag: string) => tag.startsWith('history='))) => {
      const time = new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 19).replace('T', ' ');
      return restic(
        cluster,
        'shards-1',
        `backup --exclude=lost+found --exclude='.cdk8s-*' --time='${time}' --host=${hostname} --tag=${history} --tag=members=2 --tag=day-${days} /files/data`,
      );
    };
    await restic(cluster, 'shards-1', `forget --host=${hostname} --unsafe-allow-remove-all`);
    await backUpEarlier(9, 'history=lost');
    await backUpEarlier(8);
    await backUpEarlier(7);
    await inShard(1, 'rm large');
    for (const days of [6, 5, 1]) await backUpEarlier(days);
    await backUp('shards');
    const days = async (): Promise<string[]> =>
      (await listSnapshots(cluster, 'shards-1')).flatMap((each) =>
        each.tags.filter((tag: string) => tag.startsWith('day-')),
      );
    expect(await days()).toEqual(['day-9', 'day-7', 'day-5', 'day-1']);
    await restic(cluster, 'shards-1', 'forget --tag=day-9 --tag=day-7 --unsafe-allow-remove-all');
  });

  test('each ordinal gets its own files, and a further ordinal starts empty', async () => {
    for (const ordinal of [1, 2]) {
      await inShard(
        ordinal,
        `echo ${ordinal} > '-own *'; echo cold ${ordinal} > cold/files/.hidden; ln -s nowhere link; mkdir sealed; echo $$ > sealed/file; chmod 400 sealed/file; chmod 500 sealed`,
      );
    }
    // Neither a member from before a scale-down nor one of another namespace may reach the further ordinal.
    const [{ hostname }] = await listSnapshots(cluster, 'shards-1');
    await restic(
      cluster,
      'shards-1',
      `backup --exclude=lost+found --host=${hostname.replace(/\d+$/, '2')} --tag=history=old --tag=members=3 /files/data`,
    );
    await backUp('shards');
    await restic(
      cluster,
      'shards-1',
      'backup --exclude=lost+found --host=staging/shards-2 --tag=history=other --tag=members=3 /files/data',
    );
    contents = [await contentsOf(1), await contentsOf(2)];
    expect(contents[0]).not.toBe(contents[1]);
    await startAnew(program(3, true));
    await cluster.rolledOut('shards');
    expect([await contentsOf(1), await contentsOf(2), await contentsOf(3)]).toEqual([...contents, '']);
  });

  test('a lost PVC is restored, and the other PVC of its pod stays as it is', async () => {
    await inShard(2, 'echo newer > newer');
    await cluster.powerOff('shards-2');
    rmSync(join(cluster.claim('cold-shards-2'), 'files'), { recursive: true });
    cluster.bringBack('shards-2');
    await cluster.rolledOut('shards');
    expect(readFileSync(join(cluster.claim('cold-shards-2'), 'files/.hidden'), 'utf8')).toBe('cold 2\n');
    expect(readdirSync(cluster.claim('data-shards-2'))).toContain('newer');
  });

  test('too few replicas for the members of the backups start no server', async () => {
    await startAnew(program(1, true));
    await cluster.until(
      'the restore refuses',
      () => cluster.pods.get('shards-1')?.log('volume-restore').includes('(volume-backup-members)') ?? false,
    );
    expect(cluster.pod('shards-1').ready).toBe(false);
  });
});
