/** Goal: every format shows the same list, and many sets stay short. */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { Include, Testing } from 'cdk8s';
import { Proof } from '../../src';
import { guarantees, StatefulValidation } from '../../src/library';
import { prove } from '../../src/prove';
import { proveView } from '../../src/report/html/prove-view';
import { json } from '../../src/report/json';
import { proveMarkdown } from '../../src/report/prove/markdown';
import { text } from '../../src/report/prove/text';
import { temporaryFolder } from '../cli/fake';
import { profile, read, web } from '../prove/manifests';

const folder = temporaryFolder();
const reportOn = (manifests: string) => prove(read(manifests), {});
const flat = (printed: string): string => printed.replace(/\s+/g, ' ');

const LIST = flat(`✓ order starts web-0, web-1, web-2, one at a time (each after the pod below it is ready);
    updates web-2, web-1, web-0, one at a time;
    scales down from the highest ordinal (each pod after the pods above it are gone; deleting the StatefulSet has no order)
  ✓ identity no pod runs twice
  ✓ storage each pod gets its own PVC back; one node per volume; scale-down and deletion keep PVCs
  ✓ start pods fit; PVCs bind; starts from nothing; restarts after a full stop
    (assuming that readiness needs no other pod: state that with readinessModel, or the annotation cdk8s-stateful/readiness)
  ✓ rollout updates finish; scale-downs finish; scale-ups finish
  ✓ drain every node can be drained (if it comes back)
  ! rollout pods with a broken image can stay after its fix is applied: then delete them
  Proved over N states of a model, with enough nodes and up to 1 fault (none in a drain).`);
const EXCEPTIONS = flat(`Exceptions: stale controller caches (order); a pod replaced by force (identity, storage);
    two unhealthy pods in a scale-down, an unreachable node, a deleted PVC, no room for more than two new pods (rollout).`);

function manifestFile(): string {
  const path = join(folder(), 'web.yaml');
  writeFileSync(path, web());
  return path;
}

async function ofPlugin(stdout = false): Promise<string> {
  const log = jest.fn();
  const report = { addViolation: jest.fn(), submit: jest.fn() };
  await new StatefulValidation().validate({
    manifests: [manifestFile()],
    metadata: {},
    stdout,
    logger: { log },
    report,
  });
  return log.mock.calls.join('');
}

function ofSynthesis(): string {
  const chart = Testing.chart();
  new Include(chart, 'web', { url: manifestFile() });
  Proof.inSynth(chart);
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    Testing.synth(chart);
    Testing.synth(chart);
    return write.mock.calls.join('');
  } finally {
    write.mockRestore();
  }
}

function ofPage(manifests: string): string {
  const lists = proveView(reportOn(manifests)).sections.flatMap((section) => section.guarantees ?? []);
  return lists
    .flatMap(({ lines, notes }) => [...lines.map((line) => `${line.mark} ${line.topic} ${line.text}`), ...notes])
    .join(' ');
}

const ofMarkdown = (manifests: string): string =>
  proveMarkdown(reportOn(manifests))
    .replace(/^- |:?\*\*/gm, '')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));

test.each<[string, () => string | Promise<string>]>([
  ['the text', () => text(reportOn(web()))],
  ['the text of a repository', () => text(reportOn(web()), { isRepository: true })],
  ['--verbose', () => text(reportOn(web()), { verbose: true })],
  ['Markdown', () => ofMarkdown(web())],
  ['the page', () => ofPage(web())],
  ['the plugin', () => ofPlugin()],
  ['Proof.inSynth', ofSynthesis],
])('%s has the list once', async (format, print) => {
  const printed = flat(await print()).replace(/over [\d,]+ states/g, 'over N states');
  const exceptions = ['--verbose', 'the page'].includes(format)
    ? EXCEPTIONS
    : 'Events that no manifest prevents, such as a node that stays offline, are left out: see --verbose.';
  expect(printed).toContain(
    `${LIST} ${exceptions} Read from the manifests: each pod keeps its name; each pod has a DNS name.`,
  );
  expect(printed.match(/✓ order/g)).toHaveLength(1);
});

