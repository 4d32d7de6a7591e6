// The steps of gitlab.yml: runs `plan` against the target of the merge request and `prove`, and writes their reports.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check, git, outcomeOf } from './job.mjs';

const { env } = process;

/**
 * A pipeline for merged results runs on a merge whose first parent is TARGET_BRANCH_SHA. DIFF_BASE_SHA is older, and
 * would show the changes of others (https://gitlab.com/gitlab-org/gitlab/-/work_items/637722). It is also stale after
 * the target was changed (https://gitlab.com/gitlab-org/gitlab/-/issues/442031), so other pipelines fetch the target,
 * and `plan` finds the common commit. The origin of a fork does not have the target.
 */
function baseCommit() {
  if (env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA) return env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA;
  const target =
    env.CI_MERGE_REQUEST_PROJECT_ID === env.CI_PROJECT_ID ? env.CI_MERGE_REQUEST_TARGET_BRANCH_NAME : undefined;
  const isFetched = target && git('fetch', '--quiet', '--no-tags', 'origin', `refs/heads/${target}`) !== undefined;
  return isFetched ? git('rev-parse', 'FETCH_HEAD') : env.CI_MERGE_REQUEST_DIFF_BASE_SHA || undefined;
}

const temporary = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const findingsFile = (name) => join(temporary, `${name}.json`);
const codes = check({
  base: baseCommit(),
  temporary,
  outputsOf: (name) => [`junit=${name}.xml`, `gitlab=${findingsFile(name)}`],
});
// A job has one code quality report.
const findings = Object.keys(codes)
  .map(findingsFile)
  .filter(existsSync)
  .flatMap((file) => JSON.parse(readFileSync(file, 'utf8')));
writeFileSync('code-quality.json', `${JSON.stringify(findings, undefined, 2)}\n`);
rmSync(temporary, { recursive: true });
const { exitCode, notices } = outcomeOf(codes);
for (const notice of notices) console.log(`Notice: ${notice}.`);
if (codes.plan === 1)
  console.log(
    'Unless acceptInCommits is false, a commit message can accept a consequence: Stateful-Accept: NAME/RULE=REASON',
  );
process.exitCode = exitCode;
