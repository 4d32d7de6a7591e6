/** Goal: the commands of `diagnose` start the runs of a CronJob again, end a drain, and lower a size that is refused. */
import { diagnose } from '../../src/diagnose';
import type { WorkloadDiagnosis } from '../../src/diagnose/report';
import { readLive } from '../../src/input/live';
import { POSTGRESQL } from '../engines/postgresql/target';
import { Fixture } from '../fixture/fixture';
import { liveObjects } from '../refusals/advice';

const IMAGE = 'postgres:17-trixie';
const DAY = 86_400;

let site: Fixture;
const type = (command: string): Promise<string> => site.cluster.type(command);
const create = (...items: object[]) => site.cluster.applyAsUser(items);
const fieldOf = (object: string, path: string) => type(`kubectl get ${object} -o 'jsonpath={${path}}'`);

beforeAll(() => {
  site = new Fixture(POSTGRESQL);
  site.cluster.load(IMAGE);
});
afterAll(() => site?.end());

/** @param later the seconds by which the objects are older for `diagnose` */
async function untilFound(kind: string, name: string, state: string, later = 0): Promise<WorkloadDiagnosis> {
  let found: WorkloadDiagnosis | undefined;
  await site.cluster.until(`${kind} ${name} is ${state}`, async () => {
    const files = [{ path: 'live.json', bytes: Buffer.from(await liveObjects(site.cluster)) }];
    const input = { ...readLive({ files, metadata: [], unread: [] }), takenAt: Date.now() / 1000 + later };
    found = diagnose(input).workloads.find((each) => each.kind === kind && each.name.startsWith(name));
    return found?.state === state;
  });
  return found!;
}

async function follow({ steps }: WorkloadDiagnosis): Promise<void> {
  const commands = steps.flatMap(({ command }) => command ?? []);
  expect(commands).not.toEqual([]);
  for (const command of commands) await type(command);
}

const container = (name: string, script: string) => ({ name, image: IMAGE, command: ['sh', '-c', script] });
const podSpec = (...containers: object[]) => ({ terminationGracePeriodSeconds: 1, containers });
const cronJob = (name: string, spec: object, ...containers: object[]) => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name },
  spec: {
    schedule: '* * * * *',
    concurrencyPolicy: 'Forbid',
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', ...podSpec(...containers) } } } },
    ...spec,
  },
});
const untilSucceeded = (name: string) =>
  site.cluster.until(
    `${name} succeeds`,
    async () => (await fieldOf(`cronjob/${name}`, '.status.lastSuccessfulTime')) !== '',
  );

test('a sidecar keeps the Job of a CronJob open', async () => {
  const [dump, proxy] = [container('dump', 'true'), container('mesh-proxy', 'sleep infinity')];
  create(cronJob('open', {}, dump, proxy));
  await site.cluster.until(
    'the dump has ended',
    async () => (await fieldOf('pods', '..terminated.reason')) === 'Completed',
  );
  expect((await untilFound('Job', 'open', 'STUCK', DAY)).what).toContain('mesh-proxy');
  const stopped = await untilFound('CronJob', 'open', 'STUCK', DAY);

  const mended = cronJob('open', {}, dump);
  Object.assign(mended.spec.jobTemplate.spec.template.spec, {
    initContainers: [{ ...proxy, restartPolicy: 'Always' }],
  });
  create(mended);
  await follow(stopped);
  await untilSucceeded('open');
  await type('kubectl delete cronjob open');
});

test('a CronJob is suspended, and another one has never started', async () => {
  create(cronJob('paused', { suspend: true }, container('work', 'true')));
  await follow(await untilFound('CronJob', 'paused', 'HELD', DAY));
  create(cronJob('late', { schedule: '@yearly' }, container('work', 'true')));
  await follow(await untilFound('CronJob', 'late', 'STUCK', 400 * DAY));
  await untilSucceeded('paused');
  expect(await fieldOf('job/late-now', '.status.succeeded')).toBe('1');
  await type('kubectl delete cronjob paused late');
});

test('the budget of a Deployment holds a drain', async () => {
  const labels = { app: 'pool' };
  const template = { metadata: { labels }, spec: podSpec(container('pool', 'sleep infinity')) };
  create({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'pool' },
    spec: { selector: { matchLabels: labels }, template },
  });
  await type('kubectl create pdb pool --selector=app=pool --min-available=1 && kubectl rollout status deployment/pool');
  const node = await fieldOf('pods -l app=pool', '..nodeName');
  const drain = (seconds: number) => type(`kubectl drain ${node} --pod-selector=app=pool --timeout=${seconds}s`);
  try {
    await expect(drain(6)).rejects.toThrow();
    await follow(await untilFound('Deployment', 'pool', 'HELD'));
    await drain(60);
  } finally {
    await type(`kubectl uncordon ${node}`);
  }
});

test('the API server accepts the lower request for a size that the storage has refused', async () => {
  const name = `${site.cluster.namespace}-limited`;
  const shared = { accessModes: ['ReadWriteOnce'], storageClassName: name };
  const provisioner = 'limited.example.com';
  create(
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name },
      provisioner,
      allowVolumeExpansion: true,
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name },
      spec: { ...shared, capacity: { storage: '10Gi' }, csi: { driver: provisioner, volumeHandle: name } },
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'limited' },
      spec: { ...shared, resources: { requests: { storage: '10Gi' } } },
    },
  );
  try {
    await type('kubectl wait pvc/limited --for=jsonpath={.status.phase}=Bound --timeout=1m');
    await type(`kubectl patch pvc limited -p '{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}'`);
    await follow(await untilFound('PersistentVolumeClaim', 'limited', 'STUCK', 1800));
    // These nodes have no resizer that refuses, so the test writes its status.
    const status = {
      allocatedResources: { storage: '20Gi' },
      allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' },
    };
    await type(`kubectl patch pvc limited --subresource=status -p '${JSON.stringify({ status })}'`);
    await follow(await untilFound('PersistentVolumeClaim', 'limited', 'STUCK'));
    expect(await fieldOf('pvc/limited', '.spec.resources.requests.storage')).toBe('15Gi');
  } finally {
    await type(`kubectl delete pvc/limited pv/${name} sc/${name} --wait=false`);
  }
});
