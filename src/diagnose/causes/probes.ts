/** Containers that run and are not ready, and containers that a probe kills. */
import { containerPatch, manualUnlock, logStep, manualRemedy, templateChange, thenDelete } from './advice';
import type { Cause, CauseRule, ExistingPod } from './cause';
import { isLate, quoted } from './cause';
import type { AnyCondition, Container, PodSpec, Probe } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { podSpec, setSpec } from '../../manifest/workloads';
import { PATIENCE } from '../live/clock';
import type { LiveEvent } from '../live/events';
import { eventsOfNamespace } from '../live/events';
import { createdAt, ordinalIn, uidOf } from '../live/metadata';
import { isOwnWorkload } from '../live/own-pods';
import type { LiveContainer } from '../live/pod';
import {
  findContainer,
  containerText,
  isConfiguredAlike,
  isReady,
  liveContainers,
  podPhase,
  revisionOfPod,
} from '../live/pod';
import { conditionOf } from '../live/status';
import { durationText, secondsIn } from '../live/time';
import type { Workload } from '../live/workload';
import { readyByRevision } from '../live/workload';
import type { Evidence } from '../report';
import { linear } from '../../manifest/linear';

const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;
type ProbeName = (typeof PROBES)[number];
const HANDLERS = ['httpGet', 'tcpSocket', 'grpc', 'exec'] as const;

/** Seconds after the start of a container at which a probe that never succeeds has failed for good. */
function secondsUntilFailure(probe: Probe): number {
  const failures = probe.failureThreshold ?? 3;
  return (probe.initialDelaySeconds ?? 0) + failures * (probe.periodSeconds ?? 10);
}

const eventsOf = ({ events }: ExistingPod, { name }: LiveContainer): LiveEvent[] =>
  events.filter(({ container }) => container === '' || name === '' || container === name);

const failureOf = (events: readonly LiveEvent[], kinds: RegExp): LiveEvent | undefined =>
  events.find(({ reason, message }) => reason === 'Unhealthy' && kinds.test(message));

const hasSameProbes = (own: Container, other: Container): boolean =>
  PROBES.every((probe) => same(own[probe], other[probe])) && isConfiguredAlike(own, other);

/** The probe asks a port that the container does not declare, and nothing listens there. */
function wrongPort(
  context: ExistingPod,
  container: LiveContainer,
  kind: ProbeName,
  failure?: LiveEvent,
): Cause | undefined {
  const portOf = ({ httpGet, tcpSocket, grpc }: Probe) => (httpGet ?? tcpSocket ?? grpc)?.port || undefined;
  const port = portOf(container.spec[kind] ?? {});
  const declared = container.spec.ports ?? [];
  const isDeclared = declared.some(({ containerPort, name }) => containerPort === port || name === port);
  const isRefused = linear(/connection refused|strconv\.Atoi|port .* not found/).test(failure?.message ?? '');
  // Other containers of the pod share its ports, and an undeclared port works if the template ever did.
  const isOthers = podSpec(context.pod).containers.some((each) =>
    (each.ports ?? []).some(({ containerPort }) => containerPort === port),
  );
  if (port === undefined || isDeclared || isOthers || declared.length === 0 || !isRefused) return undefined;
  if (hasReadyTwin(context)) return undefined;
  const ports = declared.map((each) => each.containerPort).join(', ');
  const patch = PROBES.filter((probe) => portOf(container.spec[probe] ?? {}) === port).map((each) => {
    const handler = HANDLERS.find((name) => (container.spec[each] ?? {})[name] !== undefined)!;
    return [each, { [handler]: { port: declared[0]?.containerPort ?? 0 } }];
  });
  return {
    id: 'probe-port',
    stage: 'start',
    which: `whose ${kind} asks the wrong port: ${String(port)} is closed, and ${container.name} declares ${ports}`,
    evidence: [quoted(failure!)],
    remedy: templateChange(context.workload, {
      words: `the port on which ${container.name} listens, in its ${kind}`,
      ...(declared.length === 1 && { command: containerPatch(context, container, Object.fromEntries(patch)) }),
      cost: `assumes that ${container.name} listens on ${ports}`,
      container: container.name,
    }),
    persistsIn: (template) => hasSameProbes(container.spec, findContainer(template, container.name) ?? container.spec),
    prefersUndo: true,
  };
}

