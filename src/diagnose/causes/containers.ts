/** Containers that cannot be created, that crash, or that do not end. */
import { whereOf } from '../../environment/options';
import { checkWorkload } from '../../prove/verdict/pod-start';
import { workloadPods } from '../../subject/pods';
import { ANY_CLUSTER } from '../live/set';
import { FATAL_LINES, WRONG_SETTING } from '../messages/server-logs';
import { missingReferenceCause, parseMissingReference } from './absent';
import { containerPatch, logStep, readOnlyStep, manualRemedy, templateChange, templatePatch } from './advice';
import type { CauseRule, ExistingPod, Explained } from './cause';
import { firstAnswer, isLate } from './cause';
import { architectureOf, architectureRemedy, fullDisk, workingArchitectures } from './node-faults';
import { hasReadyTwin, killedByProbe, lastProbeKill } from './probes';
import { kubectl } from '../../advice/kubectl';
import { imageFactsOf } from '../../images/data-folders';
import { upgradeProblem } from '../../images/upgrades';
import type { Container, NumberOrString, PodSecurityContext, PodSpec, SecurityContext } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { podSpec } from '../../manifest/workloads';
import { PATIENCE } from '../live/clock';
import { revisionsOf, templateBefore } from '../live/history';
import { uidOf } from '../live/metadata';
import { isOwnWorkload, isServerSet, MIGRATION_GATE } from '../live/own-pods';
import type { LiveContainer } from '../live/pod';
import {
  findContainer,
  containerText,
  liveContainers,
  nodeNameOf,
  ofImage,
  podPhase,
  revisionOfPod,
  runsAlike,
} from '../live/pod';
import { nodeStatus, readinessChangedAt } from '../live/status';
import { nodesReaching } from '../live/storage';
import { durationText, secondsIn } from '../live/time';
import { isTrouble } from '../messages/trouble';
import type { Evidence } from '../report';
import { databaseOfTask } from '../../subject/database/parts';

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
    ...(message === ''
      ? { look: readOnlyStep(kubectl(workload, ['describe', 'pod', name])) }
      : { remedy: templateChange(workload, { words: 'a container without this error' }) }),
    persistsIn: () => hasReadyTwin(context),
    prefersUndo: true,
  };
};

const securityOf = (spec: PodSpec, container: string): PodSecurityContext & SecurityContext => ({
  ...spec.securityContext,
  ...findContainer(spec, container)?.securityContext,
});

