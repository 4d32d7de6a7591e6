/**
 * A fix that waits behind its own outage: an updated pod needs the other pods to become ready, and the controller
 * replaces those only after that. So they go on crashing with the old template.
 */
import { objectName } from '../../manifest/metadata';
import { podSpec, setSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import { namesText, podDeletion } from '../causes/advice';
import { isTerminating, ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady, revisionOfPod } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { SYMPTOMS } from './in-front';
import { dataProblem } from './undo';

const CRASHES = ['memory', 'crash', 'probe-kill'];

export function withOutdatedCrashes(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, object: set, template, observedTemplate } = workload;
  const { updateRevision } = setStatus(set);
  if (kind !== 'StatefulSet' || !updateRevision || template === undefined || observedTemplate !== undefined)
    return found;
  const { updateStrategy, ordinals, replicas = 1 } = setSpec(set);
  const pods = workload.pods
    .filter((pod) => !isReady(pod) && !isTerminating(pod))
    .map((pod) => ({ pod, name: objectName(pod), cause: causeOf(contextOf(live, workload, objectName(pod), pod)) }));
  const updated = pods.filter(({ pod }) => revisionOfPod(pod) === updateRevision);
  const onlyWait = updated.every(({ cause }) => cause !== undefined && SYMPTOMS.includes(cause.id));
  if (updated.length === 0 || !onlyWait) return found;

  const crashing = pods.filter(({ pod, name, cause }) => {
    const slot = (ordinalIn(name) ?? 0) - (ordinals?.start ?? 0);
    const returnsUpdated = slot >= (updateStrategy?.rollingUpdate?.partition ?? 0) && slot < replicas;
    const isRepaired = cause !== undefined && CRASHES.includes(cause.id) && cause.persistsIn?.(template) === false;
    return (
      revisionOfPod(pod) !== updateRevision && returnsUpdated && isRepaired && !dataProblem(podSpec(pod), template)
    );
  });
  if (crashing.length === 0) return found;
  const [{ name, cause }] = crashing;
  const waiting = namesText(updated.map((each) => each.name));
  return {
    state: 'STUCK',
    what: `waits for ${name}, ${cause!.which}, and which still has the old template`,
    why: [
      `the update has reached only ${waiting}, and the controller goes on when that is ready, which may need ${name}`,
      ...(crashing.length > 1 ? [`it is the same with ${namesText(crashing.slice(1).map((each) => each.name))}`] : []),
    ],
    evidence: cause!.evidence,
    steps: [
      ...(cause!.look ? [cause!.look] : []),
      ...crashing.map((each) =>
        podDeletion(workload, each.name, `${each.name} is not ready anyway; it comes back with the present template`),
      ),
    ],
    described: crashing.map((each) => each.name),
    proof: { states: found.proof?.states ?? 0, everyOrder: false },
  };
}
