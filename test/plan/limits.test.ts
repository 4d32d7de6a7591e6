/** Goal: a plan repeats a limit of `prove` for the change that meets it, and for no other. */
import { plan } from '../../src/plan';
import { read, web } from '../prove/manifests';

const BUDGET =
  '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}\n';
const PARALLEL = 'podManagementPolicy: Parallel';
const ON_DELETE = `${PARALLEL}\n  updateStrategy: {type: OnDelete}`;
const voters = (spec: string, replicas: number, tag = 1, quorum = 'majority'): string =>
  web(spec, { replicas, image: `example.com/db:1.${tag}`, annotations: `cdk8s-stateful/quorum: ${quorum}` }) + BUDGET;

const UPDATE = expect.stringMatching(/^an update does not wait .* the majority: update only while all are ready/);
const SCALE_DOWN =
  'a scale-down can take the majority: scale down only while all are ready. To prevent it, add guards: { order: true } (for YAML, see explain guards)';
const FIRST = 'majority-of-first-3';

test.each([
  ['an update', voters(PARALLEL, 3), voters(PARALLEL, 3, 2), '1.34', [UPDATE]],
  ['an update on 1.37', voters(PARALLEL, 3), voters(PARALLEL, 3, 2), '1.37', []],
  ['an update in order', voters('', 3), voters('', 3, 2), '1.34', []],
  ['an update in order, with more replicas', voters('', 3), voters('', 5, 2), '1.34', []],
  ['an update by hand', voters(ON_DELETE, 3), voters(ON_DELETE, 3, 2), '1.34', []],
  ['an update of pods that do not vote', web(PARALLEL), web(PARALLEL, { image: 'nginx:1.22' }), '1.34', []],
  ['a scale-up', voters(PARALLEL, 3), voters(PARALLEL, 5), '1.34', []],
  ['a scale-down', voters(PARALLEL, 5), voters(PARALLEL, 3), '1.37', [SCALE_DOWN]],
  ['a scale-down in order', voters('', 5), voters('', 3), '1.34', []],
  ['a scale-down that keeps all voters', voters(PARALLEL, 5, 1, FIRST), voters(PARALLEL, 3, 1, FIRST), '1.34', []],
])('%s', (_, before, after, kubernetes, expected) => {
  const [{ consequences }] = plan(read(before), read(after), { kubernetes }).sets;
  const cautions = consequences.flatMap(({ details }) => details).filter(({ label }) => label === 'caution');
  expect(cautions.flatMap(({ lines }) => lines)).toEqual(expected);
});
