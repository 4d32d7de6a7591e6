/**
 * Goal: each promise gets the verdict that the cluster had. test/cluster-bench/promises.suite.ts has recorded the objects,
 * and has asked the API server. The other cases change one fact in a recording.
 */
import { writeFileSync } from 'fs';
import { diagnosisOf, diagnosisOfText, expectValid, listOf } from './live';
import { commandsOf, promisedObjects, verdictsOf } from './promised';
import { CORE } from '../../src/cli/core';
import { PATIENCE } from '../../src/diagnose/live/clock';
import { diagnosisText } from '../../src/report/diagnose/text';
import { runCli, temporaryFolder } from '../cli/fake';
import { snippet } from '../docs/manual';

const [ORDER, PROTECTION, KEEPS] = ['the order guard', 'deletion protection', 'keeps volumes'];
const READY = 'at least 2 ready during update, scale-down, drain';
const [ZONE, TWO_AFTER_ZONE] = ['survives the loss of a zone', 'at least 2 ready after the loss of a zone'];
const ALL_HOLD = { [READY]: 'holds', [KEEPS]: 'holds', [ORDER]: 'holds', [PROTECTION]: 'holds' };

type Edit = (objects: any[]) => unknown;
const find = (objects: any[], kind: string, name = ''): any =>
  objects.find((each) => each.kind === kind && each.metadata.name.includes(name));
const annotate = (object: any, key: string, value: string) =>
  (object.metadata.annotations = { ...object.metadata.annotations, [key]: value });
const state =
  (lines: string): Edit =>
  (objects) =>
    annotate(find(objects, 'StatefulSet'), 'cdk8s-stateful/guarantees', lines);
const without =
  (kinds: RegExp, name = ''): Edit =>
  (objects) =>
    objects.splice(
      0,
      Infinity,
      ...objects.filter(({ kind, metadata }) => !(kinds.test(kind) && metadata.name.includes(name))),
    );
const unready =
  (name: string): Edit =>
  (objects) => {
    find(objects, 'Pod', name).status.conditions.find(({ type }: any) => type === 'Ready').status = 'False';
  };

function diagnosed(name: string, ...edits: Edit[]) {
  const objects = promisedObjects(name);
  // These recordings have a server that the checker does not know.
  if (/-zones?$/.test(name)) annotate(find(objects, 'StatefulSet'), 'cdk8s-stateful/failover', 'any-member');
  for (const edit of edits) edit(objects);
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  const text = diagnosisText(diagnosis).replace(/\s+/g, ' ');
  return { exitCode: diagnosis.exitCode, verdicts: verdictsOf(diagnosis), commands: commandsOf(diagnosis), text };
}

