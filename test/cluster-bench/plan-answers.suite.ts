/**
 * Goal: test/plan/server-answers.json has what a real `kubectl apply` says to the edits of test/plan/edits.ts, so that
 * `npm test` can compare `plan` with it. `REWRITE=1` records the answers anew.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Bench } from './bench';
import { DEFINITION, EDITS } from '../plan/edits';

const ANSWERS = join(__dirname, '../plan/server-answers.json');

let bench: Bench;
const folder = mkdtempSync(join(tmpdir(), 'edits-'));
beforeAll(async () => {
  bench = await Bench.start();
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await bench?.end();
});

/** Applies one file for each edit. kubectl goes on after an error, and names its file. */
async function apply(side: 'old' | 'new'): Promise<string> {
  mkdirSync(join(folder, side));
  for (const edit of EDITS) if (edit[side] !== '') writeFileSync(join(folder, side, `${edit.name}.yaml`), edit[side]);
  return bench.type(`cd ${folder}/${side} && kubectl apply -f . 2>&1 >/dev/null | grep -v ^Warning || true`);
}

/** Without the patch, the diff of Go types, and values that differ from run to run. */
const essenceOf = (error: string): string =>
  error
    .slice(error.lastIndexOf('.yaml": ') + '.yaml": '.length)
    .replace(/(?<=patch: Invalid value: )"(?:[^"\\]|\\.)*"/, '...')
    .replace(/(?<=spec\.template: Invalid value: )\{.*\}(?=: field is immutable)/, '...')
    .replace(/\n[^]*/, '')
    .replace(/(?<=of type \w+)\]$/, '')
    .replace(/^ "" is invalid: /, '');

test('the recorded answers are those of the API server', async () => {
  await bench.apply(DEFINITION);
  await bench.type(
    'kubectl wait serviceaccount default --for=create && kubectl wait crd --all --for=condition=Established',
  );
  expect(await apply('old')).toBe('');
  const errors = (await apply('new'))
    .split(/^(?=Error from server|error)|(?:^\[|, )(?=unable to decode)/m)
    .filter((each) => each !== '');
  const answers = Object.fromEntries(
    EDITS.map(({ title, name }) => {
      const error = errors.find((each) => each.includes(`"${name}.yaml"`));
      return [title, error === undefined ? 'accepted' : essenceOf(error)];
    }),
  );
  if (process.env.REWRITE) writeFileSync(ANSWERS, `${JSON.stringify(answers, undefined, 1)}\n`);
  expect(
    errors.filter((error) => error.match(/[\w-]+\.yaml"/g)?.every((file, _, [first]) => file === first) !== true),
  ).toEqual([]);
  expect(answers).toEqual(JSON.parse(readFileSync(ANSWERS, 'utf8')));
});
