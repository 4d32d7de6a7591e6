/** The guarantees that an author can state. They are explored even if the manifest switches them off. */
import { isTakenDown } from './availability';
import { BOOTS } from './boot';
import type { Explanation, Guarantee } from './guarantee';
import { isCreated, orderCreate, orderTerminate, orderUpdate } from './order';
import { isDeleted, isRemoved } from './storage';
import * as f from '../../../cluster/fields';
import { actorOf, EVICTION, isSync } from '../../../cluster/label';
import { problem } from '../../../cluster/module-state';
import { get, now } from '../../../cluster/row';
import { GUARANTEES_ANNOTATION } from '../../../manifest/annotations';
import type { StatedId } from '../../../manifest/stated';
import { some } from '../../search/converged';
import { EXERCISED, type Monitor, SILENT, type StepResult, VIOLATED } from '../../search/monitor';

export const STATED_PATH = ['metadata', 'annotations', GUARANTEES_ANNOTATION];

function leavesReady(label: number): StepResult {
  if ((!isSync(label) && actorOf(label) !== EVICTION) || !some(problem.slots, isTakenDown)) return SILENT;
  let left = 0;
  for (let i = 0; i < problem.slots; i++) left += now(f.ready(i));
  return left >= problem.statedPods ? EXERCISED : VIOLATED;
}

/** The state has one claim for each ordinal. */
function keepsClaims(): StepResult {
  const hasData = (i: number): boolean => get(f.claimData(i)) === 1;
  if (some(problem.slots, (i) => isDeleted(i) && hasData(i))) return VIOLATED;
  return some(problem.slots, (i) => isRemoved(i) && hasData(i)) ? EXERCISED : SILENT;
}

function updatesFew(label: number): StepResult {
  if (!isSync(label) || !some(problem.slots, isCreated)) return SILENT;
  let updated = 0;
  for (let i = 0; i < problem.slots; i++) if (now(f.phase(i)) !== f.ABSENT && now(f.revision(i)) !== 0) updated++;
  return updated <= problem.statedPods ? EXERCISED : VIOLATED;
}

/** verdict/stated adds the author's words, and the change that helps. */
const ofSteps = (id: StatedId, step: Monitor['step'], title: string, ending: string): Guarantee => ({
  id,
  title,
  monitor: { guarantee: id, step },
  explain: (_, scenario): Explanation => ({
    severity: 'error',
    message: ending,
    reason: `when ${scenario.title}, ${ending}`,
    advice: '',
    path: STATED_PATH,
    ending,
  }),
});

export const STATED: readonly Guarantee[] = [
  ofSteps(
    'stated/starts-in-order',
    (label) => orderCreate.step(label),
    'a pod is created only while all pods below it are ready',
    'a pod is created before the pods below it are ready',
  ),
  ofSteps(
    'stated/updates-in-order',
    (label) => orderUpdate.step(label),
    'a pod is replaced only when all pods above it are updated and available',
    'a pod is replaced before the pods above it are updated and available',
  ),
  ofSteps(
    'stated/scales-down-in-order',
    (label) => orderTerminate.step(label),
    'a scale-down deletes a pod only when all pods above it are gone',
    'a pod is deleted before the pods above it are gone',
  ),
  ofSteps(
    'stated/at-least-ready',
    leavesReady,
    'each voluntary disruption leaves the stated number of pods ready',
    'a ready pod is stopped, and too few pods stay ready',
  ),
  ofSteps('stated/keeps-volumes', keepsClaims, 'Kubernetes deletes no PVC with data', 'a PVC is deleted with its data'),
  ofSteps(
    'stated/updates-at-most',
    updatesFew,
    'an update reaches no more than the stated number of pods',
    'one pod too many gets the update',
  ),
  { id: 'stated/starts-from-nothing', title: 'all replicas get a node and become ready', explain: BOOTS.explain },
];