describe('the guards', () => {
  test('with their policies, each line has a tick', () => {
    const { text, ...answer } = diagnosed('guarded');
    expect(answer).toEqual({ exitCode: 0, verdicts: ALL_HOLD, commands: [] });
    expect(text.match(/✓/g)).toHaveLength(4);
  });

  test('without their policies, they and the guarantee that needs them fail the run, with one command', () => {
    expect(diagnosed('no-policies')).toMatchObject({
      exitCode: 1,
      verdicts: { [READY]: 'broken', [KEEPS]: 'holds', [ORDER]: 'broken', [PROTECTION]: 'broken' },
      commands: ['npx --no cdk8s-stateful explain guards | kubectl apply -f -'],
    });
  });

  test('PVCs that have outlived the StatefulSet and the policies get the dry run of the page', () => {
    const older: Edit = (all) =>
      (find(all, 'PersistentVolumeClaim').metadata.creationTimestamp = '2026-01-01T00:00:00Z');
    expect(diagnosed('guarded', older).commands).toEqual([snippet('how-to/guard-a-database', 'check').split('\n')[0]]);
  });

  const RELEASE = 'cdk8s-stateful/may-be-deleted';
  test.each<[string, Edit, object]>([
    [
      'a released marker',
      (all) => annotate(find(all, 'ServiceAccount', 'protection'), RELEASE, 'true'),
      { [PROTECTION]: 'broken' },
    ],
    [
      'a released PVC',
      (all) => annotate(find(all, 'PersistentVolumeClaim', 'db-2'), RELEASE, 'true'),
      { [PROTECTION]: 'broken' },
    ],
    [
      'a released PVC that a scale-down has left',
      (all) =>
        all.push({
          ...find(all, 'PersistentVolumeClaim'),
          metadata: { name: 'data-db-3', namespace: 'shop', annotations: { [RELEASE]: 'true' } },
        }),
      {},
    ],
    [
      'a pod with a PVC that the marker does not list',
      (all) => find(all, 'Pod').spec.volumes.push({ name: 'old', persistentVolumeClaim: { claimName: 'old-db-0' } }),
      { [PROTECTION]: 'broken' },
    ],
    ['one missing binding', without(/Binding/, 'order-guard-status'), { [ORDER]: 'broken', [READY]: 'broken' }],
    [
      'a binding that only warns',
      (all) => (find(all, 'ValidatingAdmissionPolicyBinding', 'protection').spec.validationActions = ['Warn']),
      { [PROTECTION]: 'broken' },
    ],
    [
      'an edited policy',
      (all) => (find(all, 'ValidatingAdmissionPolicy', 'protection').spec.validations[0].expression = 'true'),
      { [PROTECTION]: 'broken' },
    ],
    ['a deleted budget', without(/Budget/), { [READY]: 'broken' }],
    ['a wider budget', (all) => (find(all, 'PodDisruptionBudget').spec.maxUnavailable = 2), { [READY]: 'broken' }],
    ['two pods that are down', (all) => ['db-0', 'db-1'].map((pod) => unready(pod)(all)), { [READY]: 'broken' }],
    [
      'a deleted PVC',
      (all) => (find(all, 'PersistentVolumeClaim').metadata.deletionTimestamp = '2027-01-01T00:00:00Z'),
      { [KEEPS]: 'broken' },
    ],
  ])('%s', (_, edit, broken) => {
    const { verdicts, exitCode } = diagnosed('guarded', edit);
    expect([verdicts, exitCode]).toEqual([{ ...ALL_HOLD, ...broken }, Object.keys(broken).length === 0 ? 0 : 1]);
  });
});

describe('a part of the objects', () => {
  const UNKNOWN = { [READY]: 'unknown', [KEEPS]: 'holds', [ORDER]: 'unknown', [PROTECTION]: 'unknown' };

  test('the command of earlier releases keeps its exit code, and is told the new command', () => {
    const answer = diagnosed('guarded', without(/ConfigMap|Admission/));
    expect(answer).toMatchObject({ exitCode: 0, verdicts: UNKNOWN });
    expect(answer.text).toMatch(/To check, add the output of: kubectl get \S+,validatingadmissionpolicies,/);
  });

  test('only the objects of the namespace', () => {
    expect(diagnosed('guarded', without(/Node|Admission|StorageClass|PersistentVolume$/))).toMatchObject({
      exitCode: 3,
      verdicts: UNKNOWN,
    });
  });

  test('the nodes, and the error of kubectl about the policies', () => {
    const error =
      'Error from server (Forbidden): validatingadmissionpolicies.admissionregistration.k8s.io is forbidden: User "jo" cannot list' +
      ' resource "validatingadmissionpolicies" in API group "admissionregistration.k8s.io" at the cluster scope';
    const diagnosis = diagnosisOfText(
      `${JSON.stringify(JSON.parse(listOf(promisedObjects('no-policies'))), undefined, 2)}\n${error}\n`,
    );
    expect([verdictsOf(diagnosis), diagnosis.workloads, diagnosis.exitCode]).toEqual([UNKNOWN, [], 3]);
  });

  test.each(['guarded', 'three-zones', 'dumps'])('no kind that is left out of %s turns a tick into a cross', (name) => {
    const kinds = [...new Set(promisedObjects(name).map(({ kind }) => kind))].filter((kind) => kind !== 'StatefulSet');
    // Without the revisions, the input is no listing of the namespace.
    for (const kind of kinds) {
      const { verdicts } = diagnosed(name, without(new RegExp(`^(${kind}|ControllerRevision)$`)));
      expect([kind, Object.values(verdicts)]).toEqual([kind, expect.not.arrayContaining(['broken'])]);
    }
  });

  test('kubectl prints nothing before Kubernetes 1.30', () => {
    const { workloads, exitCode } = diagnosisOfText(
      'error: the server doesn\'t have a resource type "validatingadmissionpolicies"',
    );
    expect([exitCode, workloads[0].steps[0].command]).toEqual([
      3,
      expect.stringMatching(/^kubectl get po,.*,events,cm -o yaml$/),
    ]);
  });
});

