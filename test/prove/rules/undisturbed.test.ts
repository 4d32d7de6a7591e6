import { SET, SOUND, autoscaler, changed, findings, findingsOf, manifestsIn, workload } from './sound';
import { kubernetesOf } from '../../../src/environment/kubernetes';
import { undisturbed } from '../../../src/prove/rules/undisturbed';
import { subjectOf } from '../../../src/subject';

const rule = 'identity/undisturbed';
/** The headless Service selects by another label, so that it does not select the other pods of these tests. */
const NARROW: [string, string] = [
  'clusterIP: None\n  selector: {app: db}',
  'clusterIP: None\n  selector: {tier: data}',
];
const OWN = changed(NARROW);
const pod = (name: string, labels: string) =>
  `---\napiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop, labels: ${labels}}\n`;
const selecting = (text: string, selector: string) => text.replace('spec: {', `spec: {selector: ${selector}, `);

/** Another set in the namespace, with one claim template. */
const other = (name: string, claim: string) =>
  `---\n${SET.replace('name: db,', `name: ${name},`)
    .replace('{app: db}}\n', `{app: ${name}}}\n`)
    .replace('{labels: {app: db', `{labels: {app: ${name}`)
    .replaceAll('name: data', `name: ${claim}`)}`;

describe(`${rule}: selectors`, () => {
  const isOfRule = (finding: string): boolean => finding.startsWith(rule);

  it.each([
    ['Deployment', workload('apps/v1', 'Deployment', 'web', '{app: db}')],
    ['DaemonSet', workload('apps/v1', 'DaemonSet', 'web', '{app: db, role: agent}')],
    ['Job', workload('batch/v1', 'Job', 'web', '{app: db}')],
    [
      'CronJob',
      '---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: web, namespace: shop}\nspec: {jobTemplate: {spec: {template: {metadata: {labels: {app: db}}}}}}\n',
    ],
    ['Pod', pod('web', '{app: db}')],
  ])('reports the pods of a %s that the selector also matches', (kind, text) => {
    expect(findings(OWN + text).filter(isOfRule)).toEqual([
      `${rule} error 7:3 the selector of StatefulSet db also matches the pods of ${kind} web`,
    ]);
  });

  it('names all of them in one finding', () => {
    expect(
      findings(
        OWN + workload('apps/v1', 'Deployment', 'web', '{app: db}') + workload('batch/v1', 'Job', 'load', '{app: db}'),
      ).filter(isOfRule),
    ).toEqual([
      `${rule} error 7:3 the selector of StatefulSet db also matches the pods of Deployment web and Job load`,
    ]);
  });

  it.each([
    ['other labels', workload('apps/v1', 'Deployment', 'web', '{app: web}')],
    ['fewer labels', workload('apps/v1', 'Deployment', 'web', '{}')],
    [
      'another namespace',
      workload('apps/v1', 'Deployment', 'web', '{app: db}').replace('namespace: shop', 'namespace: other'),
    ],
    [
      'the test pod of a chart',
      '---\napiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: shop, labels: {app: db}, annotations: {helm.sh/hook: test}}\n',
    ],
    ['another API', workload('example.com/v1', 'Deployment', 'web', '{app: db}')],
  ])('accepts %s', (_, text) => {
    expect(findings(SOUND + text)).toEqual([]);
  });

  it.each([
    ['DaemonSet', 'apps/v1', '{matchLabels: {tier: data}}'],
    ['ReplicaSet', 'apps/v1', '{matchExpressions: [{key: tier, operator: Exists}]}'],
    ['ReplicationController', 'v1', '{tier: data}'],
  ])('reports a %s whose selector matches the pods of the set', (kind, apiVersion, selector) => {
    expect(findings(SOUND + selecting(workload(apiVersion, kind, 'web', '{tier: data}'), selector))).toEqual([
      `${rule} error 9:16 the selector of ${kind} web also matches the pods of StatefulSet db`,
    ]);
  });

  it.each([
    ['a Deployment, whose ReplicaSets also select by a hash', 'apps/v1', 'Deployment', '{matchLabels: {tier: data}}'],
    ['a selector of other pods', 'apps/v1', 'DaemonSet', '{matchLabels: {tier: data, role: agent}}'],
    ['bare labels of other pods', 'v1', 'ReplicationController', '{tier: data, role: agent}'],
    ['an empty selector, which the API server rejects', 'apps/v1', 'ReplicaSet', '{}'],
    ['a malformed selector', 'apps/v1', 'ReplicaSet', '[tier]'],
  ])('accepts %s', (_, apiVersion, kind, selector) => {
    expect(
      findings(SOUND + selecting(workload(apiVersion, kind, 'web', '{tier: data, role: agent}'), selector)),
    ).toEqual([]);
  });
});

describe(`${rule}: pod names`, () => {
  it.each(['db-0', 'db-2'])('reports a foreign pod with the name %s', (name) => {
    expect(findings(SOUND + pod(name, '{app: web}'))).toEqual([
      `${rule} error 3:12 Pod ${name} has the name of a pod of StatefulSet db`,
    ]);
  });

  it('counts ordinals from ordinals.start, up to the maximum of an autoscaler', () => {
    const later = ['  replicas: 3\n', '  replicas: 3\n  ordinals: {start: 2}\n'] as const;
    expect(findings(changed(later) + pod('db-4', '{app: web}'))).toHaveLength(1);
    expect(findings(changed(later) + pod('db-1', '{app: web}'))).toEqual([]);
    expect(findings(changed(['  replicas: 3\n', '']) + autoscaler() + pod('db-8', '{app: web}'))).toHaveLength(1);
  });

  it.each(['db-3', 'db-01', 'db-one', 'db', 'my-db-0'])('accepts a foreign pod with the name %s', (name) => {
    expect(findings(SOUND + pod(name, '{app: web}'))).toEqual([]);
  });

  // The controller also accepts leading zeros: https://github.com/kubernetes/kubernetes/issues/141094
  it.each([
    ['db-1', 'never makes the member'],
    ['db-7', 'deletes it'],
    ['db-01', 'never makes the member'],
  ])('reports that the controller would adopt the pod %s, and that it %s', (name, fate) => {
    expect(findings(OWN + pod(name, '{app: db}'))).toEqual([
      `${rule} error 7:3 StatefulSet db takes Pod ${name} for one of its own`,
    ]);
    const manifests = manifestsIn(OWN + pod(name, '{app: db}'));
    const [{ reason }] = undisturbed.check(
      subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests),
      manifests,
    );
    expect(reason).toContain(fate);
  });
});

it('accepts pods that the set owns, but not those of another owner', () => {
  const owned = (owner: string) =>
    OWN +
    pod(
      'db-0',
      `{app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ${owner}, controller: true}]`,
    );
  expect(findings(owned('db'))).toEqual([]);
  expect(findings(owned('gone'))).toHaveLength(1);
});

describe(`${rule}: claims`, () => {
  const dashed = (name: string) =>
    changed(
      ['metadata: {name: data}', `metadata: {name: ${name}}`],
      ['{name: data, mountPath', `{name: ${name}, mountPath`],
    );

  it('reports claim names that another set also has', () => {
    expect(findings(dashed('data-x') + other('x-db', 'data'))).toEqual([
      `${rule} error 29:16 StatefulSet db and StatefulSet x-db have the same PVCs, such as data-x-db-0`,
    ]);
  });

  it('accepts different claim names, the same template name in another set, and sets in other namespaces', () => {
    expect(findings(dashed('data-y') + other('x-db', 'data'))).toEqual([]);
    expect(findings(SOUND + other('web', 'data'))).toEqual([]);
    expect(
      findings(dashed('data-x') + other('x-db', 'data').replaceAll('namespace: shop', 'namespace: other')),
    ).toEqual([]);
  });

  it('accepts an existing claim for an ordinal, which is a way to bring data along', () => {
    expect(
      findings(
        `${SOUND}---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data-db-0, namespace: shop}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n`,
      ),
    ).toEqual([]);
  });
});

it('only warns about shards with one selector, whose controllers tell their pods apart by name', () => {
  const shard = (name: string): string => `---\n${SET.replace('name: db,', `name: ${name},`)}`;
  expect(findingsOf('identity/undisturbed', shard('db-shard0') + shard('db-shard1'))).toEqual([
    expect.stringMatching(/^warning the selector/),
  ]);
  expect(findingsOf('identity/undisturbed', shard('db-shard0') + shard('db-arbiter'))).toEqual([
    expect.stringMatching(/^error the selector/),
  ]);
});