/** The messages of shells, `env`, `timeout`, runc and crun for a program that does not exist. */
const NO_PROGRAM = [
  linear(/([^\s:]+): command not found/),
  /sh: (?:(?:line )?\d+: )?(?:exec: )?([^\s:]+): not found/,
  /exec: \\*"([^"\\]+)\\*": (?:executable file not found|stat \S+ no such file)/,
  /executable file [`']([^`']+)[`'] not found/,
  /(?:env:|failed to run command|can't execute) ['\u2018"]?([^\s:'\u2019"]+)['\u2019"]?: No such file/,
  /sh: (?:line \d+: )?(\S+\.sh): No such file/,
];

/** The probe calls a program that the image lacks, so it fails however long the server runs. */
function missingProgram(context: ExistingPod, container: LiveContainer, failure?: LiveEvent): Cause | undefined {
  const program = NO_PROGRAM.map((pattern) => pattern.exec(failure?.message ?? '')?.[1]).find((each) => each);
  if (failure === undefined || program === undefined || hasReadyTwin(context)) return undefined;
  const kind = `${failure.message.split(' ')[0].toLowerCase()}Probe`;
  return {
    id: 'probe-program',
    stage: 'start',
    which: `whose ${kind} calls ${program}, which is not in the image`,
    why: 'the probe fails even if the server works, and the server logs nothing about it',
    evidence: [quoted(failure)],
    remedy: templateChange(context.workload, { words: `probes that do without ${program}, or an image that has it` }),
    persistsIn: (template) => {
      const other = findContainer(template, container.name) ?? container.spec;
      return other.image === container.spec.image && hasSameProbes(container.spec, other);
    },
    prefersUndo: true,
  };
}

