/** `npm run check -- [NAME...]` runs the static checks, by default all. One that fails does not stop the others. */
import { spawnSync } from 'child_process';
import { repositoryFiles, testMatch } from './files';
import { provide } from './install';
import { Failure, run, runMain } from './shell';
import { installTools, toolProgram } from './tools';

/** ShellCheck is that of the machine, or else that of conda-forge. */
function withShellcheck(): Record<string, string> {
  const isOnPath = spawnSync('shellcheck', ['--version']).error === undefined;
  return isOnPath ? {} : { PATH: provide(['shellcheck'], false) };
}

const CHECKS: Readonly<Record<string, () => void>> = {
  format: () => run(toolProgram('check', 'oxfmt'), ['--check']),
  lint: () =>
    run(toolProgram('check', 'oxlint'), ['--type-aware', '--report-unused-disable-directives-severity=error'], {
      OXLINT_TSGOLINT_PATH: toolProgram('check', 'tsgolint'),
    }),
  types() {
    for (const project of ['test', 'web/page', 'web/playground']) {
      run(process.execPath, ['node_modules/typescript-native/bin/tsc', '--noEmit', '-p', project]);
    }
  },
  shell() {
    // The scripts in src are parts. The files scripts.check.ts in test check them as users get them.
    const scripts = repositoryFiles().filter((path) => path.endsWith('.sh') && !path.startsWith('src/'));
    run('shellcheck', ['.ci/run', ...scripts], withShellcheck());
  },
  patterns: () => run('ts-node', ['-T', '-P', 'test/tsconfig.json', 'projenrc/backtracking/index.ts']),
  sources: () =>
    run(
      process.execPath,
      ['projenrc/test.js', ...testMatch(['**/*.check.ts']), '--testTimeout=600000'],
      withShellcheck(),
    ),
};

function passes(name: string): boolean {
  try {
    CHECKS[name]();
    return true;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    return false;
  }
}

runMain((given) => {
  const all = Object.keys(CHECKS);
  if (given.some((name) => !all.includes(name)))
    throw new Failure(`Name some of these, or none for all: ${all.join(', ')}.`);
  // The compiler and the linter read the types of these packages.
  installTools('browser');
  installTools('check');
  const names = given.length > 0 ? given : all;
  const failed = names.filter((name) => !passes(name));
  for (const name of names) console.log(`${failed.includes(name) ? 'FAILED' : 'passed'}  ${name}`);
  if (failed.includes('format')) console.log('To format the files: npm run format');
  if (failed.length > 0) process.exitCode = 1;
});