describe('the placement', () => {
  test('three volumes in one zone: two are replaced, one at a time, and kept', () => {
    const { verdicts, commands } = diagnosed('one-zone');
    expect(verdicts).toMatchObject({ [ZONE]: 'broken', [TWO_AFTER_ZONE]: 'broken' });
    const steps = (pod: string) => [/Retain/, new RegExp(`delete pvc data-${pod} `), new RegExp(`wait pod/${pod} `)];
    expect(commands).toEqual([...steps('db-2'), ...steps('db-1')].map((pattern) => expect.stringMatching(pattern)));
  });

  test('without a rule, a new volume could land in the same zone, so none is replaced', () => {
    const { commands, text } = diagnosed(
      'one-zone',
      (all) => delete find(all, 'StatefulSet').spec.template.spec.topologySpreadConstraints,
    );
    expect(commands).toEqual([]);
    expect(text).toMatch(/write antiAffinity: AntiAffinity\.REQUIRED\. With that, it is proved/);
  });

  test('the real placement holds also without a rule', () => {
    const { verdicts } = diagnosed(
      'three-zones',
      (all) => delete find(all, 'StatefulSet').spec.template.spec.topologySpreadConstraints,
    );
    expect(verdicts).toMatchObject({ [ZONE]: 'holds', [TWO_AFTER_ZONE]: 'holds' });
  });

  test('with a pod down, one pod survives, two do not, and no volume is replaced', () => {
    expect(diagnosed('three-zones', unready('db-1'))).toMatchObject({
      verdicts: { [ZONE]: 'holds', [TWO_AFTER_ZONE]: 'broken' },
      commands: expect.not.arrayContaining([expect.stringContaining('delete')]),
    });
  });

  test('a pod is down in the one zone, so no volume is replaced', () => {
    expect(diagnosed('one-zone', unready('db-0')).commands.join()).not.toContain('delete');
  });

  test('without nodes, the volumes show the zones. Without both, only pods on one node show a fault', () => {
    expect(diagnosed('three-zones', without(/^Node$/)).verdicts[ZONE]).toBe('holds');
    expect(diagnosed('three-zones', without(/^(Node|PersistentVolume)$/)).verdicts[ZONE]).toBe('unknown');
    expect(diagnosed('one-zone', without(/^(Node|PersistentVolume)$/))).toMatchObject({
      verdicts: { [ZONE]: 'broken' },
      commands: [],
    });
  });

  test('a spread that came after the volumes replaces one volume, and hurries no update', () => {
    const { commands, text } = diagnosed('spread-added');
    expect(commands).toEqual([expect.stringContaining('Retain'), expect.stringContaining('delete pvc data-db-2 ')]);
    expect(text).not.toContain('urgent');
  });

  test('node upgrades finish, unless a volume names its node', () => {
    const upgrades = state('node upgrades finish');
    const pin: Edit = (all) => {
      const [expression] = find(all, 'PersistentVolume').spec.nodeAffinity.required.nodeSelectorTerms[0]
        .matchExpressions;
      Object.assign(expression, { key: 'kubernetes.io/hostname', values: ['node-0'] });
    };
    expect(diagnosed('three-zones', upgrades).verdicts['node upgrades finish']).toBe('holds');
    expect(diagnosed('three-zones', upgrades, pin).verdicts['node upgrades finish']).toBe('broken');
  });
});

describe('the age of the last dump', () => {
  const LOSES = 'loses at most 30 hours after the loss of the cluster';
  const hoursLater =
    (hours: number): Edit =>
    (all) => {
      const [ready] = find(all, 'Node').status.conditions.filter(({ type }: any) => type === 'Ready');
      ready.lastHeartbeatTime = new Date(
        Date.parse(find(all, 'Job', 'backup-now').status.startTime) + hours * 3_600_000,
      ).toISOString();
    };

  test.each([
    [29, 'holds'],
    [31, 'broken'],
  ])('after %d hours, the line %s', (hours, verdict) =>
    expect(diagnosed('dumps', hoursLater(hours)).verdicts[LOSES]).toBe(verdict),
  );

  test('the new Job gets a name that is free', () => {
    expect(diagnosed('dumps', hoursLater(31)).commands).toEqual([
      expect.stringContaining('--from=cronjob/db-backup db-backup-now-2 '),
    ]);
  });

  test('the program asks for a marker that is gone', () => {
    expect(diagnosed('dumps', without(/ServiceAccount/, 'protection')).verdicts[PROTECTION]).toBe('broken');
  });
});

