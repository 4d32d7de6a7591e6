/** Finds later effects of a change: replays the same events with both versions of a set, and returns what differs. */
import type { PlanOptions, PlanUnit, SetPlan } from '.';
import type { Read } from './served';
import { RequestError, replay, REPLAYS, SCENARIOS } from '../prove';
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
const MOST = 2;

export function behavioursOf(units: readonly PlanUnit[], options: PlanOptions, set: SetPlan): Behaviour[] {
  const unit = units.find(({ name }) => name === set.unit);
  if (unit === undefined) return [];
  const found: Behaviour[] = [];
  for (const scenario of TRIED) {
    const [old, written] = [unit.old, unit.new].map((side) => replayed(side, set, scenario, options));
    if (old === undefined || written === undefined) continue;
    const same = sameSteps(old, written);
    const { title } = [...SCENARIOS, ...REPLAYS].find(({ name }) => name === scenario)!;
    if (same < Math.max(old.steps.length, written.steps.length)) found.push({ title, old, new: written, same });
    if (found.length === MOST) break;
  }
  return found;
}

/** Undefined if this side does not have the set, or if the scenario does not apply to it. */
function replayed(
  { manifests, diagnostics }: Read,
  { name, namespace }: SetPlan,
  scenario: string,
  { accept: _, ...cluster }: PlanOptions,
): Timeline | undefined {
  const statefulSets = manifests.statefulSets.filter((each) => each.name === name && each.namespace === namespace);
  if (statefulSets.length === 0) return undefined;
  try {
    const input = { manifests: { ...manifests, statefulSets }, diagnostics, objects: statefulSets.length, files: 1 };
    return replay(input, { ...cluster, set: name, scenario });
  } catch (error) {
    if (error instanceof RequestError) return undefined;
    throw error;
  }
}

function sameSteps(old: Timeline, written: Timeline): number {
  const [first, second] = [old, written].map(({ steps }) =>
    steps.map(({ actor, action, after }) => JSON.stringify([actor, masked(action, after), visibleState(after)])),
  );
  const differs = first.findIndex((step, at) => step !== second[at]);
  return differs < 0 ? first.length : differs;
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
