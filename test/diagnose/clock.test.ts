/** Goal: a set is called moving only if its input shows a sign of life, at the time at which that input was taken. */
import { NEW, NOW, claim, cluster, diagnosisOf, node, pod, waiting } from './live';
import type { Clock } from '../../src/diagnose/live/clock';
import { secondsIn } from '../../src/diagnose/live/time';
import type { JsonObject } from '../../src/manifest/json';

const starting = (nodes: readonly JsonObject[]): JsonObject[] =>
  cluster([pod(0), pod(1), waiting(2, 'ContainerCreating', '', { started: NOW })], {
    claims: [0, 1, 2].map(claim),
    nodes,
  });
const after = (seconds: number, isPiped: boolean): Clock => ({ now: secondsIn(NOW) + seconds, isPiped });

test.each([
  ['a pipe, at once', [], after(5, true), 'MOVES waits for db-2 to start'],
  ['a pipe, an hour later', [], after(3600, true), 'UNDECIDED waits for db-2, which has not started for 60 minutes'],
  ['a new file', [], after(5, false), 'MOVES waits for db-2 to start'],
  ['an old file', [], after(3600, false), 'UNDECIDED waits for db-2 to start'],
  ['an old file that a heartbeat dates', [node(2)], after(3600, false), 'MOVES waits for db-2 to start'],
  ['a recording in a pipe', [node(2)], after(3600, true), 'MOVES waits for db-2 to start'],
  ['a clock that is behind', [], after(-3600, true), 'MOVES waits for db-2 to start'],
])('%s', (_, nodes, clock, expected) => {
  const [{ state, what }] = diagnosisOf(starting(nodes), { clock }).sets;
  expect(`${state} ${what}`).toBe(expected);
});

test('a controller that has not seen the newest spec', () => {
  const [set, ...others]: any[] = cluster(
    [0, 1, 2].map((i) => pod(i)),
    { claims: [], nodes: [node(0)], revision: NEW },
  );
  const [{ state, what }] = diagnosisOf([{ ...set, metadata: { ...set.metadata, generation: 3 } }, ...others]).sets;
  expect(`${state} ${what}`).toBe('STUCK waits for its controller, which has not seen the newest spec');
});