/** The words of MySQL and MariaDB, PostgreSQL and MongoDB, and Valkey. */
const WRONG_PASSWORD = /Access denied for user \S+ \(using password: YES|[Aa]uthentication failed|WRONGPASS/;

/** Our own databases set their passwords themselves, so this advice is not for them. */
function refusedPassword({ workload }: ExistingPod, failure?: LiveEvent): Cause | undefined {
  if (failure === undefined || !WRONG_PASSWORD.test(failure.message) || isOwnWorkload(workload)) return undefined;
  return {
    id: 'probe-password',
    stage: 'start',
    which: 'whose server refuses the password of its probe',
    why: 'most images set a password only on an empty volume, so the data keep the old one when the Secret changes',
    evidence: [quoted(failure)],
    remedy: manualRemedy(
      'put the old password back into the Secret and restart the pod, or set the new one in the server; keep the PVC',
    ),
  };
}

/** Whether another pod of the same template is ready. */
export const hasReadyTwin = ({ workload, pod }: ExistingPod): boolean =>
  readyByRevision(workload).has(revisionOfPod(pod));

/** An ordered set creates a pod only when those below it are ready. */
function hasSuccessor({ workload, pod }: ExistingPod): boolean {
  const isOrdered = workload.kind === 'StatefulSet' && setSpec(workload.object).podManagementPolicy === 'OrderedReady';
  return isOrdered && uidOf(pod) !== '' && succeededPods(workload).has(pod);
}

/** The pods that are older than one with a higher ordinal. */
const succeededPods = perObject(({ pods }: Workload): ReadonlySet<JsonObject> => {
  let newest = -Infinity;
  const highestFirst = [...pods].sort((a, b) => ordinalIn(objectName(b))! - ordinalIn(objectName(a))!);
  return new Set(
    highestFirst.filter((pod) => {
      newest = Math.max(newest, createdAt(pod) || -Infinity);
      return newest > createdAt(pod);
    }),
  );
});

/** The time that a slow server gets to start, unless its probe already allows more than a quarter of it. */
const START_SECONDS = 1800;

export const lastProbeKill = (context: ExistingPod, container: LiveContainer): LiveEvent | undefined =>
  eventsOf(context, container).find(({ message }) => /failed (?:liveness|startup) probe/.test(message));

/** For a container that ends again and again. Undefined if no probe kills it. */
export function killedByProbe(context: ExistingPod, container: LiveContainer): Cause | undefined {
  const { spec, name, ended = {} } = container;
  const events = eventsOf(context, container);
  const kill = lastProbeKill(context, container);
  const failure = failureOf(events, /^(?:Liveness|Startup) probe/);
  const isStartup = /startup/i.test((kill ?? failure)?.message ?? (spec.startupProbe === undefined ? '' : 'startup'));
  const kind = isStartup ? 'startupProbe' : 'livenessProbe';
  const probe = spec[kind];
  const budget = secondsUntilFailure(probe ?? {});
  const lifetime = secondsIn(ended.finishedAt) - secondsIn(ended.startedAt);
  const grace = podSpec(context.pod).terminationGracePeriodSeconds ?? 30;
  const isAtStart = !(lifetime > budget + grace + 30) || /connection refused/.test(failure?.message ?? '');
  // Without events: it ended by SIGKILL or SIGTERM, just when the probe gave up.
  const isSignalled = [137, 143].includes(ended.exitCode ?? 0);
  const fitsProbe = probe !== undefined && isSignalled && isAtStart && lifetime >= budget / 2;
  if (kill === undefined && !fitsProbe && !(failure !== undefined && isSignalled)) return undefined;
  const explained = missingProgram(context, container, failure) ?? refusedPassword(context, failure);
  if (explained !== undefined) return explained;
  const known = {
    id: 'probe-kill',
    stage: 'start',
    evidence: [failure ?? [], kill ?? []].flat().map(quoted),
    look: logStep(context, container, true),
    persistsIn: (template: PodSpec) => {
      const other = findContainer(template, name) ?? spec;
      return other.image === spec.image && hasSameProbes(spec, other) && same(other.resources, spec.resources);
    },
  } as const;
  if (!isStartup && spec.startupProbe !== undefined) {
    const moreTime = isOwnWorkload(context.workload)
      ? 'probeTimeout in the StatefulDatabase'
      : 'timeoutSeconds or failureThreshold of the livenessProbe';
    return (
      wrongPort(context, container, kind, failure) ?? {
        ...known,
        which: `whose ${containerText(container)} is killed by its ${kind}`,
        why: `its startupProbe has passed, and after that it may fail to answer for only ${budget} s`,
        remedy: manualRemedy(
          `if the log shows that ${name || 'the server'} was only busy, raise ${moreTime}${thenDelete(context)}`,
        ),
      }
    );
  }
  if (probe === undefined || !isAtStart) {
    return {
      ...known,
      which: `whose ${containerText(container)} is killed by its ${kind}`,
      remedy: manualRemedy(
        `what the log shows: ${name || 'the server'} hangs, or needs more time, which a startupProbe gives it`,
      ),
    };
  }
  const handler = Object.entries(probe).filter(([field]) => [...HANDLERS, 'timeoutSeconds'].includes(field));
  const allowed = Math.max(START_SECONDS, 4 * budget);
  const startupProbe = { ...Object.fromEntries(handler), periodSeconds: 10, failureThreshold: Math.ceil(allowed / 10) };
  return (
    wrongPort(context, container, kind, failure) ?? {
      ...known,
      which: `whose ${containerText(container)} is killed by its ${kind} before it has started`,
      why:
        `the probe gives it ${budget} s; a server that replays a log or loads data needs longer,` +
        ' and begins again each time',
      remedy: templateChange(context.workload, {
        words: `a startupProbe that gives ${name} more time`,
        ...(HANDLERS.some((each) => each in probe) && {
          command: containerPatch(context, container, { startupProbe }),
        }),
        cost: `gives it ${durationText(allowed)} to start`,
        container: name,
      }),
    }
  );
}

/** Running containers whose readiness probe keeps failing. */
export const readiness: CauseRule = (context) => {
  const { pod, name, workload, live } = context;
  if (podPhase(pod) !== 'Running' || isReady(pod)) return undefined;
  const container = liveContainers(pod).find((each) => !each.isInit && !each.isReady);
  const condition = conditionOf(pod, 'Ready') ?? {};
  const since = secondsIn(condition.lastTransitionTime) || (container?.runsSince ?? NaN);
  const startup = container?.spec.startupProbe;
  const delay = container?.spec.readinessProbe?.initialDelaySeconds ?? 0;
  const failure = container && failureOf(eventsOf(context, container), /^(?:Readiness|Startup) probe/);
  const evidence = failure ? [quoted(failure)] : conditionEvidence(name, condition);
  const known = { id: 'probe', stage: 'start', evidence } as const;
  if (container === undefined) return isLate(context, since) ? readinessGate(context, known) : undefined;
  const hasLostReadiness = since > (container.runsSince ?? Infinity) + 1 && container.restarts === 0;
  const wasReady = hasLostReadiness || hasSuccessor(context);
  const lacking = wasReady ? undefined : missingProgram(context, container, failure);
  if (lacking !== undefined) return lacking;
  const closed = wasReady ? undefined : wrongPort(context, container, 'readinessProbe', failure);
  const look = logStep(context, container);
  if (!isLate(context, since, PATIENCE + delay)) {
    const lasted = `that has lasted ${durationText(live.now - since)}`;
    const why =
      container.restarts > 1
        ? `${lasted}, and it has restarted ${container.restarts} times`
        : `${lasted}: ask again if it stays so`;
    const which = closed?.which ?? `whose ${containerText(container)} runs and is not ready`;
    const young: Cause = { ...known, id: 'young', which, why, movesUntil: since + delay };
    const isDoubtful = closed !== undefined || container.restarts > 0 || hasLostReadiness;
    return isDoubtful
      ? { ...young, look: logStep(context, container, container.restarts > 1), isUndecided: true }
      : young;
  }
  const explained = closed ?? refusedPassword(context, failure);
  if (explained !== undefined) return explained;
  const allowedUntil = (container.runsSince ?? NaN) + secondsUntilFailure(startup ?? {});
  if (startup !== undefined && !container.hasStarted && live.now < allowedUntil) {
    const why = `its startupProbe allows ${durationText(allowedUntil - live.now)} more`;
    return { ...known, which: 'which is still starting', why, look, movesUntil: allowedUntil, isUndecided: true };
  }
  const which = `whose ${containerText(container)} runs and ${wasReady ? 'is no longer' : 'does not become'} ready`;
  const lock = manualUnlock(workload);
  if (lock !== undefined) {
    const why = `when ${lock.event}, ${lock.effect}; deleting the pod does not help`;
    return { ...known, id: 'locked', which, why, look, remedy: manualRemedy(lock.action) };
  }
  const isOutside = wasReady || hasReadyTwin(context);
  const isClosed = !isOutside && /connection refused/.test(failure?.message ?? '');
  const stopped = wasReady ? scaledDownAt(context, since) : undefined;
  return {
    ...known,
    which,
    ...(isOutside && {
      why:
        `${wasReady ? 'it was' : 'another pod is'} ready with this template,` +
        ' so deleting the pod is unlikely to help',
    }),
    evidence: [...evidence, ...(stopped === undefined ? [] : [quoted(stopped)])],
    look,
    remedy: {
      ...manualRemedy(
        [
          `what ${name} needs to become ready`,
          ...(stopped === undefined ? [] : [`${stopped.about.name} was scaled to 0 just before it failed`]),
          ...(isClosed
            ? [`if it listens on another port, correct the port of the readinessProbe${thenDelete(context)}`]
            : []),
        ].join('; '),
      ),
      key: `probe ${container.name}`,
    },
    persistsIn: (template) =>
      isOutside && hasSameProbes(container.spec, findContainer(template, container.name) ?? container.spec),
    ...(!isOutside && { prefersUndo: true }),
  };
};

const conditionEvidence = (pod: string, { reason = '', message }: AnyCondition): Evidence[] =>
  message === undefined ? [] : [{ object: `Pod ${pod}`, reason, message }];

/** A Deployment of the namespace that lost its last pod in the two minutes before this time. */
const scaledDownAt = ({ live, workload }: ExistingPod, time: number): LiveEvent | undefined =>
  eventsOfNamespace(live, workload.namespace).find(
    ({ reason, message, last }) =>
      reason === 'ScalingReplicaSet' && / to 0\b/.test(message) && last <= time && time - last < 120,
  );

function readinessGate({ pod }: ExistingPod, known: Pick<Cause, 'id' | 'stage' | 'evidence'>): Cause {
  const gates = (podSpec(pod).readinessGates ?? [])
    .map((gate) => gate.conditionType)
    .filter((type) => conditionOf(pod, type)?.status !== 'True');
  if (gates.length === 0) return { ...known, which: 'which is not ready', isUndecided: true };
  return {
    ...known,
    id: 'readiness-gate',
    which: `whose readiness gate ${gates.join(', ')} is not open`,
    remedy: manualRemedy('the controller that sets this condition, such as a load balancer controller: see its log'),
  };
}
