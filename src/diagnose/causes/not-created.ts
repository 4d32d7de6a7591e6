/** Containers that the kubelet cannot create or start. */
import { missingReferenceCause, parseMissingReference } from './absent';
import { containerPatch, NOT_KNOWN, readOnlyStep, templateChange } from './advice';
import type { CauseRule, ExistingPod, Explained } from './cause';
import { securityOf, userOf } from './container-user';
import { fullDisk } from './node-faults';
import { hasReadyTwin } from './probes';
import { kubectl } from '../../advice/kubectl';
import type { LiveContainer } from '../live/pod';
import { findContainer, containerText, liveContainers } from '../live/pod';

const NOT_CREATED = ['CreateContainerConfigError', 'CreateContainerError', 'RunContainerError', 'PostStartHookError'];

export const notCreated: CauseRule = (context) => {
  const { pod, name, events, workload } = context;
  const container = liveContainers(pod).find(({ reason }) => NOT_CREATED.includes(reason));
  if (container === undefined) return undefined;
  // `kubectl describe` shows the message only in the events.
  const event = events.find(({ reason, message }) => reason === 'Failed' && message.startsWith('Error: '));
  const message = container.message || (event?.message ?? '');
  const evidence = [{ object: `Pod ${name}`, reason: container.reason, message }];
  const absent = parseMissingReference(message, pod);
  if (absent !== undefined) return missingReferenceCause(context, absent, evidence);
  const known = { id: 'container', stage: 'start', evidence } as const;
  if (/runAsNonRoot|non-root policy/.test(message)) return { ...known, ...rootForbidden(context, container) };
  if (/no space left on device/.test(message)) return { ...known, ...fullDisk(context) };
  return {
    ...known,
    which: `whose ${containerText(container)} cannot be started`,
    ...(message === '' ? { look: readOnlyStep(kubectl(workload, ['describe', 'pod', name])) } : { why: NOT_KNOWN }),
    persistsIn: () => hasReadyTwin(context),
    prefersUndo: true,
  };
};

function rootForbidden(context: ExistingPod, container: LiveContainer): Explained {
  const user = userOf(container);
  return {
    id: 'user',
    which: `whose ${containerText(container)} must not run as root, and names no other user by number`,
    why: 'with runAsNonRoot, the kubelet needs a runAsUser or a numeric USER in the image',
    remedy: templateChange(context.workload, {
      words: 'securityContext.runAsUser with the number of a user other than root that may write the data',
      ...(user !== undefined && {
        command: containerPatch(context, container, { securityContext: { runAsUser: user } }),
        cost: `${user} is the user of this image`,
      }),
      container: container.name,
    }),
    persistsIn: (template) => {
      const { runAsNonRoot, runAsUser } = securityOf(template, container.name);
      return runAsNonRoot === true && !runAsUser && findContainer(template, container.name)?.image === container.image;
    },
    prefersUndo: true,
  };
}
