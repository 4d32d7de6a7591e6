/** Runs the steps of the release workflow in bash. */
import { execFileSync } from 'child_process';
import { readFileSync } from 'fs';
import { join } from 'path';
import { load } from 'js-yaml';
import { temporaryFolder } from './cli/fake';

/** Runs the checks of .github/workflows/release.yml on the current version. */
const ROOT = join(__dirname, '..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { version } = JSON.parse(read('package.json'));
const { jobs } = load(read('.github/workflows/release.yml')) as {
  jobs: { publish: { steps: { name?: string; run?: string }[] } };
};
const folder = temporaryFolder();

test.each(jobs.publish.steps.filter(({ name }) => name !== undefined))(
  'the release workflow accepts only the tag of this version: $name',
  ({ run }) => {
    const script = `cp ${['package.json', 'CHANGELOG.md'].map((file) => `'${join(ROOT, file)}'`).join(' ')} . && ${run}`;
    const tagged = (tag: string) => () =>
      execFileSync('bash', ['-ec', script], {
        cwd: folder(),
        env: { ...process.env, GITHUB_REF_NAME: tag, RUNNER_TEMP: folder() },
        stdio: 'pipe',
      });
    expect(tagged(`v${version}`)).not.toThrow();
    expect(tagged('v0.0.1')).toThrow();
  },
);
