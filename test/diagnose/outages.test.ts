/** Goal: outages of our databases are named within minutes. Labels and containers are those of synthesized objects. */
import { Chart, Size, Testing } from 'cdk8s';
import { answerTo } from './incidents';
import { claim, cluster, node, NOW, pod } from './live';
import { Backups, Credentials, type DatabaseEngine, Engine, StatefulDatabase } from '../../src';
import { findRefusal } from '../../src/refusals';
import { formatRefusal } from '../../src/refusals/refusal';
import { backupClaim } from '../engines/shared/synthesized';

const ORDINALS = [0, 1, 2];
const ago = (seconds: number): string => new Date(Date.parse(NOW) - seconds * 1000).toISOString();
const PATRONI = Engine.postgresql({ version: '17' });
const FIXED_PRIMARY = Engine.mysql({ version: '9.7', asynchronous: true });
const VALKEY = Engine.valkey({ version: '9.1' });

function synthesize(engine: DatabaseEngine, add?: (database: StatefulDatabase) => unknown): any[] {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const database = new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.generated(),
    backups: Backups.toClaim(backupClaim()),
  });
  add?.(database);
  return Testing.synth(chart);
}

/** A ready pod. The kubelet sorts the statuses by name. */
function podOf({ metadata, spec }: any, ordinal: number): any {
  const live: any = pod(ordinal);
  const [status] = live.status.containerStatuses;
  const names: string[] = spec.containers.map(({ name }: any) => name).sort();
  Object.assign(live.metadata.labels, metadata.labels);
  Object.assign(live.spec, { containers: spec.containers, initContainers: spec.initContainers });
  live.status.containerStatuses = names.map((name) => ({ ...status, name, started: true }));
  return live;
}

function answer(engine: DatabaseEngine, change: (pods: any[]) => void, events: object[] = []): string {
  const objects = synthesize(engine);
  const { metadata, spec } = objects.find(({ kind }) => kind === 'StatefulSet');
  const pods = ORDINALS.map((ordinal) => podOf(spec.template, ordinal));
  change(pods);
  const live: any[] = cluster(pods, { claims: ORDINALS.map(claim), nodes: ORDINALS.map(node) });
  live[0].metadata.annotations = metadata.annotations;
  return answerTo([...live, ...objects.filter(({ kind }) => kind === 'Service'), ...events]);
}

function makeUnready({ status }: any, seconds: number): void {
  Object.assign(status.conditions[1], { status: 'False', lastTransitionTime: ago(seconds) });
  for (const container of status.containerStatuses) container.ready = false;
}

function promote(server: any): void {
  server.metadata.labels['cdk8s-stateful/role'] = 'primary';
}

const event = (container: string, reason: string, message: string, seconds = 5): object => ({
  apiVersion: 'v1',
  kind: 'Event',
  metadata: { name: `db-1.${container}${seconds}`, namespace: 'shop' },
  involvedObject: { kind: 'Pod', name: 'db-1', fieldPath: container && `spec.containers{${container}}` },
  type: reason === 'Killing' ? 'Normal' : 'Warning',
  reason,
  message,
  lastTimestamp: ago(seconds),
});

describe('no primary', () => {
  test('although all pods are ready', () => {
    expect(answer(PATRONI, () => {})).toMatch(/^STUCK db has no primary.*db-read-write/);
    expect(answer(PATRONI, (pods) => promote(pods[1]))).toMatch(/^StatefulSets: 1 settled/);
  });

  test.each([
    [10, 'UNDECIDED'],
    [120, 'STUCK'],
  ])('for %d seconds is %s', (seconds, state) => {
    const cutOff = ([primary]: any[]): void => {
      promote(primary);
      makeUnready(primary, seconds);
    };
    for (const engine of [PATRONI, FIXED_PRIMARY]) {
      expect(answer(engine, cutOff)).toMatch(new RegExp(`^${state} db has no primary.*db-0`));
    }
  });

  test('is not stuck while a server recovers', () => {
    const recover = ([primary]: any[]): void => {
      makeUnready(primary, 120);
      primary.status.containerStatuses[0].started = false;
    };
    expect(answer(FIXED_PRIMARY, recover)).toMatch(/^UNDECIDED db has no primary/);
  });
});

test('a lost copy is named, with the container of the server and not its proxy', () => {
  const text = answer(VALKEY, (pods) => makeUnready(pods[1], 180));
  expect(text).toMatch(/^UNDECIDED db lacks a copy .* in db-1 is not ready .*kubectl logs db-1 -c valkey/);
  expect(text).not.toMatch(/proxy|no primary/);
});

