/** Finds later effects of a change: replays the same events with both versions of a set, and returns what differs. */
import type { PlanOptions, SetPlan } from '.';
import type { PlanUnit, UnitVersion } from './units/unit';
import { replay, REPLAYS, RequestError, SCENARIOS } from '../prove';
import type { Snapshot, Timeline } from '../prove/timeline';

/** The same events before and after the change. */
export interface Behaviour {
  /** Completes "when ...". */
  readonly title: string;
  readonly old: Timeline;
  readonly new: Timeline;
  /** The number of steps that are the same in both, from the start. */
  readonly same: number;
}

/** Common events, the most common first. */
const TRIED = ['roll-image', 'scale-down', 'scale-up', 'pod-deleted', 'bad-roll-then-fix', 'delete-set'];

/** More runs would not be read. */
const MAX_BEHAVIOURS = 2;

export function behavioursOf(units: readonly PlanUnit[], options: PlanOptions, set: SetPlan): Behaviour[] {
  const unit = units.find(({ name }) => name === set.unit);
  if (unit === undefined) return [];
  const behaviours: Behaviour[] = [];
  for (const scenario of TRIED) {
    const before = replayVersion(unit.before, set, scenario, options);
    const after = replayVersion(unit.after, set, scenario, options);
    if (before === undefined || after === undefined) continue;
    const same = sameSteps(before, after);
    if (same >= Math.max(before.steps.length, after.steps.length)) continue;
    const { title } = [...SCENARIOS, ...REPLAYS].find(({ name }) => name === scenario)!;
    behaviours.push({ title, old: before, new: after, same });
    if (behaviours.length === MAX_BEHAVIOURS) break;
  }
  return behaviours;
}

/** Undefined if this side does not have the set, or if the scenario does not apply to it. */
function replayVersion(
  { manifests, diagnostics }: UnitVersion,
  { name, namespace }: SetPlan,
  scenario: string,
  { accept: _, ...cluster }: PlanOptions,
): Timeline | undefined {
  const statefulSets = manifests.statefulSets.filter(
    (object) => object.name === name && object.namespace === namespace,
  );
  if (statefulSets.length === 0) return undefined;
  try {
    const input = { manifests: { ...manifests, statefulSets }, diagnostics, objects: statefulSets.length, files: 1 };
    return replay(input, { ...cluster, set: name, scenario });
  } catch (error) {
    if (error instanceof RequestError) return undefined;
    throw error;
  }
}

const stepKeys = ({ steps }: Timeline): string[] =>
  steps.map(({ actor, action, after }) => JSON.stringify([actor, masked(action, after), visibleState(after)]));

function sameSteps(before: Timeline, after: Timeline): number {
  const newKeys = stepKeys(after);
  const firstDifference = stepKeys(before).findIndex((key, index) => key !== newKeys[index]);
  return firstDifference < 0 ? before.steps.length : firstDifference;
}

/** Masks revision names and images: they always differ and are not a change of behaviour. */
const masked = (action: string, { revisions }: Snapshot): string =>
  revisions.reduce(
    (words, { name, image, revision }) =>
      words.replaceAll(name, `revision ${revision}`).replaceAll(image, `image ${revision}`),
    action,
  );

/** The columns that people see in a table. */
const visibleState = ({ pods, claims }: Snapshot): unknown => [
  pods.map(({ name, ready, status }) => [name, ready, status]),
  claims.map(({ name, status }) => [name, status]),
];
