import { execFileSync } from 'child_process';
import { cpSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { load } from 'js-yaml';
import { GITLAB_JOB, type JobResult, runGitlabJob } from './runners';
import { ROOT, scratchRepository } from './scratch';
import { snippet } from '../docs/manual';
import { SET, changed } from '../plan/manifests';

const { folder, repository, program, git, mergeAfterOthers, remove } = scratchRepository();
afterAll(remove);

/** The repository from which the job takes its steps. */
const tool = join(folder, 'tool');
cpSync(join(ROOT, 'integrations'), join(tool, 'integrations'), { recursive: true });
execFileSync(
  'sh',
  ['-c', 'git init -qb main && git add . && git -c user.name=Test -c user.email=test@example.com commit -qm Steps'],
  { cwd: tool },
);

const runJob = (variables: Record<string, string>): Promise<JobResult> =>
  runGitlabJob(
    { folder, repository },
    { STATEFUL_COMMAND: `node ${program}`, STATEFUL_REPOSITORY: tool, ...variables },
  );
const report = (file: string): string => readFileSync(join(repository, file), 'utf8');

test('a merge request gets its reports even if the job fails', async () => {
  const { codequality, junit } = GITLAB_JOB.artifacts.reports;
  git('switch', '-qc', 'update');
  writeFileSync(join(repository, 'apps/db.yaml'), changed(SET, '10Gi', '20Gi'));
  expect((await runJob({ CI_MERGE_REQUEST_DIFF_BASE_SHA: git('rev-parse', 'main') })).status).toBe(1);
  expect(report(junit[0])).toContain('<failure message="REJECTED: ');
  expect(report(junit[1])).toContain('<testsuite name="db"');
  expect(JSON.parse(report(codequality))[0]).toMatchObject({
    check_name: 'plan/rejected',
    location: { path: 'apps/db.yaml' },
  });
});

// https://gitlab.com/gitlab-org/gitlab/-/work_items/637722
test('a pipeline for merged results does not fail for the changes of others', async () => {
  const { stale, target } = mergeAfterOthers();
  expect((await runJob({ CI_MERGE_REQUEST_DIFF_BASE_SHA: stale })).status).toBe(1);
  expect(
    (await runJob({ CI_MERGE_REQUEST_DIFF_BASE_SHA: stale, CI_MERGE_REQUEST_TARGET_BRANCH_SHA: target })).status,
  ).toBe(0);
});

// https://gitlab.com/gitlab-org/gitlab/-/issues/442031
test('another pipeline asks for the present target', async () => {
  const { stale } = mergeAfterOthers();
  git('remote', 'add', 'origin', repository);
  expect(
    (await runJob({ CI_MERGE_REQUEST_DIFF_BASE_SHA: stale, CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main' })).status,
  ).toBe(0);
});

test('something that is not judged fails the job, unless the job only reports', async () => {
  const variables = { STATEFUL_COMMAND: 'node -e process.exit(3)' };
  expect(await runJob(variables)).toMatchObject({
    status: 3,
    log: expect.stringContaining('Notice: prove could not judge everything'),
  });
  expect((await runJob({ ...variables, STATEFUL_REPORT_ONLY: 'true' })).status).toBe(0);
});

test('the job of the guide lets plan fetch, and judges only the change', async () => {
  const {
    'stateful-sets': { variables },
  } = load(snippet('how-to/review-a-change', '.gitlab-ci.yml')) as any;
  const { log } = await runJob({
    ...variables,
    STATEFUL_REPOSITORY: tool,
    STATEFUL_COMMAND: 'echo',
    CI_MERGE_REQUEST_TARGET_BRANCH_SHA: 'main',
  });
  expect(log).toMatch(/^plan main \. --fetch --output /m);
  expect(log).not.toMatch(/^prove /m);
});
