/** The way in which a tool applies an object that both versions have. */
import type { Situation } from './conditions';
import { CANDIDATES } from './fate';
import { ACTOR } from './names';
import { controllerOf, decide, type Decision } from './table';
import type { Applier } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';
import type { Applied } from '../apply/applied';

/** A mark or setting with the tool that reads it. */
export interface Mark {
  readonly actor: string;
  /** As it is written, such as `annotation sync-options: Force=true`. */
  readonly reason: string;
}

export interface ForcedRecreation extends Mark {
  readonly advice: Sentence;
}

type Deciding = Decision<'synced' | 'refused'>;

/** Flux and kubectl force an update only if the answer is Invalid, and not, for instance, if a quota forbids it. */
const isInvalid = ({ outcome, changesImmutable, errors }: Applied): boolean =>
  outcome === 'refused' && (changesImmutable === true || errors.some(({ reason }) => reason.startsWith('FieldValue')));

/** One decision for the known tool, or one for each candidate. */
function decisionsOn(applied: Applied, situation: Situation): Deciding[] {
  const tools = situation.applier === undefined ? CANDIDATES : [controllerOf(situation.applier)];
  return tools.flatMap((tool): Deciding | [] => {
    const decision = decide('synced', tool, situation);
    const isSent = decision === undefined || decision.effect === 'replaces';
    const refusal = isSent && isInvalid(applied) ? decide('refused', tool, situation) : undefined;
    return refusal?.effect === 'recreates' ? refusal : (decision ?? []);
  });
}

const situationOf = ({ before, after }: Applied, applier: Applier | undefined): Situation => ({
  live: before?.raw,
  wanted: after?.raw,
  applier,
});

export function markFor(effect: Deciding['effect'], applied: Applied, applier: Applier | undefined): Mark | undefined {
  const found = decisionsOn(applied, situationOf(applied, applier)).filter((decision) => decision.effect === effect);
  return found[0] && { actor: found.map(({ tool }) => ACTOR[tool]).join(' or '), reason: found[0].reason };
}

/** Present if the options of the object make the tool fail before it sends a request. */
export function failureOf(applied: Applied, applier: Applier | undefined): Decision<'synced'> | undefined {
  const decision = applier && decide('synced', controllerOf(applier), situationOf(applied, applier));
  return decision?.effect === 'fails' ? decision : undefined;
}

export function forcedRecreationOf(applied: Applied, applier: Applier | undefined): ForcedRecreation | undefined {
  const mark = markFor('recreates', applied, applier);
  if (mark === undefined) return undefined;
  const { live, wanted } = situationOf(applied, applier);
  const decision = decisionsOn(applied, { live, wanted, applier }).find(({ effect }) => effect === 'recreates')!;
  const { find } = decision.when[0];
  const found = find({ live, wanted, applier });
  const places: string[] = [];
  if (find({ wanted }) !== undefined) places.push('the manifest');
  if (find({ live }) !== undefined) places.push('the object in the cluster');
  if (find({ applier }) !== undefined) places.push('the Kustomization');
  return { ...mark, advice: `remove ${found} from ${places.join(' and from ')}` };
}