test('a line that is no guarantee fails the run', () => {
  expect(diagnosed('guarded', state('keeps its promises'))).toMatchObject({
    exitCode: 1,
    text: expect.stringContaining('is no guarantee'),
  });
});

test('protection that stays behind: the PVC is released, and not only the controller woken', () => {
  expect(diagnosed('protected-claim').commands[0]).toMatch(
    /^kubectl annotate pvc data-db-2 cdk8s-stateful\/may-be-deleted=true /,
  );
});

test('the way past a pod that cannot be repaired is no step', () => {
  const { text, commands } = diagnosed('urgent-update');
  expect(text).toMatch(
    /if the update is urgent and sound, and db-0 cannot be repaired, .* kubectl delete pod db-2 -n urgent/,
  );
  expect(commands).toEqual([]);
});

describe('the command line', () => {
  const folder = temporaryFolder();
  const before = process.cwd();
  beforeEach(() => process.chdir(folder()));
  afterEach(() => process.chdir(before));
  const run = (name: string, ...args: string[]) =>
    runCli(['diagnose', ...args], CORE, { stdin: () => Buffer.from(listOf(promisedObjects(name))) });

  test('checks the guarantees of the settings file', () => {
    writeFileSync('cdk8s-stateful.yaml', 'guarantees:\n  - set: shop/*\n    require: [starts in order]\n');
    expect(run('guarded')).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/✗ +starts in order does not hold/),
    });
  });

  test('answers in spite of a wrong settings file, and says so', () => {
    writeFileSync('cdk8s-stateful.yaml', 'guarantees: 3\n');
    expect(run('guarded').out).toMatch(/cdk8s-stateful.yaml cannot be read[^]*✓ +keeps volumes/);
  });

  test.each([
    ['junit', /<testcase [^>]*name="shop\/db: the order guard"[^>]*>\s*<failure/],
    ['github', /::error .*the order guard is not in force/],
    ['markdown', /✗ the order guard is not in force/],
  ])('%s has the broken promise', (format, pattern) =>
    expect(run('no-policies', '--output', format).out).toMatch(pattern),
  );
});

describe('parameters that somebody has set with patronictl edit-config', () => {
  const NOTHING = 'loses nothing after the loss of a volume';
  const edited =
    (parameters: object): Edit =>
    (objects) => {
      const { annotations } = find(objects, 'ConfigMap', 'orders-config').metadata;
      const config = JSON.parse(annotations.config);
      Object.assign(config.postgresql.parameters, parameters);
      annotations.config = JSON.stringify(config);
    };

  // patronictl reads its values as YAML, so it stores off as false.
  test.each([false, 'off', 'local'])('synchronous_commit %j breaks the promises about writes', (value) => {
    const { exitCode, verdicts, commands } = diagnosed(
      'production',
      edited({ synchronous_commit: value, work_mem: '8MB' }),
    );
    expect([exitCode, verdicts[ZONE], verdicts[NOTHING]]).toEqual([1, 'broken', 'broken']);
    expect(verdicts['node upgrades finish']).toBe('holds');
    expect(commands).toEqual([
      expect.stringMatching(/ -- patronictl edit-config --force --pg synchronous_commit=null$/),
    ]);
  });

  test.each([{ synchronous_commit: true }, { synchronous_commit: 'remote_apply' }, { work_mem: '8MB' }])(
    '%j breaks none',
    (parameters) => expect(diagnosed('production', edited(parameters)).exitCode).toBe(0),
  );

  test('a parameter of the program overrides them', () => {
    const declared: Edit = (objects) =>
      (find(objects, 'ConfigMap', 'orders-configuration').data['parameters.conf'] = "synchronous_commit = 'on'\n");
    expect(diagnosed('production', edited({ synchronous_commit: 'off' }), declared).exitCode).toBe(0);
  });
});

describe('a primary that does not renew its lock, as without its RoleBinding', () => {
  const renewedBefore =
    (seconds: number): Edit =>
    (objects) => {
      const { annotations } = find(objects, 'ConfigMap', 'orders-leader').metadata;
      const heartbeat = find(objects, 'Node').status.conditions.find(({ type }: any) => type === 'Ready');
      annotations.renewTime = new Date(Date.parse(heartbeat.lastHeartbeatTime) - seconds * 1000).toISOString();
    };

  test('fails the run, and survives no outage', () => {
    const { exitCode, verdicts, text } = diagnosed('production', renewedBefore(600));
    expect([exitCode, verdicts[ZONE]]).toEqual([1, 'broken']);
    expect(text).toMatch(/STUCK orders has a primary, but cannot fail over.*apply the manifests again/i);
  });
});

