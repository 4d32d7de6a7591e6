/**
 * Goal: a pod gets the same findings in a StatefulSet and in a Deployment, new or changed, with a claim or a claim
 * template. The pods are those of all cases of `plan`, and of the pages of all rules.
 */
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { planOf, read } from './manifests';
import { admitted } from '../../src/admission/admitted';
import { clusterOf } from '../../src/environment';
import { whereOf } from '../../src/environment/options';
import { allObjects } from '../../src/manifest/objects';
import { affectedBy } from '../../src/plan/report';
import { STATIC_RULES } from '../../src/prove/rules';
import { checkWorkload } from '../../src/prove/verdict/pod-start';
import { subjectsOf } from '../../src/subject/chosen';
import { workloadPods } from '../../src/subject/pods';
import { manifestsOf } from '../docs/page';
import { completePage } from '../docs/rule-page';

const PAGES = join(__dirname, '../../docs/reference/guarantees');
const CASES = join(__dirname, 'testdata');
const { kubernetes } = whereOf({});

/** The rules that are about more than the pod. Any other rule has to judge each kind of workload. */
const ABOUT_SETS = new RegExp(
  [
    // The identity of the pods, and the objects that depend on their number.
    '^(?:identity|network|rollout)/|claim-names|claim-labels|name-length|selector-labels|peer-names|dns-policy',
    'member|autoscaler|disruption-budget|anti-affinity|quota|shared-claim|growth',
    // `plan` has rules of its own for these, in all workloads.
    'sync-order|substitution|-fields',
  ].join('|'),
);

const TEXTS: [string, string][] = [
  ...readdirSync(CASES).flatMap((name) =>
    ['old', 'new'].map((file): [string, string] => [
      `${name} ${file}`,
      readFileSync(join(CASES, name, `${file}.yaml`), 'utf8'),
    ]),
  ),
  ...readdirSync(PAGES).flatMap((page) =>
    [...manifestsOf(completePage(page.replace(/\.md$/, '')))].map(([name, text]): [string, string] => [
      `${page} ${name}`,
      text,
    ]),
  ),
];

const yaml = (objects: readonly unknown[]): string => objects.map((each) => JSON.stringify(each)).join('\n---\n');

/** One pod of the workload in three forms, each with the workload first. */
function formsOf({ metadata: { name, namespace }, spec }: any, others: readonly unknown[]): any[][] {
  const { selector, template, volumeClaimTemplates = [] } = spec;
  const names: string[] = volumeClaimTemplates.map(({ metadata }: any) => metadata.name);
  const claims = volumeClaimTemplates.map((claim: any) => ({
    ...claim,
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { ...claim.metadata, namespace },
  }));
  const volumes = [
    ...(template.spec.volumes ?? []).filter((volume: any) => !names.includes(volume.name)),
    ...names.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
  ];
  const withClaims = { ...template, spec: { ...template.spec, volumes } };
  const workload = (kind: string, fields: object) => ({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, namespace },
    spec: { selector, ...fields },
  });
  return [
    [workload('StatefulSet', { template, volumeClaimTemplates }), ...others],
    [workload('StatefulSet', { template: withClaims }), ...claims, ...others],
    [workload('Deployment', { template: withClaims, strategy: { type: 'Recreate' } }), ...claims, ...others],
  ];
}

function findingsOf(objects: readonly any[]) {
  const { manifests } = admitted(read(yaml(objects)).manifests, kubernetes);
  const cluster = clusterOf(undefined, manifests);
  const [set] = subjectsOf(manifests, kubernetes, cluster);
  const all = set
    ? STATIC_RULES.flatMap(({ check }) => check(set, manifests))
    : checkWorkload(workloadPods(manifests.others[0], kubernetes, cluster), manifests);
  return all.filter(({ rule }) => !ABOUT_SETS.test(rule));
}

const PODS = new Map<string, { title: string; forms: any[][] }>();
for (const [title, text] of TEXTS) {
  const objects = allObjects(read(text).manifests).map(({ raw }): any => raw);
  const workloads = objects.filter(({ kind }) => kind === 'StatefulSet' || kind === 'Deployment');
  const others = objects.filter((each) => !workloads.includes(each) && each.kind !== 'HorizontalPodAutoscaler');
  for (const workload of workloads.filter(({ spec }) => spec?.template?.spec)) {
    const forms = formsOf(workload, others);
    const isValid = (form: any[]) => admitted(read(yaml(form)).manifests, kubernetes).refusals.length === 0;
    // A forced deletion is an error only for pods with an identity.
    if (workload.spec.template.spec.terminationGracePeriodSeconds === 0) continue;
    if (!PODS.has(yaml(forms[0])) && forms.slice(0, 2).every(isValid)) PODS.set(yaml(forms[0]), { title, forms });
  }
}

test('the test data have many pods', () => expect(PODS.size).toBeGreaterThan(200));

test.each([...PODS.values()])('the kind of workload and claim does not matter: $title', ({ forms }) => {
  const [template, claim, deployment] = forms.map((form) =>
    findingsOf(form).map(({ rule, severity }) => `${rule} ${severity}`),
  );
  expect(claim).toEqual(template);
  // RabbitMQ names its folder after its host, which changes in a Deployment.
  const isComparable = (finding: string) => !(/"rabbitmq:/.test(yaml(forms[0])) && finding.includes('data-volume'));
  expect(deployment.filter(isComparable)).toEqual(template.filter(isComparable));
});

/** `plan` has words of its own for these. */
const OWN_WORDS: Record<string, RegExp> = {
  'hygiene/config-keys': /without this key|has no key/,
  'hygiene/folder-mode': /invalid permissions/,
  'hygiene/named-objects': /the new pods need|and the files have/,
  'hygiene/pod-security': /violates PodSecurity/,
  'hygiene/storage-class': /StorageClass/,
};

const IDLE = { containers: [{ name: 'idle', image: 'example.com/idle:1', resources: { requests: { cpu: 1 } } }] };

test.each([...PODS.values()].filter(({ title }) => title.endsWith('.md broken')))(
  'plan reports the findings of a new and of a changed workload: $title',
  ({ forms }) => {
    const missing = forms.flatMap((form) => {
      const findings = findingsOf(form);
      if (findings.length === 0) return [];
      const [{ spec, ...head }] = form;
      const idle = {
        ...head,
        spec: { ...spec, volumeClaimTemplates: undefined, template: { ...spec.template, spec: IDLE } },
      };
      return ['', yaml([idle])].flatMap((before) => {
        const consequences = affectedBy(planOf(before, yaml(form))).flatMap((each) => each.consequences);
        const said = consequences.flatMap(({ details }) => details.flatMap(({ lines }) => lines)).join('\n');
        return findings.filter(({ rule, message }) => !said.includes(message) && !OWN_WORDS[rule]?.test(said));
      });
    });
    expect(missing).toEqual([]);
  },
);
