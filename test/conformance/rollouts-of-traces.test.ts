import { join } from 'node:path';
import { storyOf } from './trace-story';
import { explain } from '../../conformance/rollout-explain';
import { historyOf } from '../../conformance/rollout-history';
import { pendingWritesAt } from '../../conformance/rollout-quiet';
import { readTraces } from '../../conformance/trace-format';

/**
 * Goal: the comparison of rollouts covers cases that no recorded story has: adoption and release, recreated sets, orphans, a changed first ordinal, history
 * limits, claims that lose their owner.
 * Method: convert the hand-written traces of 1.35 into stories (trace-story.ts). Skipped are traces with manual caches, which lag longer than those of a story may,
 * and traces in which others write revisions or owner references of claims, which only the controller does in a real cluster.
 */
const UNLIKE_STORIES = ['collide', 'orphanrevs', 'deleterev', 'rewriterevs', 'pvcref'];
/** The API server refuses a write without a warning of the controller, so a story does not show it. */
const SILENT = ['err_status', 'err_delete_notfound_update', 'err_create_pod_exists'];

const TRACES = readTraces(join(__dirname, '..', '..', 'conformance', 'traces', 'canonical-1.35.jsonl.gz')).filter(
  ({ cache, steps }) => cache !== 'manual' && !steps.some(({ a }) => UNLIKE_STORIES.includes(a)),
);

test('every write of these stories is explained', () => {
  const histories = TRACES.map((trace) => historyOf(storyOf(trace), 'web'));
  const explanations = histories.map((history) => ({ name: history.story.name, ...explain(history) }));
  const writes = histories.flatMap(({ moments }) => moments.flatMap(({ write }) => write ?? []));
  const kinds = new Set(writes.map(({ v, k }) => `${v} ${k}`));
  expect(explanations.filter(({ unexplained }) => unexplained.length > 0).map(({ name }) => name)).toEqual(SILENT);
  expect([...kinds].sort()).toEqual([
    'create cr',
    'create pod',
    'create pvc',
    'delete cr',
    'delete pod',
    'patch cr',
    'patch pod',
    'update cr',
    'update pod',
    'update pvc',
    'update status',
  ]);
  expect([TRACES.length, writes.length]).toEqual([106, 1815]);
});

test('a foreign pod that is deleted wakes nobody: its name stays free until the back-off ends', () => {
  const file = join(__dirname, 'testdata', 'recordings', '1.35.4.jsonl.gz');
  const trace = readTraces(file).find(({ name }) => name === 'foreign-pod')!;
  const story = storyOf(trace);
  const foreign = story.rows.filter(({ kind, name }) => kind === 'Pod' && name === 'web-1').at(-1)!;
  const deleted = { ...foreign, type: 'DELETED' as const, t: story.rows.at(-1)!.t + 1, rv: story.rows.length + 1 };
  const told = (rows: typeof story.rows) => pendingWritesAt(historyOf({ ...story, rows }, 'web'), rows.length);
  expect(told(story.rows)).toBeUndefined();
  expect(told([...story.rows, deleted])).toBeUndefined();
  const own = story.rows.filter(({ kind, name }) => kind === 'Pod' && name === 'web-0').at(-1)!;
  expect(told([...story.rows, { ...deleted, name: 'web-0', obj: own.obj }])?.ours).toContain('create pod web-0');
});