test('the plugin prints nothing among the manifests', async () => {
  expect(await ofPlugin(true)).toBe('');
});

test('JSON has the guarantee and the exceptions of each statement', () => {
  expect(JSON.parse(json(reportOn(web()))).sets[0].summary.statements).toContainEqual({
    topic: 'order',
    status: 'proved',
    guarantee: 'order/update',
    text: 'updates web-2, web-1, web-0, one at a time',
    exceptions: ['stale controller caches'],
  });
});

test('with --verbose, a proof with an exception reads as proved', () => {
  const printed = flat(text(reportOn(web()), { verbose: true }));
  expect(printed).toMatch(/PROVED order\/update [^/]+, except with stale controller caches/);
  expect(printed).toContain('LIMIT rollout/recovers');
});

test('the bounds are those of the run', () => {
  const printed = text(prove(read(web()), { scenarios: ['bootstrap'], faults: 0, ...profile('nodes: [{name: a}]') }));
  expect(flat(printed)).toContain('model, with no fault, only in bootstrap.');
});

// Users keep this text. A change of it fails their tests.
test('the snapshot', () => {
  expect(guarantees(web('podManagementPolicy: Parallel'))).toBe(`web: PASSED
  ✓ order     updates web-2, web-1, web-0, one at a time, except with stale controller caches or a second update, which does not wait for the pod that is down
  ✓ identity  each pod keeps its name
  ✓ identity  no pod runs twice, except with a pod replaced by force
  ✓ identity  each pod has a DNS name
  ✓ storage   each pod gets its own PVC back
  ✓ storage   one node per volume, except with a pod replaced by force
  ✓ storage   scale-down and deletion keep PVCs
  ✓ start     pods fit
  ✓ start     PVCs bind
  ✓ start     starts from nothing
  ✓ start     restarts after a full stop
  ✓ rollout   updates finish, except with an unreachable node or a deleted PVC
  ✓ rollout   scale-downs finish, except with an unreachable node or a deleted PVC
  ✓ rollout   scale-ups finish, except with an unreachable node or a deleted PVC or no room for more than two new pods
  ✓ rollout   a corrected image replaces a broken one
  ✓ drain     every node can be drained
  ○ order     starts and scales down in any order: podManagementPolicy is Parallel
  Proved in a model, with enough nodes and up to 1 fault (none in a drain).
`);
});

test('the snapshot names what fails, and there is none of unreadable manifests', () => {
  expect(guarantees(web('', { pod: 'terminationGracePeriodSeconds: 0' }))).toMatch(
    /^web: FAILED, .*identity\/at-most-one/,
  );
  expect(() => guarantees(`${web()}---\nkind: [`)).toThrow('manifests.yaml');
});

const named = (name: string, spec = ''): string => web(spec, { name }).replace(/(?<=(?:app|[nN]ame): )nginx/g, name);
const many = (count: number): string => Array.from({ length: count }, (_, i) => named(`set${i}`)).join('---');

test.each([3, 30])('%d equal sets have one list', (count) => {
  for (const printed of [text(reportOn(many(count))), ofMarkdown(many(count)), ofPage(many(count))]) {
    expect(printed.match(/✓ storage/g)).toHaveLength(1);
  }
});

test('a shared list says for which sets a line holds', () => {
  const printed = flat(text(reportOn(`${many(8)}---${named('other', 'podManagementPolicy: Parallel')}`)));
  expect(printed).toContain(
    'lowest ordinal up, one at a time (8 of 9); updates from the highest ordinal down, one at a time;',
  );
  expect(printed).toContain('podManagementPolicy is Parallel (other)');
  expect(printed).toContain('then delete them (set0, set1 and 6 others)');
});
