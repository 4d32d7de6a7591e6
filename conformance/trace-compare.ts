/** Compares one sync of the real controller with one of the model from the same state. README.md explains each aspect. */
import type { Step } from './trace-format';
import { plannedErrors } from './trace-injections';
import { placesOf } from './trace-places';
import type { FieldValue } from './trace-row';
import { STORED, fieldsOf, loadState, useWorld } from './trace-row';
import type { Situation } from './trace-situation';
import type { ClusterState } from './trace-state';
import { worksInBatches } from './trace-state';
import type { Watch } from './trace-wakes';
import { recordedWakes, wakesText } from './trace-wakes';
import { ourEvents, ourWrites, theirWrites } from './trace-writes';
import type { NameTables } from './trace-writes';
import * as f from '../src/cluster/fields';
import { now } from '../src/cluster/row';
import { lastSync, sync } from '../src/cluster/statefulset';
import { EVERY_WRITE, withErrors } from '../src/cluster/write';

export interface Difference {
  readonly aspect: 'recording' | 'panic' | 'writes' | 'events' | 'failure' | 'wake-ups' | 'state after';
  readonly theirs: string;
  readonly ours: string;
}

/**
 * Runs a sync of the model. Its result stays in the successor row of src/cluster/row.ts.
 *
 * @param recorderRules the API server is the recorder's and not a real one
 */
export function runSync(situation: Situation, recorderRules: boolean): NameTables {
  const { set, state, cached, templates, uids, profile } = situation;
  const placed = profile.honorsStartOrdinal ? set : { ...set, spec: { ...set.spec, start: 0 } };
  const isOwned = (pod: string) => uids.controllerOf(cached.pods.get(pod)?.own) === uids.of(set.uid);
  const places = placesOf(placed, [state, cached], profile.listsOwnPodsFirst ? isOwned : () => false);
  loadState(situation, places, useWorld(situation, places, recorderRules));
  withErrors(plannedErrors(situation.plans, places), () => sync(EVERY_WRITE));
  return { set, profile, places, templates, uids };
}

/** Compares the sync that `runSync` just ran with the recorded one. */
export function compareSync({ step, set }: Situation, names: NameTables): Difference[] {
  const inOrder = worksInBatches(set) ? sorted : sortedClaims;
  return [
    differs('panic', String(step.panic !== undefined), String(lastSync().panicked)),
    differs('writes', theirWrites(step.w ?? [], names).join('; '), ourWrites(names).join('; ')),
    differs('events', inOrder(step.ev ?? []).join(', '), inOrder(ourEvents(names)).join(', ')),
    differs('failure', String(step.retry ?? false), String(lastSync().failed && !lastSync().panicked)),
  ].filter((difference) => difference !== undefined);
}

/** Compares the wake-ups that the event handlers and the sync asked for. */
export function compareWakes(step: Step, watch: Watch, secondsUntilCheck: number): Difference[] {
  const { now: times, after } = watch.take();
  const ours = wakesText(times, secondsUntilCheck > 0 ? [...after, secondsUntilCheck] : after);
  return [differs('wake-ups', recordedWakes(step), ours)].filter((difference) => difference !== undefined);
}

const sorted = (events: readonly string[]): readonly string[] => [...events].sort();

/** Upstream creates the claims of one pod in random order, and the recorder sorts them. */
function sortedClaims(events: readonly string[]): readonly string[] {
  const isClaim = (event: string) => event.includes(' claim/');
  const result: string[] = [];
  for (let i = 0; i < events.length;) {
    let j = i + 1;
    while (isClaim(events[i]) && j < events.length && isClaim(events[j])) j++;
    result.push(...[...events.slice(i, j)].sort());
    i = j;
  }
  return result;
}

/** Compares the state after the sync that `runSync` just ran with the recorded one. */
export function compareEffects(situation: Situation, after: ClusterState, names: NameTables): Difference[] {
  const wrong = fieldsOf(situation, after, names.places, STORED).filter(
    ([field, value]) => isComparable(field) && now(field) !== value,
  );
  if (wrong.length === 0) return [];
  const render = (valueOf: (pair: FieldValue) => number) =>
    wrong.map((pair) => `${NAMES.get(kindOfField(pair[0]))} ${pair[0] % f.STRIDE} is ${valueOf(pair)}`).join(', ');
  return [{ aspect: 'state after', theirs: render(([, value]) => value), ours: render(([field]) => now(field)) }];
}

function differs(aspect: Difference['aspect'], theirs: string, ours: string): Difference | undefined {
  return theirs === ours ? undefined : { aspect, theirs, ours };
}

const kindOfField = (field: number) => field - (field % f.STRIDE);
const NAMES = new Map<number, string>([
  [f.phase(0), 'phase of pod'],
  [f.deleting(0), 'deletion of pod'],
  [f.revision(0), 'revision of pod'],
  [f.podOwner(0), 'owner of pod'],
  [f.podUnnamed(0), 'lost name of pod'],
  [f.podMissesClaim(0), 'missing claim of pod'],
  [f.claim(0), 'claim'],
  [f.claimDeleting(0), 'deletion of claim'],
  ...Array.from({ length: f.MAX_REFERENCES }, (_, j): [number, string] => [
    f.claimReference(0, j),
    `owner ${j} of claim`,
  ]),
  [f.revisionNumber(0), 'number of revision'],
  [f.revisionOwner(0), 'owner of revision'],
  [f.revisionBytes(0), 'bytes of revision'],
  [f.CURRENT_REVISION, 'status.currentRevision'],
  [f.CURRENT_REPLICAS, 'status.currentReplicas'],
  [f.STATUS_REPLICAS, 'status.replicas'],
  [f.STATUS_READY, 'status.readyReplicas'],
  [f.STATUS_AVAILABLE, 'status.availableReplicas'],
  [f.STATUS_UPDATED, 'status.updatedReplicas'],
  [f.STATUS_UPDATE_REVISION, 'status.updateRevision'],
  [f.OBSERVED_GENERATION, 'status.observedGeneration'],
  [f.COLLISIONS, 'status.collisionCount'],
]);
/** Not readiness, which the model removes when a pod is deleted, and not versions and UIDs, which the model numbers itself. */
const isComparable = (field: number) => NAMES.has(kindOfField(field));
