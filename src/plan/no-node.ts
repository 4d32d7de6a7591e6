/** Finds out whether the pods of a changed set still find nodes, and whether these reach the volumes. */
import { hasOrdinal, type Run } from './run';
import { nodesWithRoom } from '../environment/placement';
import { classOf } from '../environment/placement/refused-claim';
import { namesAsked } from '../environment/placement/topology';
import { HOSTNAME, OLD_ZONE, ZONE } from '../environment/profile';
import { asJson } from '../manifest/objects';
import { SCENARIOS } from '../prove/question/scenarios';
import { renderCell } from '../prove/verdict/decision';
import type { Explorations } from '../prove/verdict/explorations';
import { exploreScenario, scenarioCells } from '../prove/verdict/scenario-cells';
import { SetExplorer } from '../prove/verdict/set-explorer';
import { type Subject, subjectWith } from '../subject';

/** Why a pod stays Pending. */
interface Reason {
  readonly why: string;
  readonly instead: string;
}

export interface NoNode extends Reason {
  /** The ordinals whose new pods stay Pending, in the order in which they would be created. */
  readonly unplaced: readonly number[];
  /** The manifests do not show where each volume is, so the rollout can get further than the first of them. */
  readonly mayBeLater?: true;
}

/**
 * Undefined if all pods find a node, or if none is created.
 *
 * @param run the run in which every pod finds one
 */
export function noNodeFor(
  { old, new: wanted }: { readonly old?: Subject; readonly new: Subject },
  { created }: Run,
  explorations: Explorations,
): NoNode | undefined {
  if (created.length === 0) return undefined;
  const restarted = created.filter((ordinal) => old !== undefined && hasOrdinal(old, ordinal));
  const moved = restarted.length > 0 ? outOfReach(old!, wanted) : undefined;
  if (moved !== undefined) return { ...moved, unplaced: restarted, ...(restarted.length > 1 && { mayBeLater: true }) };
  const room = wanted.hasKnownNodes ? roomFor(wanted, explorations) : undefined;
  if (room === undefined) return undefined;
  // Added pods come before the rollout, and an old pod is taken to need as much room as a new one.
  const added = created.filter((ordinal) => !restarted.includes(ordinal));
  const beyond = (ordinals: readonly number[], others: number): number[] => ordinals.slice(Math.max(0, room - others));
  const unplaced = [
    ...beyond(added, wanted.replicas - added.length),
    ...(added.length > 0 && room > 0 ? [] : beyond(restarted, wanted.replicas - restarted.length)),
  ];
  // The reason names the last pod of the set that it is asked about.
  const reason = refusedByScheduler({ ...subjectWith(wanted, room + 1), start: unplaced[0] - room }, explorations);
  return { ...reason!, unplaced };
}

/** The number of pods that find a node. Undefined if all do. */
function roomFor(set: Subject, explorations: Explorations): number | undefined {
  const fits = (replicas: number): boolean =>
    refusedByScheduler(subjectWith(set, replicas), explorations) === undefined;
  if (!fits(1)) return 0;
  if (fits(set.replicas)) return undefined;
  let [most, tooMany] = [1, set.replicas];
  while (tooMany - most > 1) {
    const middle = Math.floor((most + tooMany) / 2);
    if (fits(middle)) most = middle;
    else tooMany = middle;
  }
  return most;
}

const PLACING = SCENARIOS.find(({ name }) => name === 'placement')!;

/** Search budget, as for the change itself. */
const MOST_STATES = 250_000;

function refusedByScheduler(set: Subject, explorations: Explorations): Reason | undefined {
  const guarantees = ['placement/schedulable'];
  const query = { scenarios: [], guarantees, faults: 0, maxStates: MOST_STATES, reduces: true };
  const explorer = new SetExplorer(query, set, explorations);
  return scenarioCells(PLACING, exploreScenario(set, PLACING, explorer), set, explorer)
    .map((decision) => renderCell(set, decision, query))
    .flatMap(({ verdict, diagnostic }) =>
      verdict === 'REFUTED' && diagnostic !== undefined
        ? [{ why: diagnostic.reason ?? diagnostic.message, instead: diagnostic.advice ?? '' }]
        : [],
    )[0];
}

/** Existing volumes stay in their zone, or on their node, and the pods may not run there any more. */
function outOfReach(old: Subject, wanted: Subject): Reason | undefined {
  const templates = (old.manifest.object.spec.volumeClaimTemplates ?? []).map(asJson);
  const classes = templates.map((template) => classOf(old, template));
  // Most classes that are not described are those of a cloud, whose disks have a zone.
  const labels = classes.flatMap((class_) => class_?.topologyKeys ?? [ZONE]);
  const label = labels.includes(HOSTNAME) ? HOSTNAME : labels.includes(ZONE) ? ZONE : undefined;
  if (label === undefined) return undefined;
  const asksFor = ({ manifest }: Subject): readonly string[] =>
    namesAsked(manifest.object.spec.template.spec, label === ZONE ? [ZONE, OLD_ZONE] : [HOSTNAME]);
  // The names of assumed nodes mean something only if the manifest has them.
  if (!wanted.hasKnownNodes && [old, wanted].some((set) => asksFor(set).length === 0)) return undefined;
  const [before, after] = [old, wanted].map(
    (set) => new Set(nodesWithRoom(set).flatMap(({ labels: known }) => known[label] ?? [])),
  );
  const lost = [...before].filter((name) => !after.has(name));
  if (lost.length === 0 || after.size === 0) return undefined;
  const where = `${label === ZONE ? 'zone' : 'node'} ${lost.join(' or ')}`;
  return {
    why: `a volume stays in ${where}, and its pod may not run there any more${classes.includes(undefined) ? ' (unless its storage class reaches all zones)' : ''}`,
    instead: `keep ${where}, or copy the volumes first, for example by snapshots`,
  };
}