test('a refused password of our own server gets no advice for other images', () => {
  const failure = event('postgresql', 'Unhealthy', 'Readiness probe failed: password authentication failed');
  const text = answer(PATRONI, (pods) => (promote(pods[0]), makeUnready(pods[1], 900)), [failure]);
  expect(text).toContain('password authentication failed');
  expect(text).not.toContain('old password');
});

describe('refusals', () => {
  const refusal = (container: string, id: string): object =>
    event(container, 'Unhealthy', `Readiness probe failed: Refused (${id}): The problem of ${id}.`);
  const unready = (pods: any[]): void => makeUnready(pods[1], 3);

  test('of all containers are quoted at once', () => {
    const text = answer(VALKEY, unready, [refusal('proxy', 'second'), refusal('valkey', 'first')]);
    expect(text).toMatch(/^STUCK db .*problem of first.*problem of second/);
  });

  test('stay if a later event names no container', () => {
    const events = [refusal('', 'first'), event('', 'Unhealthy', 'Readiness probe failed: status 503', 2)];
    expect(answer(VALKEY, unready, events)).toMatch(/^STUCK db .*problem of first/);
  });

  test('of a pod with Patroni are read from its annotation, while its server runs', () => {
    const annotate = (pods: any[]): void => {
      promote(pods[0]);
      pods[0].metadata.annotations = { 'cdk8s-stateful/refusal': 'Refused (volume-full): The volume is full.' };
    };
    expect(answer(PATRONI, annotate)).toMatch(/^STUCK db .*db-0.*The volume is full.*initialStorage/);
    const ended = answer(PATRONI, (pods) => {
      annotate(pods);
      makeUnready(pods[0], 3);
      pods[0].status.containerStatuses[0].state = { terminated: { exitCode: 1 } };
    });
    expect(ended).not.toContain('is full');
  });

  test('count after a clean shutdown', () => {
    const text = answer(FIXED_PRIMARY, (pods) => {
      unready(pods);
      pods[1].status.containerStatuses[0].state = { terminated: { exitCode: 0, message: 'Refused (a): It is full.' } };
    });
    expect(text).toMatch(/^STUCK db .*It is full/);
  });
});

describe('a server that is ready again', () => {
  const killed = (reason: string, seconds: number) => (pods: any[]) => {
    const terminated = { reason, exitCode: 137, finishedAt: ago(seconds) };
    Object.assign(pods[1].status.containerStatuses[0], { restartCount: 1, lastState: { terminated } });
  };

  test.each([
    [90, /^UNDECIDED db .*db-1.*out of memory.*resources/],
    [1800, /^SETTLED db .*db-1.*out of memory.*Exit 0/],
    [86400, /^StatefulSets: 1 settled/],
  ])('was OOMKilled %d seconds ago', (seconds, expected) => {
    expect(answer(FIXED_PRIMARY, killed('OOMKilled', seconds))).toMatch(expected);
  });

  test('was killed by its liveness probe', () => {
    const kill = event('mysql', 'Killing', 'Container mysql failed liveness probe, will be restarted', 91);
    expect(answer(FIXED_PRIMARY, killed('Error', 90), [kill])).toMatch(/^UNDECIDED db .*db-1.*livenessProbe/);
  });
});