const userOf = ({ image }: LiveContainer): number | undefined => {
  const facts = imageFactsOf(ofImage(image));
  return (image.includes('alpine') ? facts?.alpineUser : undefined) ?? facts?.user;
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

/** Between two crashes a container runs for a while, so its last end counts for longer than the longest back-off. */
function isCrashing(context: ExistingPod, container: LiveContainer): boolean {
  const { reason, ended, restarts, isReady, isOver } = container;
  if (reason === 'CrashLoopBackOff') return true;
  if (ended === undefined || isReady) return false;
  if (isOver && podPhase(context.pod) === 'Failed') return ended.exitCode !== 0 && ended.reason !== 'Completed';
  if (isOver && ended.exitCode !== 0 && isOwnWorkload(context.workload) && failsAgain(container)) return true;
  const isLongUnready = isLate(context, readinessChangedAt(context.pod) || Infinity);
  // A table does not show since when a pod is not ready.
  const isOnceEnough = ended.reason === 'OOMKilled' || isLongUnready || (isOver && context.workload.isSketch);
  const isRepeated = restarts >= (isOnceEnough ? 1 : 2);
  // A paste may have no date for the end, but its events have an age.
  const endedAt = [secondsIn(ended.finishedAt), lastProbeKill(context, container)?.last ?? NaN];
  return isRepeated && (isOver || endedAt.some((time) => !isLate(context, time, 2 * PATIENCE)));
}

/** For our own containers, whose first failure can show that a restart does not help. */
const failsAgain = (container: LiveContainer): boolean =>
  container.isInit ||
  FULL_VOLUME.test(terminationMessage(container)) ||
  WRONG_SETTING.test(terminationMessage(container));

/** The kubelet copies up to 80 lines of the log. */
function excerptOf(message: string): string {
  const lines = message.trim().split('\n');
  const patterns = [FULL_VOLUME, WRONG_SETTING, ...FATAL_LINES.map(({ pattern }) => pattern)];
  const known = lines.filter((line) => patterns.some((pattern) => pattern.test(line)));
  const telling = [known, lines.filter(isTrouble)].find((some) => some.length > 0) ?? lines;
  const shown = lines.length > MAX_QUOTED_LINES ? telling.slice(-MAX_QUOTED_LINES) : lines;
  return shown.join(' ').replace(/\s+/g, ' ');
}

const MAX_QUOTED_LINES = 4;

export const crashes: CauseRule = (context) => {
  const { pod, name, workload } = context;
  // A set replaces its failed pods by itself.
  if (workload.kind === 'StatefulSet' && podPhase(pod) === 'Failed' && !workload.isSketch) return undefined;
  const crashing = liveContainers(pod).filter((each) => isCrashing(context, each));
  const container = crashing.find(({ ended }) => ended?.reason === 'OOMKilled') ?? crashing[0];
  if (container === undefined) return undefined;
  const { ended, restarts, reason, message } = container;
  const exit = ended?.exitCode === undefined ? [] : [`exit code ${ended?.exitCode ?? 0}`];
  const end = [...exit, ...(restarts > 1 ? [`${restarts} restarts`] : [])].join(', ');
  const evidence: Evidence[] = [
    ended === undefined
      ? { object: `Pod ${name}`, reason, message }
      : {
          object: `Pod ${name}`,
          reason: ended?.reason ?? '',
          message: [end, excerptOf(terminationMessage(container))].filter((part) => part !== '').join(': '),
        },
  ];
  const known = { id: 'crash', stage: 'start', evidence } as const;
  if (ended?.reason === 'OOMKilled') return { ...known, ...outOfMemory(context, container) };
  const killed = killedByProbe(context, container);
  if (killed !== undefined) return { ...killed, evidence: [...killed.evidence, ...evidence] };
  const explained = firstAnswer(EXPLANATIONS, context, container);
  return {
    ...known,
    look: logStep(context, container, !container.isOver),
    // A template of `--then` is meant as the repair, and the deletion of a crashing pod costs nothing.
    persistsIn: (template) =>
      hasReadyTwin(context) && workload.observedTemplate === undefined && runsAlike(container, template),
    ...(explained ?? unknownCrash(context, container)),
  };
};

type Explanation = (context: ExistingPod, container: LiveContainer) => Explained | undefined;

const memoryLimit = (container: Container | undefined): NumberOrString | undefined =>
  container?.resources?.limits?.memory;

function outOfMemory(context: ExistingPod, container: LiveContainer): Explained {
  const { name, spec } = container;
  const limit = memoryLimit(spec);
  const { nanos, format } = quantityOf(limit);
  const whose = `whose ${containerText(container)} runs out of memory`;
  if (limit === undefined && !context.workload.isSketch) {
    return {
      id: 'memory',
      which: `${whose}, which its node lacks`,
      why: 'it has no limit, so the kernel killed it when the node had no memory left',
      remedy: templateChange(context.workload, { words: `a memory request for ${name} that covers what it uses` }),
      persistsIn: (template) =>
        same(findContainer(template, name)?.resources, spec.resources) && runsAlike(container, template),
    };
  }
  const before = memoryLimit(findContainer(templateBefore(context), name));
  const doubled = quantityText({ nanos: 2n * nanos, format });
  const sizes = nodesReaching(context)
    .map((node) => nodeStatus(node).allocatable?.memory)
    .filter((size) => size);
  const fits = sizes.length === 0 || sizes.some((size) => quantityOf(size).nanos >= 2n * nanos);
  return {
    id: 'memory',
    which: limit === undefined ? whose : `${whose} at its limit of ${quantityText({ nanos, format })}`,
    remedy: templateChange(context.workload, {
      words:
        `a higher memory limit${name === '' ? '' : ` for ${name}`}` +
        `${fits ? '' : ', and a node that is large enough'}`,
      ...(fits && { command: (target) => ['set', 'resources', target, '-c', name, `--limits=memory=${doubled}`] }),
      cost: 'twice the limit is a guess',
      container: name,
    }),
    persistsIn: (template) => {
      const other = memoryLimit(findContainer(template, name) ?? spec);
      return other !== undefined && quantityOf(other).nanos <= nanos && runsAlike(container, template);
    },
    // Going back helps if the update lowered the limit.
    ...(quantityOf(before).nanos > nanos && { prefersUndo: true }),
  };
}

/** The table of engines knows which versions cannot use each other's data. */
const otherVersion: Explanation = (context, container) => {
  const { name, image } = container;
  const before = findContainer(templateBefore(context), name)?.image ?? '';
  const problem = hasReadyTwin(context) ? undefined : upgradeProblem(before, image);
  if (problem === undefined || context.claims.length === 0) return undefined;
  return {
    id: 'version',
    which: `whose image ${image} cannot use the data of ${before}`,
    why: `${problem.why}; ${problem.instead}`,
    remedy: templateChange(context.workload, {
      words: `the image ${before} again`,
      command: (target) => ['set', 'image', target, `${name}=${before}`],
      cost: 'goes back to the version that wrote the data',
      container: name,
    }),
    persistsIn: (template) => upgradeProblem(before, findContainer(template, name)?.image ?? '') !== undefined,
    prefersUndo: true,
  };
};

const terminationMessage = ({ ended = {} }: LiveContainer): string => ended.message ?? '';

/** Runtimes report a program for another processor as exit code 1 or 255, at once. */
const otherArchitecture: Explanation = (context, container) => {
  const { ended = {} } = container;
  const own = architectureOf(context, context.pod);
  const working = workingArchitectures(context);
  const endsAtOnce = secondsIn(ended.finishedAt) - secondsIn(ended.startedAt) <= 1;
  const isOddOne = own !== undefined && working.length > 0 && !working.includes(own);
  if (!/exec format error/.test(terminationMessage(container)) && !(isOddOne && endsAtOnce)) return undefined;
  return {
    id: 'architecture',
    which:
      `whose ${containerText(container)} ends at once on the ${own === undefined ? '' : `${own} `}node` +
      ` ${nodeNameOf(context.pod)}`,
    why:
      `${isOddOne ? `the same image runs on ${working[0]}; ` : ''}"exec format error" in the log means that it is` +
      ' built for another architecture',
    ...architectureRemedy(context, container),
  };
};

const FULL_VOLUME = /no space left on device|disk (?:is )?full|\benospc\b/i;

const fullVolume: Explanation = ({ claims, pod }, container) => {
  if (!FULL_VOLUME.test(terminationMessage(container)) || claims.length === 0) return undefined;
  const otherwise = databaseOfTask(pod, 'backup') === undefined ? '' : ', or lower keep in backup';
  return {
    id: 'full-volume',
    which: `whose ${containerText(container)} crashes because its volume is full`,
    remedy: manualRemedy(
      `more space: raise spec.resources.requests.storage of the PVC ${claims.join(', ')}${otherwise}`,
    ),
    persistsIn: undefined,
  };
};

const wrongSetting: Explanation = ({ workload, name }, container) => {
  if (!isServerSet(workload) || !WRONG_SETTING.test(terminationMessage(container))) return undefined;
  return {
    id: 'setting',
    which: 'whose server refuses a setting',
    remedy: manualRemedy(`correct that setting in the options of the engine, and apply it; then delete ${name}`),
  };
};

/** A new volume belongs to root, unless the pod has an fsGroup. */
const wrongUser: Explanation = (context, container) => {
  const spec = podSpec(context.pod);
  const security = securityOf(spec, container.name);
  const isDenied = /permission denied|operation not permitted|wrong ownership|AccessDenied|not writable/i;
  if (!isDenied.test(terminationMessage(container)) || context.claims.length === 0) return undefined;
  const user = (security.runAsUser ?? 0) || userOf(container);
  return {
    id: 'user',
    which: `whose ${containerText(container)} crashes because its user may not write to a file`,
    remedy: templateChange(context.workload, {
      words: 'a securityContext with the runAsUser and fsGroup that own the data',
      ...(user !== undefined &&
        security.fsGroup === undefined && {
          command: templatePatch({ securityContext: { fsGroup: user, fsGroupChangePolicy: 'OnRootMismatch' } }),
          cost: `gives all files of the volumes to the group ${user}`,
        }),
    }),
    persistsIn: (template) => same(securityOf(template, container.name), security) && runsAlike(container, template),
    prefersUndo: true,
  };
};

/** A mount stays behind when its server or its FUSE process goes away. */
const BROKEN_MOUNT = /creating mount source path|transport endpoint is not connected|stale (?:NFS )?file handle/i;

const brokenMount: Explanation = ({ name }, container) => {
  if (!BROKEN_MOUNT.test(terminationMessage(container))) return undefined;
  return {
    id: 'broken-mount',
    which: `whose ${containerText(container)} cannot use a volume: its mount on the node is broken`,
    why: 'the template needs no change, and a restart of the container keeps the mount',
    look: undefined,
    remedy: manualRemedy(`see that the storage and its driver work; then delete ${name}, so that it is mounted again`),
    persistsIn: undefined,
  };
};

const wrongCommand: Explanation = (context, container) => {
  if (container.ended?.reason === 'StartError' || container.ended?.reason === 'ContainerCannotRun') {
    return {
      which: `whose ${containerText(container)} cannot be started`,
      look: undefined,
      remedy: templateChange(context.workload, { words: 'a container without this error' }),
      prefersUndo: true,
    };
  }
  return undefined;
};

const fatalLine: Explanation = (context, container) => {
  const line = FATAL_LINES.find(({ pattern }) => pattern.test(terminationMessage(container)));
  if (line === undefined) return undefined;
  return {
    which: `whose server ${line.cause}`,
    remedy: manualRemedy(line.remedy),
    ...(!hasReadyTwin(context) && { prefersUndo: true }),
  };
};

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

const EXPLANATIONS: readonly Explanation[] = [
  fullVolume,
  wrongSetting,
  brokenMount,
  wrongUser,
  otherArchitecture,
  wrongCommand,
  otherVersion,
  fatalLine,
];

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
    parts.push(`if the data are still those of ${before}, ${problem.why}: ${problem.instead}`);
  }
  if (lacksGroup) parts.push(`if it says "permission denied", the user ${runAsUser} needs securityContext.fsGroup`);
  return parts;
}

function unknownCrash(context: ExistingPod, container: LiveContainer): Explained {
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

/** An init container may restore data for a while. After this many seconds it more likely waits for something. */
const LONG_INIT = 900;

export const initContainer: CauseRule = (context) => {
  const container = liveContainers(context.pod).find(({ isInit, runsSince }) => isInit && runsSince !== undefined);
  if (container === undefined || !isLate(context, container.runsSince!)) return undefined;
  const running = context.live.now - container.runsSince!;
  // Our own init containers dump, copy and migrate data, which can take hours.
  const mayWork = isOwnWorkload(context.workload) && container.name !== MIGRATION_GATE;
  return {
    id: 'init',
    stage: 'start',
    which: `whose ${containerText(container)} does not end`,
    why:
      `${running > 0 ? `it has run for ${durationText(running)}; ` : ''}only its log knows` +
      ' whether it works or waits',
    evidence: [],
    ...((mayWork || !(running >= LONG_INIT)) && { isUndecided: true }),
    look: logStep(context, container),
    remedy: manualRemedy(`the Service, database or file that ${container.name || 'it'} waits for`),
    persistsIn: (template) => findContainer(template, container.name) !== undefined && runsAlike(container, template),
  };
};
