import { Yaml } from 'cdk8s';
import { prove } from '../../../src/prove';
import { planText } from '../../../src/report/plan/text';
import { ENGINES } from '../../engines';
import { valkey } from '../../engines/valkey/descriptor';
import { variantsOf } from '../../engines/shared/variants';
import { planOf, read } from '../../plan/manifests';

const [, { objects: OBJECTS }] = variantsOf(valkey);
const PROXY = { env: [{ name: 'HTTPS_PROXY', value: 'http://proxy:3128' }] };

function messagesFor(objects: readonly object[]): string[] {
  const input = read(objects.map((object) => JSON.stringify(object)).join('\n---\n'));
  const { sets } = prove({ ...input, files: 1 }, { guarantees: ['hygiene/script-variables'] });
  return sets.flatMap(({ diagnostics }) => diagnostics.map(({ message }) => message));
}

/** Replaces fields of the first container, as a patch after synthesis does. */
function patched(name: string, fields: object): object[] {
  const objects = structuredClone(OBJECTS);
  const { spec } = objects.find((each) => each.metadata.name === name && /Job|Set|Deployment/.test(each.kind));
  Object.assign((spec.jobTemplate?.spec ?? spec).template.spec.containers[0], fields);
  return objects;
}

test.each(ENGINES)('the containers of $title have the variables of their scripts', (descriptor) => {
  expect(variantsOf(descriptor).flatMap(({ objects }) => messagesFor(objects))).toEqual([]);
});

test.each([
  ['db-backup', /container backup of CronJob db-backup lacks .*FOLDER/],
  ['db-accounts', /container passwords of Deployment db-accounts lacks .*SECRET/],
  ['db', /container valkey of StatefulSet db lacks .*POD_NAME/],
])('prove and plan fail for a patch that replaces the variables of %s', (name, message) => {
  expect(messagesFor(patched(name, PROXY))).toEqual([expect.stringMatching(message)]);
  const plan = planOf(Yaml.stringify(...OBJECTS), Yaml.stringify(...patched(name, PROXY)));
  expect(planText(plan).replace(/\s+/g, ' ')).toMatch(message);
  expect(plan.exitCode).toBe(1);
});

test.each([{ envFrom: [{ configMapRef: { name: 'elsewhere' } }] }, { command: ['sh', '-uc', 'echo "$STORE"'] }])(
  'nothing is known of a container with %j',
  (fields) => expect(messagesFor(patched('db-backup', { ...PROXY, ...fields }))).toEqual([]),
);
