/** Goal: advice for a construct is code that compiles, and that removes its finding. */
import { Yaml } from 'cdk8s';
import {
  codeIn,
  databaseProgram,
  objectsOf,
  type Places,
  typeErrorsOf,
  withAdvice,
  workloadProgram,
} from './advised-programs';
import { read } from './manifests';
import { prove, type ProveOptions } from '../../src/prove';
import { RETAIN } from '../../src/prove/question/guarantees/storage';
import { STATIC_RULES } from '../../src/prove/rules';
import { findings } from '../../src/report/prove/findings';
import { translated, TRANSLATIONS } from '../../src/subject/construct-words';
import { blocksOf } from '../docs/page';
import { completePage } from '../docs/rule-page';
import { diagnosticsOf } from './rules/sound';

const PROGRAM_OF = { workload: workloadProgram, database: databaseProgram };
type Construct = keyof typeof PROGRAM_OF;

function adviceOf(program: string, rule: string): string | undefined {
  const options: ProveOptions = rule.startsWith('stated/') ? {} : { guarantees: [rule] };
  const [set] = prove(read(Yaml.stringify(...objectsOf(program))), options).sets;
  const found = findings(set).find(
    ({ label, diagnostic: it }) => it.rule === rule && (label !== 'LIMIT' || it.avoidable),
  );
  return found && (found.diagnostic.advice ?? '');
}

const states = (guarantee: string): string[] => [`workload.require(Guarantee.${guarantee})`];
const MOUNTED = "container.mount('/data', claim)";
const NO_BUDGET = 'disruptionBudget: DisruptionBudget.none()';
const DELETES = ['whenScaled: ClaimRetention.DELETE'];
const POSTGRES = "image: 'postgres:17'";

const MISTAKES: [Construct, rule: string, Places][] = [
  ['workload', 'hygiene/resources', {}],
  ['workload', 'hygiene/anti-affinity', { props: ['antiAffinity: AntiAffinity.NONE'] }],
  ['workload', 'hygiene/disruption-budget', { props: [NO_BUDGET] }],
  ['workload', 'hygiene/image-tag', { container: ["image: 'server:latest'"] }],
  ['workload', 'hygiene/readiness-probe', { container: ['ports: [{ number: 80 }]', 'readiness: undefined'] }],
  ['workload', 'hygiene/required-variables', { container: [POSTGRES] }],
  ['workload', 'hygiene/image-user', { container: [POSTGRES] }],
  ['workload', 'hygiene/data-volume', { container: [POSTGRES] }],
  ['workload', 'hygiene/partition', { props: ['updateStrategy: UpdateStrategy.rollingUpdate({ partition: 3 })'] }],
  ['workload', 'storage/kept', { retention: DELETES, statements: [MOUNTED] }],
  [
    'workload',
    'stated/updates-in-order',
    { props: ['updateStrategy: UpdateStrategy.onDelete()'], statements: states('updatesInOrder()') },
  ],
  [
    'workload',
    'stated/starts-in-order',
    { props: ['podManagementPolicy: PodManagementPolicy.PARALLEL'], statements: states('startsInOrder()') },
  ],
  ['workload', 'stated/at-least-ready', { props: [NO_BUDGET], statements: states('atLeastReady(2)') }],
  ['workload', 'stated/ready-after-loss', { statements: states('atLeastReadyAfter(2, Outage.NODE)') }],
  ['workload', 'stated/survives', { statements: states('survives(Outage.ZONE)') }],
  ['database', 'stated/survives', { statements: states('survives(Outage.ZONE)') }],
  ['database', 'stated/keeps-volumes', { retention: DELETES, statements: states('keepsVolumes()') }],
  ['database', 'stated/at-least-ready', { props: [NO_BUDGET], statements: states('atLeastReady(2)') }],
];

const corrected: string[] = [];

test.each(MISTAKES)('the advice for a %s that breaks %s removes that finding', (construct, rule, places) => {
  const advice = adviceOf(PROGRAM_OF[construct](places), rule);
  expect(codeIn(advice!)).not.toEqual([]);
  const program = PROGRAM_OF[construct](withAdvice(places, advice!));
  expect(adviceOf(program, rule)).toBeUndefined();
  corrected.push(program);
});

