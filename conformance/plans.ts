/**
 * Compares plans (src/plan) with recordings of real clusters, of single changes (plan-changes.ts) or of whole sequences of
 * commands (plan-stories.ts). A change with several differences counts as one mismatch.
 *
 *   npm run -s conformance -- plans
 */
import { basename } from 'node:path';
import { compareChanges } from './plan-changes';
import { compareStory } from './plan-stories';
import { concluded, runComparison } from './recordings';

const RECORDED_HERE = 'conformance/rollouts';

function compareFiles(files: readonly string[]): number {
  const all = files.map((file) => (basename(file) === 'truth.jsonl' ? compareChanges(file) : compareStory(file)));
  const differences = all.flatMap((each) => each.differences);
  for (const { what, aspect, theirs, ours } of differences) {
    console.log(`${what} ${aspect}\n    cluster: ${theirs}\n    plan:    ${ours}`);
  }
  return concluded(
    all.reduce((total, { compared }) => total + compared, 0),
    new Set(differences.map(({ what }) => what)).size,
  );
}

if (require.main === module)
  runComparison(process.argv.length > 2 ? process.argv.slice(2) : [RECORDED_HERE], compareFiles);
