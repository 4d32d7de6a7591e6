/** Finds out whether the pods of a changed set still find nodes, and whether these reach the volumes. */
import { hasOrdinal, type Run } from './run';
import { nodesWithRoom } from '../../environment/placement';
import { classOf } from '../../environment/placement/refused-claim';
import { namesAsked } from '../../environment/placement/topology';
import { HOSTNAME, ZONE, ZONE_KEYS } from '../../environment/profile';
import { unique } from '../../manifest/grouped';
import { SCENARIOS } from '../../prove/question/scenarios';
import { renderCell } from '../../prove/verdict/decision';
import type { Explorations } from '../../prove/verdict/explorations';
import { exploreScenario } from '../../prove/verdict/explored';
import { scenarioCells } from '../../prove/verdict/scenario-cells';
import { SetExplorer } from '../../prove/verdict/set-explorer';
import { type Subject, subjectWith } from '../../subject';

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
  { before, after }: { readonly before?: Subject; readonly after: Subject },
  { created }: Run,
  explorations: Explorations,
): NoNode | undefined {
  if (created.length === 0) return undefined;
  const restarted = created.filter((ordinal) => before !== undefined && hasOrdinal(before, ordinal));
  const moved = restarted.length > 0 ? outOfReach(before!, after) : undefined;
  if (moved !== undefined) return { ...moved, unplaced: restarted, ...(restarted.length > 1 && { mayBeLater: true }) };
  const room = after.hasKnownNodes ? roomFor(after, explorations) : undefined;
  if (room === undefined) return undefined;
  // Added pods come before the rollout, and an old pod is taken to need as much room as a new one.
  const added = created.filter((ordinal) => !restarted.includes(ordinal));
  const beyond = (ordinals: readonly number[], others: number): number[] => ordinals.slice(Math.max(0, room - others));
  const unplaced = [
    ...beyond(added, after.replicas - added.length),
    ...(added.length > 0 && room > 0 ? [] : beyond(restarted, after.replicas - restarted.length)),
  ];
  // The reason names the last pod of the set that it is asked about.
  const reason = refusedByScheduler({ ...subjectWith(after, room + 1), start: unplaced[0] - room }, explorations);
  return { ...reason!, unplaced };
}

/** The number of pods that find a node. Undefined if all do. */
function roomFor(set: Subject, explorations: Explorations): number | undefined {
  const fits = (replicas: number): boolean =>
    refusedByScheduler(subjectWith(set, replicas), explorations) === undefined;
  if (!fits(1)) return 0;
  if (fits(set.replicas)) return undefined;
  let most = 1;
  let tooMany = set.replicas;
  while (tooMany - most > 1) {
    const middle = Math.floor((most + tooMany) / 2);
    if (fits(middle)) most = middle;
    else tooMany = middle;
  }
  return most;
}

const PLACING = SCENARIOS.find(({ name }) => name === 'placement')!;

/** Search budget, as for the change itself. */
const MAX_STATES = 250_000;

function refusedByScheduler(set: Subject, explorations: Explorations): Reason | undefined {
  const guarantees = ['placement/schedulable'];
  const query = { scenarios: [], guarantees, faults: 0, maxStates: MAX_STATES, reduces: true };
  const explorer = new SetExplorer(query, set, explorations);
  for (const decision of scenarioCells(PLACING, exploreScenario(set, PLACING, explorer), set, explorer)) {
    const { verdict, diagnostic } = renderCell(set, decision, query);
    if (verdict !== 'REFUTED' || diagnostic === undefined) continue;
    return { why: diagnostic.reason ?? diagnostic.message, instead: diagnostic.advice ?? '' };
  }
  return undefined;
}

/** Existing volumes stay in their zone, or on their node, and the pods may not run there any more. */
function outOfReach(before: Subject, after: Subject): Reason | undefined {
  const classes = (before.manifest.object.spec.volumeClaimTemplates ?? []).map((template) => classOf(before, template));
  // Most classes that are not described are classes of a cloud, whose disks have a zone.
  const topologyKeys = classes.flatMap((storageClass) => storageClass?.topologyKeys ?? [ZONE]);
  const label = [HOSTNAME, ZONE].find((key) => topologyKeys.includes(key));
  if (label === undefined) return undefined;

  // The names of assumed nodes mean something only if the manifest has them.
  const keys = label === ZONE ? ZONE_KEYS : [HOSTNAME];
  const asksForNames = ({ manifest }: Subject) => namesAsked(manifest.object.spec.template.spec, keys).length > 0;
  if (!after.hasKnownNodes && !(asksForNames(before) && asksForNames(after))) return undefined;

  const domainsOf = (set: Subject) => unique(nodesWithRoom(set).flatMap(({ labels }) => labels[label] ?? []));
  const remaining = domainsOf(after);
  const lost = domainsOf(before).filter((name) => !remaining.includes(name));
  if (lost.length === 0 || remaining.length === 0) return undefined;
  const where = `${label === ZONE ? 'zone' : 'node'} ${lost.join(' or ')}`;
  const unless = classes.includes(undefined) ? ' (unless its storage class reaches all zones)' : '';
  return {
    why: `a volume stays in ${where}, and its pod may not run there any more${unless}`,
    instead: `keep ${where}, or copy the volumes first, for example by snapshots`,
  };
}
