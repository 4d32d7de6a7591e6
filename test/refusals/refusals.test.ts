/** Goal: the text that a real shell prints for each refusal is read back with the same commands. */
import { spawnSync } from 'child_process';
import { expandShellRefusals } from '../../src/constructs/scripts/expand-refusals';
import { hideFromFlux } from '../../src/constructs/scripts/script';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { REFUSALS } from '../../src/refusals';
import { readRefusal } from '../../src/refusals/read';
import { formatRefusal, Refusal, VARIABLE } from '../../src/refusals/refusal';
import { diagnosisOfText } from '../diagnose/live';

function print(refusal: Refusal, valueOf = (name: string) => `my${name}0`): string {
  const names = (formatRefusal(refusal).match(VARIABLE) ?? []).map((variable) => /\w+/.exec(variable)![0]);
  const env = { ...process.env, ...Object.fromEntries(names.map((name) => [name, valueOf(name)])) };
  const code = hideFromFlux(expandShellRefusals(`refuse() { printf '%s\\n' "$1"; }\nrefuse ${refusal.id}`));
  return spawnSync('sh', ['-euc', code], { env, encoding: 'utf8' }).stdout;
}

const commandsIn = (output: string) => readRefusal(output)!.steps.flatMap(({ command }) => command ?? []);
const DATA_LOST = REFUSALS.find(({ id }) => id === 'data-lost')!;

test.each(REFUSALS)('$id', (refusal) => {
  const output = print(refusal);
  const printed = output.match(/(?<=^ {4}).*/gm) ?? [];
  expect(commandsIn(`Readiness probe failed: ${output}other output`)).toEqual(printed);
  expect(commandsIn(`${output}other output`.replace(/\s+/g, ' '))).toEqual(printed);
});

test('a new primary whose replicas find no nodes names the remedy', () => {
  const output = print(REFUSALS.find(({ id }) => id === 'replicas-silent')!);
  expect(output).toContain('antiAffinity: AntiAffinity.PREFERRED');
});

test('each id is listed once, and a script uses it', () => {
  const used = Object.values(SCRIPT_CODE)
    .join('\n')
    .match(/(?<=\brefuse(?: |\('))[a-z0-9-]+/g);
  const ids = REFUSALS.map(({ id }) => id);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at || !used!.includes(id))).toEqual([]);
  expect(() => expandShellRefusals('refuse misspelt; exit 1')).toThrow('not in src/refusals');
});

test.each(['a; echo b', '$(date)', 'a --all'])('the value %s stays out of commands', (value) => {
  expect(commandsIn(print(DATA_LOST, () => value))[0]).toBe('kubectl delete pod -l SERVER_LABELS');
});

test('diagnose answers a pasted log, also its first line and an id of a later release', () => {
  const log = print(DATA_LOST, () => 'app=db').replaceAll('kubectl ', 'kubectl -n shop ');
  const stepsFor = (text: string) => diagnosisOfText(text).workloads.map(({ steps }) => steps[0]?.command);
  expect(stepsFor(log)).toEqual(['kubectl -n shop delete pod -l app=db']);
  expect(stepsFor(log.split('\n')[0])).toEqual(['kubectl delete pod -l SERVER_LABELS']);
  expect(stepsFor('Refused (of-tomorrow): No.')).toEqual([undefined]);
});

test.each([
  ['in a log', '\n'],
  ['in a table', ' '],
])('the commands of a pod of another release, whose words differ, keep their values %s', (_, separator) => {
  const lines = [
    'Refused (primary-behind): Other words about db-1.',
    '- A first step:',
    '    kubectl -n shop exec db-0 -- sh /scripts/take-over.sh',
    '- A second step:',
    '    kubectl -n shop exec db-0 -- rm /data/closed',
  ];
  const output = lines.map((line) => (separator === ' ' ? line.trim() : line)).join(separator);
  expect(commandsIn(output)).toEqual([
    'kubectl exec db-0 -- sh /scripts/take-over.sh',
    'kubectl exec db-0 -- rm /data/closed',
  ]);
});