describe('a migration', () => {
  const objects = synthesize(PATRONI, (database) =>
    database.addDatabase('shop').addMigration({ image: 'shop:1', command: ['migrate'] }),
  );
  const job = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.includes('migrate'));
  const { template: backupTemplate } = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec;
  const [configMap, key] = job.metadata.annotations['cdk8s-stateful/migration'].split('/');

  function taskPod(name: string, template: any, status?: object): any {
    const live = podOf(template, 0);
    return { ...live, metadata: { ...live.metadata, name, ownerReferences: [] }, status: status ?? live.status };
  }

  const running = (name: string): object => ({
    phase: 'Pending',
    initContainerStatuses: [{ name, state: { running: { startedAt: ago(3000) } } }],
  });

  function answerBeside(backup: object, step: string): string {
    const env = [{ name: 'MIGRATED_1', valueFrom: { configMapKeyRef: { name: configMap, key } } }];
    const message = `couldn't find key ${key} in ConfigMap shop/${configMap}`;
    const containerStatuses = [{ name: 'api', state: { waiting: { reason: 'CreateContainerConfigError', message } } }];
    const template = { metadata: {}, spec: { containers: [{ name: 'api', env }] } };
    const api = taskPod('api', template, { phase: 'Pending', containerStatuses });
    return answerTo([api, taskPod('change', job.spec.template, running(step)), backup, node(0)]);
  }

  test('waits for a running backup, and so does its application', () => {
    const text = answerBeside(taskPod('dump', backupTemplate), 'wait');
    expect(text.match(/whose migration waits for the backup in the pod dump/g)).toHaveLength(2);
    expect(text).toContain('Exit 0');
  });

  test('waits for a long import, and is stuck once that has failed', () => {
    const { labels } = JSON.parse(JSON.stringify(backupTemplate.metadata).replaceAll('backup', 'restore'));
    const metadata = { name: 'db-restore-1', namespace: 'shop', labels };
    const restore = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata,
      spec: { template: { ...backupTemplate, metadata: { labels } } },
    };
    const text = answerBeside({ ...restore, status: { active: 1 } }, 'wait');
    expect(text.match(/gets no login before db is restored/g)).toHaveLength(2);
    expect(text).not.toContain('STUCK');
    const failed = { ...restore, status: { conditions: [{ type: 'Failed', status: 'True' }] } };
    expect(answerBeside(failed, 'wait')).toMatch(/STUCK.*repair Job db-restore-1 first/);
  });

  test('that has begun may wait for the locks of the backup', () => {
    expect(answerBeside(taskPod('dump', backupTemplate), 'migrate')).toMatch(/^UNDECIDED .*pod dump.*lock/);
  });

  test('does not wait for a backup that has ended, or is of another database', () => {
    const other = JSON.parse(JSON.stringify(backupTemplate).replaceAll('"db', '"other'));
    expect(answerBeside(taskPod('dump', backupTemplate, { phase: 'Succeeded' }), 'wait')).not.toContain('backup');
    expect(answerBeside(taskPod('dump', other), 'wait')).not.toContain('backup');
  });

  test('and a dump are not stuck because they take long', () => {
    expect(answerBeside(taskPod('dump', backupTemplate, running('backup')), 'wait')).not.toContain('STUCK');
  });
});

describe('a ServiceAccount that is younger than the servers', () => {
  function afterReplacement(seconds: number, change: (pods: any[]) => void): string {
    const metadata = { name: 'db', namespace: 'shop', creationTimestamp: ago(seconds) };
    const { serviceAccountName, volumes } = synthesize(PATRONI).find(({ kind }) => kind === 'StatefulSet').spec.template
      .spec;
    const withTokens = (pods: any[]) => {
      for (const { spec } of pods) Object.assign(spec, { serviceAccountName, volumes: [...spec.volumes, ...volumes] });
      change(pods);
    };
    const headless = { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: 'None' } };
    return answer(PATRONI, withTokens, [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata }, headless]);
  }

  test('is named while the primary goes on, which a restart would end', () => {
    const text = afterReplacement(60, ([first]) => promote(first));
    expect(text).toMatch(/UNDECIDED.*the ServiceAccount db was replaced.*restart no server/s);
    expect(text).not.toContain('kubectl delete');
  });

  test('needs new pods if there is no primary', () => {
    const text = afterReplacement(200, (pods) => pods.forEach((each) => makeUnready(each, 190)));
    expect(text).toMatch(/the ServiceAccount db was replaced.*kubectl delete pod db-0 db-1 db-2/s);
  });

  test('does not matter once the tokens of ten minutes were renewed', () => {
    expect(afterReplacement(900, ([first]) => promote(first))).not.toContain('ServiceAccount');
  });
});

test('a backup that repairs the bucket is named, and nothing is stuck', () => {
  const refusal = formatRefusal(findRefusal('continuous-backup-needed')!).replace('$lacking', 'a backup');
  const text = answer(PATRONI, ([first]) => {
    promote(first);
    first.metadata.annotations = { 'cdk8s-stateful/refusal': refusal };
  });
  expect(text).toContain('The bucket lacks a backup');
  expect(text).not.toContain('STUCK');
});

test.each([
  ['384mb', 'a maxmemory of at most 40% of the limit of 512Mi'],
  ['204mb', 'more memory for that container'],
])('a killed cache with the maxmemory %s needs %s', (maxmemory, remedy) => {
  const engine = Engine.valkey({
    version: '9.1',
    sentinel: true,
    cacheMemory: Size.mebibytes(512),
    configuration: { maxmemory },
  });
  const text = answer(engine, ([{ status }]) => {
    const lastState = { terminated: { reason: 'OOMKilled', exitCode: 137, finishedAt: ago(30) } };
    Object.assign(status.containerStatuses.at(-1), { restartCount: 1, lastState });
  });
  expect(text).toContain(remedy);
});
