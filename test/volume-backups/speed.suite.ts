/** Measures a backup of 100,000 files after a change of 1 %, beside restic alone in the same container. It prints the ratio. */
import { Duration, Size } from 'cdk8s';
import { BUCKET, listSnapshots, Namespaces, PYTHON, restic, synthesize } from './nodes';
import { Backups, StatefulWorkload } from '../../src';
import { WORK_FOLDER } from '../../src/constructs/volume-backup/restic';
import { Cluster } from '../nodes/cluster';

const FILES = 100_000;
const ROUNDS = 3;

const WRITE = `import os, sys
for number in range(*map(int, sys.argv[1:])):
    os.makedirs(f"/data/{number % 500}", exist_ok=True)
    open(f"/data/{number % 500}/{number}", "wb").write(os.urandom(2000))`;

const program = (): any[] =>
  synthesize((chart) => {
    const set = new StatefulWorkload(chart, 'files', {
      replicas: 1,
      terminationGracePeriod: Duration.seconds(1),
      securityContext: { user: 1000, fsGroup: 1000 },
      backups: Backups.toBucket(BUCKET, { immutablePaths: ['/data'] }),
    });
    const server = set.addContainer({ image: 'example.com/files:1.0', command: ['sleep', 'infinity'] });
    server.mount('/data', set.addClaim('data', { storage: Size.gibibytes(4) }));
  });

/** The processor time of a container, from its cgroup of version 2 or 1. */
const SECONDS = `if [ -e /sys/fs/cgroup/cpu.stat ]; then awk '$1 == "usage_usec" { print $2 / 1e6 }' /sys/fs/cgroup/cpu.stat
  else awk '{ print $1 / 1e9 }' /sys/fs/cgroup/cpuacct/cpuacct.usage; fi`;

let namespaces: Namespaces;
afterAll(() => namespaces.end());

async function secondsInPod(cluster: Cluster, work: () => Promise<unknown>): Promise<number> {
  const now = async () => Number((await cluster.exec('files-0', 'volume-backup', ['sh', '-c', SECONDS])).stdout);
  const before = await now();
  await work();
  return (await now()) - before;
}

test('a backup after a change of 1 % reads only the new files', async () => {
  namespaces = new Namespaces(() => PYTHON);
  const cluster = namespaces.add();
  const objects = program();
  cluster.apply(objects);
  await cluster.rolledOut('files');
  const write = async (from: number, count: number): Promise<void> =>
    expect(
      await cluster.exec('files-0', 'main', ['python3', '-c', WRITE, `${from}`, `${from + count}`], 600),
    ).toMatchObject({ status: 0 });
  const job = structuredClone(objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template);
  const [container] = job.spec.containers;
  container.command = ['sh', '-c', `sh -c "$0" > /dev/null && ${SECONDS}`, container.command[2]];
  const backUp = async (): Promise<number> => {
    let ofJob = NaN;
    const ofPod = await secondsInPod(cluster, async () => (ofJob = Number((await cluster.run('job', job)).stdout)));
    return ofPod + ofJob;
  };
  const alone = '-r "$RESTIC_REPOSITORY-alone"';
  const backUpAlone = (): Promise<number> =>
    secondsInPod(cluster, () =>
      restic(
        cluster,
        'files-0',
        `${alone} --no-cache=false --cache-dir=${WORK_FOLDER}/alone backup --exclude=lost+found /files/data`,
      ),
    );

  await write(0, FILES);
  await restic(cluster, 'files-0', `${alone} init`);
  const lines = [`first backup: ${await backUp()} s, restic alone ${await backUpAlone()} s`];
  for (let round = 0; round < ROUNDS; round++) {
    await write(FILES + round * (FILES / 100), FILES / 100);
    const [ours, plain] = [await backUp(), await backUpAlone()];
    lines.push(`${ours.toFixed(2)} s, restic alone ${plain.toFixed(2)} s: ${(ours / plain).toFixed(2)} times`);
  }
  console.log(lines.join('\n'));
  const { summary } = (await listSnapshots(cluster, 'files-0')).at(-1);
  expect([summary.files_new, summary.files_changed]).toEqual([FILES / 100, 0]);
});
