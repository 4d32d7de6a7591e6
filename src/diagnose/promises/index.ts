/**
 * Says of each stated guarantee and each guard of a running StatefulSet whether it holds now. The verdicts come from
 * `prove` and `plan`, with the live objects as their manifests and their cluster.
 */
import type { Step } from '../../advice/step';
import { broken, type Check, lacks, type Promiser } from './check';
import { orderGuardCheck, protectionCheck } from './guards';
import { type AdviceFor, lossCheck, placeCheck, upgradeCheck, withEvidence, withEvidenceOf } from './outages';
import { afterPatroniEdits } from './patroni-edits';
import { provedCheck, searchedCheck } from './searched';
import {
  isSearched,
  MOST_STATED_LINES,
  type Stated,
  statedBy,
  statedText,
  UNKNOWN_STATED,
} from '../../manifest/stated';
import type { Kinds } from '../../prove/verdict/kinds';
import { mistakesIn } from '../../prove/verdict/stated/mistakes';
import { declaredObjects, declaredSet } from '../live/declared';
import { isTerminating, uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { type PromiseCheck, repairSteps } from '../report';
import { ownKeysIn } from '../../manifest/own-keys';
import { isMarker } from '../../manifest/guards/recognize';
import { volumeLossCheck } from './volume-backups';
import { deployedAnswers, RECOVERY_POINT } from '../../prove/verdict/deployed-volumes';

type NamedCheck = Check & Pick<PromiseCheck, 'id' | 'promise'>;

const entry = (id: string, promise: string, check: Check | undefined): NamedCheck[] =>
  check === undefined ? [] : [{ id, promise, ...check }];

/** Most StatefulSets promise nothing, and need not be read a second time. */
const mayPromise = (live: LiveObjects, { object = {}, namespace }: Workload): boolean =>
  ownKeysIn(object).length > 0 || live.ofKind('ServiceAccount', namespace).some(isMarker);

/**
 * Several promises can have the same repair. It stands once, because a second run may replace a volume again. For the
 * same reason, only the first promise that moves pods gets its steps.
 *
 * @param repair the steps that the diagnosis of the StatefulSet has already
 */
export function promisesOf(
  live: LiveObjects,
  workload: Workload,
  kinds: Kinds,
  repair: readonly Step[] = [],
): PromiseCheck[] {
  const shown = new Set(repair.map(keyOf));
  let hasMoved = false;
  return checksOf(live, workload, kinds).map(({ id, promise, verdict, why, evidence, steps: all = [] }) => {
    const moves = all.some((step) => step.moves);
    const steps = moves && hasMoved ? [AGAIN] : all.filter((step) => !shown.has(keyOf(step)));
    hasMoved ||= moves;
    for (const step of steps) shown.add(keyOf(step));
    return { id, promise, verdict, why, ...(evidence && { evidence }), steps: repairSteps(steps) };
  });
}

const keyOf = (step: Step): string => JSON.stringify(step);
const AGAIN: Step = { words: 'after the steps above, run diagnose again' };

function checksOf(live: LiveObjects, workload: Workload, kinds: Kinds): NamedCheck[] {
  const { kind, object } = workload;
  if (kind === 'Deployment' && object !== undefined && !isTerminating(object)) return deploymentChecks(live, workload);
  if (kind !== 'StatefulSet' || object === undefined || isTerminating(object) || !mayPromise(live, workload)) return [];
  const lines = statedBy(object).stated.slice(0, MOST_STATED_LINES);
  // A description leaves out fields of the spec.
  const declared = uidOf(object) === '' ? undefined : declaredSet(live, workload);
  if (declared === undefined)
    return lines.flatMap((stated) => entry(stated.id, statedText(stated), lacks('whole StatefulSet')));
  const set: Promiser = { ...declared, live, workload, kinds };
  return [
    ...mistakesIn(set.subject, set.manifests).flatMap(({ message, advice = '' }) =>
      entry(UNKNOWN_STATED, 'each stated guarantee can be read', broken(message, [{ words: advice }])),
    ),
    ...lines.flatMap((stated) => entry(stated.id, statedText(stated), statedCheck(stated, set))),
    ...entry('guard/order', 'the order guard', orderGuardCheck(set)),
    ...entry('guard/deletion-protection', 'deletion protection', protectionCheck(set)),
  ];
}

function deploymentChecks(live: LiveObjects, { object, name, namespace }: Workload): NamedCheck[] {
  if (statedBy(object!).stated.length === 0) return [];
  const { manifests, cluster } = declaredObjects(live);
  const workload = live.ofKind('Deployment', namespace).find((each) => each.name === name);
  if (workload === undefined) return [];
  return deployedAnswers(workload, manifests, { kubernetes: live.kubernetes, cluster, running: {} }).flatMap(
    ({ line, stated, answer }) =>
      entry(
        RECOVERY_POINT,
        line,
        withEvidenceOf(answer, volumeLossCheck({ live, workload, manifests }, answer, stated?.seconds)),
      ),
  );
}

function statedCheck(stated: Stated, set: Promiser): Check {
  const { workload } = set;
  const lacksPods = workload.pods.length < (setStatus(workload.object).replicas ?? 0);
  if (lacksPods) return lacks('pods');
  if (isSearched(stated.id)) return searchedCheck(stated, set);
  const adviceFor: AdviceFor = (line) => provedCheck(line, set).steps ?? [];
  if (stated.id === 'stated/node-upgrades-finish')
    return withEvidence(stated, set, upgradeCheck(stated, set, adviceFor));
  const check = stated.id === 'stated/loses-at-most' ? lossCheck : placeCheck;
  const declared = check(stated, set, adviceFor);
  return withEvidence(
    stated,
    set,
    afterPatroniEdits(set, declared, (edited) => check(stated, edited, () => [])),
  );
}
