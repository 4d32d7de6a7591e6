import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { build } from './languages';
import { emptyFolder } from './packed';
import { expectedManifest, SYNTHESIZED, TRANSLATED } from './programs';
import { run, succeed } from './shell';
import { snippet } from '../docs/manual';

const PROGRAM = snippet('how-to/install', 'from cdk8s');
const expected = expectedManifest(TRANSLATED);
const wheels = build('python');
const folder = emptyFolder();
const inside = (program: string): string => join(folder, 'environment/bin', program);
succeed('python3', ['-m', 'venv', 'environment'], folder);
succeed('bash', ['-c', inside(snippet('how-to/install', 'pip install', { 'CLONE/dist/python': wheels }))], folder);

test('the Python program in the documentation synthesizes the same manifest as the TypeScript program', () => {
  writeFileSync(join(folder, 'main.py'), PROGRAM);
  expect(run(inside('python'), ['main.py'], folder)).toEqual({ status: 0, stdout: '', stderr: '' });
  expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expected);
});

test('a refusal reaches the program with its remedy', () => {
  writeFileSync(join(folder, 'mistaken.py'), PROGRAM.replace('replicas=1', 'replicas=-1'));
  const { status, stderr } = run(inside('python'), ['mistaken.py'], folder);
  expect(status).toBe(1);
  expect(stderr).toMatch(/shop\/db: .*replicas.*Write /);
});

test('Proof.in_synth accepts a correct chart and fails the synthesis of a broken one', () => {
  const proved = (edit: string) =>
    PROGRAM.replace('import App,', 'import ApiObject, App, JsonPatch,')
      .replace('from cdk8s_stateful import', '$& Proof,')
      .replace('app.synth()', `${edit}\nProof.in_synth(chart, scenarios=["bootstrap"])\napp.synth()`);
  writeFileSync(join(folder, 'proved.py'), proved(''));
  expect(run(inside('python'), ['proved.py'], folder)).toEqual({
    status: 0,
    stdout: '',
    stderr: expect.stringContaining('✓ storage'),
  });
  const noService =
    'ApiObject.of(chart.node.find_child("db")).add_json_patch(JsonPatch.replace("/spec/serviceName", "nowhere"))';
  // A single server has no peers that need its name.
  writeFileSync(join(folder, 'refuted.py'), proved(noService).replace('replicas=1', 'replicas=3'));
  const refuted = run(inside('python'), ['refuted.py'], folder);
  expect(refuted.status).toBe(1);
  expect(refuted.stderr).toContain('network/governing-service');
});

test('the wheel installs the command line', () => {
  expect(succeed(inside('cdk8s-stateful'), ['prove', 'dist', '--scenario', 'bootstrap'], folder)).toMatch(/^Exit 0: /m);
});