describe('pods whose StatefulSet is gone', () => {
  const deleted = without(/^StatefulSet$/);
  /** The garbage collector does that for --cascade=orphan. */
  const orphaned: Edit = (objects) => {
    for (const { metadata } of objects) {
      if (metadata.ownerReferences?.[0].kind === 'StatefulSet') delete metadata.ownerReferences;
    }
  };

  test.each<[string, Edit[]]>([
    ['with --cascade=orphan', [deleted, orphaned]],
    ['before the garbage collector has come', [deleted]],
  ])('%s fail the run', (_, edits) => {
    const { exitCode, text } = diagnosed('production', ...edits);
    expect(exitCode).toBe(1);
    expect(text).toMatch(/STUCK orders has pods, but its StatefulSet is gone.*apply/);
    expect(text.match(/STUCK/g)).toHaveLength(1);
    expect(text).not.toContain('kubectl get sts');
  });

  test('are no fault in an input that has only pods', () => {
    const pods = promisedObjects('production').filter(({ kind }) => kind === 'Pod');
    expect(diagnosisText(diagnosisOf(pods))).not.toContain('is gone');
  });

  test('are no fault for a user who may not list StatefulSets', () => {
    const objects = promisedObjects('production');
    deleted(objects);
    const error =
      'Error from server (Forbidden): statefulsets.apps is forbidden: User "dev" cannot list resource "statefulsets" in API group "apps" in the namespace "shop"';
    expect(diagnosisText(diagnosisOfText(`${listOf(objects)}\n${error}\n`))).not.toContain('is gone');
  });
});

describe("a pod whose volume was just replaced, and which still has the scheduler's message about the old volume", () => {
  function stateOf(secondsAgo: number, annotations: object): string {
    const objects = promisedObjects('spread-added');
    const [pod, claim] = ['Pod', 'PersistentVolumeClaim'].map((kind) => find(objects, kind, 'db-2'));
    Object.assign(claim.metadata, { creationTimestamp: pod.metadata.creationTimestamp, annotations });
    const now = () => Date.parse(pod.metadata.creationTimestamp) / 1000 + secondsAgo;
    const stdin = () => Buffer.from(listOf(objects));
    return JSON.parse(runCli(['diagnose', '--output', 'json'], CORE, { stdin, now }).out).sets[0].state;
  }
  const CHOSEN = { 'volume.kubernetes.io/selected-node': 'node-1' };

  test('is not stuck while the scheduler binds it', () => expect(stateOf(1, CHOSEN)).toBe('MOVES'));
  test('is stuck if the message stays', () => expect(stateOf(PATIENCE + 1, CHOSEN)).toBe('STUCK'));
  test('is stuck if the scheduler did not choose the place of the volume', () => expect(stateOf(1, {})).toBe('STUCK'));
});

describe('the recovery point of continuous backups', () => {
  const LOSES = 'loses at most 5 minutes after the loss of a volume';
  const REPORT = 'cdk8s-stateful/backup-state';

  /** One server, so that only the bucket has a copy. Its segments close after a minute. */
  function answerWith(report: (at: number) => string) {
    const { verdicts, text } = diagnosed('continuous-backups', state(LOSES), (objects) => {
      const primary = find(objects, 'Pod', 'orders-0');
      annotate(primary, REPORT, report(Number(/at=(\d+)/.exec(primary.metadata.annotations[REPORT])![1])));
    });
    return `${verdicts[LOSES]} ${text}`;
  }

  test.each<[number, RegExp]>([
    [0, /^holds .*the bucket has each finished WAL segment/],
    [240, /^holds .*WAL has waited for the bucket for 4 minutes/],
    [241, /^broken .*WAL has waited for the bucket for 4 minutes, so up to 5 minutes of writes would be lost/],
    [3 * 3600, /^broken .*for 3 hours.*kubectl logs orders-0/],
  ])('with WAL that has waited for %d s', (seconds, answer) => {
    expect(answerWith((at) => `at=${at} backup=${at - 600} waiting=${seconds && at - seconds}`)).toMatch(answer);
  });

  test('is not known from an old report, or without a backup', () => {
    expect(answerWith((at) => `at=${at - 2 * PATIENCE} backup=${at - 900} waiting=0`)).toMatch(/^unknown /);
    expect(answerWith((at) => `at=${at} backup=0 waiting=0`)).toMatch(/^unknown /);
  });
});