test('the code that removes a limit of a database is a property of that database', () => {
  const places = {
    props: ['guards: { order: true }'],
    statements: states('atLeastReady(2)'),
  };
  const removals = (program: string): string[] =>
    prove(read(Yaml.stringify(...objectsOf(program))), {}).sets[0].summary!.statements.flatMap(
      ({ removedBy }) => removedBy ?? [],
    );
  const [removal] = removals(databaseProgram(places));
  const program = databaseProgram(withAdvice(places, `add ${removal}`));
  expect(removals(program)).toEqual([]);
  corrected.push(program);
});

/** The broken manifests of these pages get no advice about a property of a construct. */
const OF_OTHER_OBJECTS: readonly string[] = [
  'rollout/admitted',
  'network/governing-service',
  'hygiene/network-policy',
  'hygiene/guards',
  'hygiene/helper-nodes',
  'hygiene/vertical-autoscaler',
  'hygiene/growth',
  // An option of the engine, which the rule's own test applies.
  'hygiene/helper-versions',
  // The same for options of `connect`.
  'hygiene/plain-connections',
  // The rule has its own words for a construct, which a mistake above gets.
  'hygiene/image-user',
];

const OF_PAGES = STATIC_RULES.filter(({ id }) => !OF_OTHER_OBJECTS.includes(id)).flatMap(({ id }) =>
  blocksOf(completePage(id))
    .filter(({ name }) => name === 'broken')
    .flatMap(({ text, args: [, kubernetes] }) => diagnosticsOf(text, { kubernetes }))
    .flatMap(({ rule, advice }) => (rule === id && advice !== undefined ? [advice] : [])),
);

const POD_NAME = '{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}';

/** The advice of explored guarantees and of `plan`, and the variants that no page shows. */
const FOR_WORKLOADS = [
  RETAIN,
  'write a PodDisruptionBudget with maxUnavailable: 2 and the selector of the StatefulSet',
  'add a PodDisruptionBudget with maxUnavailable: 1',
  'write podAntiAffinity with requiredDuringSchedulingIgnoredDuringExecution and topologyKey: kubernetes.io/hostname',
  'write affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100}]}}',
  'write topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]',
  'write whenUnsatisfiable: ScheduleAnyway',
  'write podManagementPolicy: Parallel, and publishNotReadyAddresses: true in its Service',
  'write podManagementPolicy: OrderedReady, if each pod can become ready without the pods above it',
  'write updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}',
  'write serviceName: db-peers',
  'write ordinals.start: 0',
  'write runAsUser: 999',
  'write securityContext: {fsGroup: 999} in the pod template',
  'write runAsNonRoot: false in the securityContext of that container',
  `read $POD_NAME instead, with env: [${POD_NAME}]`,
  'write $(PASSWORD) in its place, and before it {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}} among env',
  'add {name: data, mountPath: /data/wal, subPath: wal} to volumeMounts',
];

const ALL: [Construct, string][] = [
  ...OF_PAGES.map((advice): [Construct, string] => [/StatefulDatabase/.test(advice) ? 'database' : 'workload', advice]),
  ...FOR_WORKLOADS.map((advice): [Construct, string] => ['workload', advice]),
  ['database', 'write maxUnavailable: 1 instead of minAvailable: 3'],
];

test('the advice below uses each translation', () => {
  const unused = TRANSLATIONS.filter(
    ({ authors, field }) => !ALL.some(([author, advice]) => authors.includes(author) && advice.match(field)),
  );
  expect(unused).toEqual([]);
});

test('no advice keeps a mapping in YAML, and each compiles in a program', () => {
  const advised = ALL.map(([construct, advice]) => ({ construct, advice: translated(construct, advice) }));
  expect(advised.filter(({ advice }) => /\{\w+: /.test(advice))).toEqual([]);
  const programs = advised.map(({ construct, advice }) => PROGRAM_OF[construct](withAdvice({}, advice)));
  const wrong = workloadProgram(withAdvice({}, 'write podManagementPolicy: Parallel'));
  expect(typeErrorsOf([...corrected, ...programs, wrong])).toEqual([expect.stringContaining(wrong)]);
});
