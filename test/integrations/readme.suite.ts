/** Goal: the README's mistake fails the documented jobs, in a fresh clone of the README's project. */
import { rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pathToFileURL } from 'url';
import { load } from 'js-yaml';
import { type JobResult, runAction, runGitlabJob, type Workspace } from './runners';
import { snippet } from '../docs/manual';
import { emptyFolder } from '../package/packed';
import { freshClone, INSTALL_COMMANDS, newProject, typeIn } from '../package/readme-project';

const PROGRAM = snippet('README', 'import ');
/** Stands for the user's copy, too. */
const clone = freshClone();

/** The workflow runs on a checkout of the merge. A `fetch-depth` of 0 is the whole history. */
function onGithub(origin: string, branch: string): Promise<JobResult> {
  const { jobs } = load(snippet('how-to/review-a-change', '.github/workflows/stateful.yml')) as any;
  const [checkout, action] = jobs.check.steps;
  const depth = checkout.with['fetch-depth'];
  const workspace = checkOut(origin, `${depth === 0 ? '' : `--depth ${depth}`} --branch merge-${branch}`);
  const [base, head] = typeIn(origin, `git rev-parse main ${branch}`).split('\n');
  const request = { base: { ref: 'main', sha: base }, head: { sha: head } };
  const variables = { GITHUB_ACTION_PATH: clone, GITHUB_EVENT_NAME: 'pull_request' };
  return runAction(workspace, { ...action.with, comment: 'false' }, request, variables);
}

function onGitlab(origin: string, branch: string): Promise<JobResult> {
  const { include, 'stateful-sets': job } = load(snippet('how-to/review-a-change', '.gitlab-ci.yml')) as any;
  expect(include.file).toBe('/integrations/gitlab.yml');
  return runGitlabJob(checkOut(origin, `--branch ${branch}`), {
    ...job.variables,
    CI_JOB_TOKEN: 'token',
    CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
    CI_PROJECT_NAMESPACE: 'shop',
    CI_SERVER_FQDN: 'gitlab.invalid',
    GIT_ALLOW_PROTOCOL: 'file',
    GIT_CONFIG_COUNT: '1',
    GIT_CONFIG_KEY_0: `url.${pathToFileURL(clone).href}.insteadOf`,
    GIT_CONFIG_VALUE_0: 'https://gitlab-ci-token:token@gitlab.invalid/shop/cdk8s-stateful.git',
  });
}

function checkOut(origin: string, options: string): Workspace {
  const repository = emptyFolder();
  typeIn(repository, `git clone --quiet ${options} ${pathToFileURL(origin).href} .`);
  return { folder: emptyFolder(), repository };
}

describe.each(Object.entries(INSTALL_COMMANDS))('with %s', (_, install) => {
  const origin = emptyFolder();

  beforeAll(() => {
    const project = newProject(clone, install);
    writeFileSync(join(project, 'main.ts'), PROGRAM);
    typeIn(project, snippet('README', 'printf'));
    typeIn(project, snippet('README', 'git init'));
    for (const [branch, before, after] of [
      ['one-zone', 'topologySpreadConstraints: [{ topology: Topology.ZONE, minDomains: 3 }],', ''],
      ['release', 'shop:42', 'shop:43'],
    ]) {
      typeIn(project, `git switch -c ${branch} main`);
      writeFileSync(join(project, 'main.ts'), PROGRAM.replace(before, after));
      typeIn(project, `git commit -am Change && git switch -c merge-${branch} main && git merge --no-ff ${branch}`);
    }
    typeIn(origin, `git clone --bare ${project} .`);
    // The jobs get only what was committed.
    rmSync(project, { recursive: true });
  });

  test.each([
    ['GitHub', onGithub],
    ['GitLab', onGitlab],
  ])('the lost spread fails the job of %s', async (_name, runJob) => {
    const { status, log } = await runJob(origin, 'one-zone');
    expect(log).toMatch(/^BREAKS +db +topologySpreadConstraints/m);
    expect(status).toBe(1);
  });

  test('a new image of the application passes', async () => {
    const { status, log } = await onGithub(origin, 'release');
    expect(log).toMatch(/Exit 0: 1 workload restarts/);
    expect(status).toBe(0);
  });
});
