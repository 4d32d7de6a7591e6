/** Goal: the page shows the real output, and its workflow fails for a broken promise. promises.suite.ts types its permissions. */
import { spawnSync } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';
import { snippet, snippets } from './manual';
import { CORE } from '../../src/cli/core';
import { LIVE_KINDS } from '../../src/diagnose/live/kinds';
import { runCli, temporaryFolder } from '../cli/fake';
import { listOf } from '../diagnose/live';
import { promisedObjects } from '../diagnose/promised';

const PAGE = join(__dirname, '../../docs/how-to/check-promises.md');
const folder = temporaryFolder();

test('the output', () => {
  const [{ name, text: command, output = '' }] = snippets('how-to/check-promises', 'console');
  const { out } = runCli(['diagnose'], CORE, { stdin: () => Buffer.from(listOf(promisedObjects(name))) });
  if (process.env.REWRITE)
    writeFileSync(
      PAGE,
      readFileSync(PAGE, 'utf8').replace(`${command}\n${output}`, () => `${command}\n${out}`),
    );
  else expect(output).toBe(out);
});

test.each([0, 1])(
  'the workflow gives diagnose the objects and the errors of kubectl, and ends with its exit code %d',
  (code) => {
    const { run } = parse(snippet('how-to/check-promises', 'workflow')).jobs.promises.steps.at(-1);
    const programs = `
      kubectl() { read -r account < "$KUBECONFIG" || true; echo "$account $*"; echo Forbidden >&2; return 1; }
      npx() { while read -r line; do echo "$line"; done; echo "$*"; return ${code}; }`;
    const env = { PATH: process.env.PATH, ACCOUNT: 'config', RUNNER_TEMP: folder() };
    expect(spawnSync('sh', ['-ec', `${programs}\n${run}`], { env, encoding: 'utf8' })).toMatchObject({
      status: code,
      stdout: `config get ${LIVE_KINDS.join(',')} -o yaml -n shop\nForbidden\n--no cdk8s-stateful diagnose\n`,
    });
  },
);
