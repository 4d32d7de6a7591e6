/** A crash without a known reason: the likely reasons, which the log has to confirm. */
import { manualRemedy } from './advice';
import type { ExistingPod, Explained } from './cause';
import { securityOf, userOf } from './container-user';
import { terminationMessage } from './crash-reasons';
import { hasReadyTwin } from './probes';
import { whereOf } from '../../environment/options';
import { imageFactsOf } from '../../images/data-folders';
import { upgradeProblem } from '../../images/upgrades';
import { podSpec } from '../../manifest/workloads';
import { checkWorkload } from '../../prove/verdict/pod-start';
import { workloadPods } from '../../subject/pods';
import { revisionsOf } from '../live/history';
import { uidOf } from '../live/metadata';
import type { LiveContainer } from '../live/pod';
import { findContainer, containerText, ofImage, podPhase, revisionOfPod } from '../live/pod';
import { ANY_CLUSTER } from '../live/set';
import { isTrouble } from '../messages/trouble';

/** The errors that `prove` and `plan` would report for the pod. A description shows too little of its spec. */
function startErrors({ live, workload, name, pod }: ExistingPod): string[] {
  if (uidOf(pod) === '') return [];
  const manifest = {
    apiVersion: 'v1',
    kind: 'Pod',
    name,
    namespace: workload.namespace,
    raw: pod,
    at: () => workload.where,
  };
  const pods = workloadPods(manifest, whereOf({}).kubernetes, ANY_CLUSTER);
  const errors = checkWorkload(pods, live.manifests).filter(({ severity }) => severity === 'error');
  return errors.map(({ message, advice }) => `${message}: ${advice}`);
}

/** Likely reasons that only the log can confirm. */
function suspicions(context: ExistingPod, container: LiveContainer): string[] {
  const { live, workload, pod, claims } = context;
  if (claims.length === 0 || hasReadyTwin(context)) return [];
  // Without a readiness probe a rollout completes, although its pods crash.
  const [own, previous] = revisionsOf(live, workload);
  const before = findContainer(previous?.template, container.name)?.image ?? '';
  const problem = own?.name === revisionOfPod(pod) ? upgradeProblem(before, container.image) : undefined;
  const { fsGroup, runAsUser = userOf(container) } = securityOf(podSpec(pod), container.name);
  const takesOver = runAsUser === 0 || imageFactsOf(ofImage(container.image))?.startsAsRoot === true;
  // A description does not show the securityContext.
  const lacksGroup = typeof runAsUser === 'number' && fsGroup === undefined && !takesOver && uidOf(pod) !== '';
  const parts: string[] = [];
  if (problem !== undefined) {
    parts.push(`if the data are still from ${before}, ${problem.why}: ${problem.instead}`);
  }
  if (lacksGroup) parts.push(`if it says "permission denied", the user ${runAsUser} needs securityContext.fsGroup`);
  return parts;
}

export function unknownCrash(context: ExistingPod, container: LiveContainer): Explained {
  const isAlone = hasReadyTwin(context);
  const log = context.live.logOf(context.name, context.workload.namespace);
  const hasLastWords = terminationMessage(container) !== '' || log.some(({ text }) => isTrouble(text));
  return {
    which: `whose ${containerText(container)} ${describeEnd(context, container)}`,
    why: [
      hasLastWords ? 'its last words follow, and the log has more' : 'only the log knows why',
      ...(isAlone
        ? ['another pod is ready with this template, so look at its data and its node']
        : startErrors(context)),
      ...suspicions(context, container),
    ].join('; '),
    remedy: {
      ...manualRemedy(`what the log of ${container.name || context.name} asks for`),
      key: `log ${container.name}`,
    },
    ...(!isAlone && { prefersUndo: true }),
  };
}

function describeEnd({ pod }: ExistingPod, { ended }: LiveContainer): string {
  if (podPhase(pod) === 'Failed') return 'has failed';
  return ended?.exitCode === 0 ? 'ends without an error, and is restarted' : 'keeps crashing';
}
