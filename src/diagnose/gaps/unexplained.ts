/**
 * The parts of the input that report a problem, and that no diagnosis of a workload accounts for: warnings, the status
 * of other objects, and lines of text. They are quoted, so that the answer never speaks for what was not understood.
 */
import type { Diagnosed } from './missing';
import { isAccountedFor } from './warnings';
import { plural } from '../../base/format';
import { typed } from '../../manifest/api/typed';
import { classNameOf } from '../../manifest/claims';
import type { Location } from '../../manifest/diagnostic';
import { type JsonObject, objectOrEmpty } from '../../manifest/json';
import { metadataOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { claimNames, claimTemplates, podSpec, setSpec } from '../../manifest/workloads';
import { quoted } from '../causes/cause';
import { PATIENCE } from '../live/clock';
import type { Named } from '../live/events';
import { eventOf, eventsAbout, objectKey } from '../live/events';
import { createdAt, isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, liveContainers, nodeNameOf, podPhase } from '../live/pod';
import { commonStatus, podStatus } from '../live/status';
import { secondsIn } from '../live/time';
import { ROLLING_KINDS, workloadOfEvent } from '../live/workload';
import type { PastedLine } from '../live/pasted-line';
import { isTrouble } from '../messages/trouble';
import type { Evidence, Unread, WorkloadDiagnosis } from '../report';
import { TROUBLED } from '../report';
import { linear } from '../../manifest/linear';

interface Quotation extends Evidence {
  readonly where: Location;
}

const MAX_QUOTATIONS = 8;
const MAX_QUOTATION_LENGTH = 500;

/** @param shown the evidence that the answer has already */
export function unexplained(
  live: LiveObjects,
  diagnosed: readonly Diagnosed[],
  lines: readonly PastedLine[],
  shown: readonly Evidence[],
): WorkloadDiagnosis[] {
  const isTroubled = troubledIn(diagnosed);
  const messages = new Set(shown.map(({ message }) => message));
  const answered = shown.filter(({ object: source }) => source === 'the input');
  const isShown = ({ message }: Quotation): boolean =>
    message !== '' && (messages.has(message) || answered.some((evidence) => evidence.message.endsWith(message)));
  const all = [...warnings(live, isTroubled), ...statuses(live, diagnosed, isTroubled), ...troubleIn(lines)];
  const distinct = [
    ...Map.groupBy(
      all.filter((quotation) => !isShown(quotation)),
      keyOfQuotation,
    ).values(),
  ].map(([one]) => one);
  if (distinct.length === 0) return diagnosed.length + shown.length === 0 ? pastWarning(live) : [];
  const count = distinct.length === 1 ? 'a warning or error' : `${distinct.length} warnings or errors`;
  const more = distinct.length - MAX_QUOTATIONS;
  return [
    {
      kind: '',
      name: 'the input',
      namespace: diagnosed[0]?.workload.namespace ?? lines[0]?.namespace ?? 'default',
      where: distinct[0].where,
      state: 'UNDECIDED',
      what: `has ${count} that this diagnosis does not explain`,
      why: more > 0 ? [`the first ones follow, and it has ${plural(more, 'other')}`] : [],
      evidence: distinct.slice(0, MAX_QUOTATIONS).map(({ where: _, message, ...rest }) => ({
        ...rest,
        message: message.length > MAX_QUOTATION_LENGTH ? `${message.slice(0, MAX_QUOTATION_LENGTH)}...` : message,
      })),
      steps: [],
    },
  ];
}

/** For an input of nothing but events, in which later ones show that each warning is over. */
function pastWarning(live: LiveObjects): WorkloadDiagnosis[] {
  const source = live.ofKind('Event').find((object) => eventOf(object).isWarning);
  if (source === undefined) return [];
  const event = eventOf(source);
  const what = `has got past ${event.reason}, and events do not show whether it is ready`;
  return [
    { ...event.about, where: source.at(), state: 'UNDECIDED', what, why: [], evidence: [quoted(event)], steps: [] },
  ];
}

/** A log repeats an error with other times and numbers. */
const keyOfQuotation = ({ reason, message }: Quotation): string => `${reason} ${message}`.replace(/\d+/g, '0');

/** The lines that mean nothing to `diagnose`, and have no word of a warning or an error. */
export const unreadIn = (lines: readonly PastedLine[]): Unread[] =>
  [
    ...Map.groupBy(
      lines.filter((line) => !isTrouble(line.text)),
      ({ where }) => where.file,
    ).values(),
  ].map((own) => ({
    where: own[0].where,
    lines: own.length,
  }));

const troubleIn = (lines: readonly PastedLine[]): Quotation[] =>
  lines
    .filter((line) => isTrouble(line.text))
    .map(({ text: message, where }) => ({ object: 'the input', reason: `line ${where.line}`, message, where }));

type IsTroubled = (about: Named) => boolean;

/** Workloads that are stuck or undecided, with their pods and claims. Their diagnosis is no reassurance. */
function troubledIn(diagnosed: readonly Diagnosed[]): IsTroubled {
  const keys = new Set(
    diagnosed
      .filter(({ found }) => TROUBLED.includes(found.state))
      .flatMap(({ workload, workload: { namespace, pods, object = {} } }) => [
        workload,
        ...pods.map((pod) => ({ kind: 'Pod', namespace, name: objectName(pod) })),
        ...[
          ...pods.flatMap((pod) => claimNames(podSpec(pod))),
          ...claimTemplates(object).map((template) => `${objectName(template)}-${workload.name}-`),
        ].map((name) => ({ kind: 'PersistentVolumeClaim', namespace, name })),
      ])
      .map(objectKey),
  );
  return (about) =>
    keys.has(objectKey(workloadOfEvent(about))) || keys.has(objectKey(about).replace(linear(/\d+$/), ''));
}

const warnings = (live: LiveObjects, isTroubled: IsTroubled): Quotation[] =>
  live
    .ofKind('Event')
    .map((source) => ({ source, event: eventOf(source) }))
    .filter(({ event }) => event.isWarning && !isAccountedFor(live, event, isTroubled))
    .map(({ source, event }) => ({ ...quoted(event), where: source.at() }));

/** The causes of a stuck pod have looked at these. */
const AROUND_PODS = ['VolumeAttachment', 'Namespace'];

/** The status of every object whose kind has no diagnosis of its own. */
function statuses(live: LiveObjects, diagnosed: readonly Diagnosed[], isTroubled: IsTroubled): Quotation[] {
  const running = live.ofKind('Pod').filter(({ raw }) => !hasEnded(raw));
  const nodes = new Set(running.map(({ raw }) => nodeNameOf(raw)));
  const isStopped = ({ workload }: Diagnosed): boolean => setSpec(workload.object).replicas === 0;
  const mayLackPods = running.length === 0 && (diagnosed.length === 0 || !diagnosed.every(isStopped));
  const mayBeUsed = (node: string): boolean => mayLackPods || nodes.has('') || nodes.has(node);
  const troubled = diagnosed.filter(({ found }) => TROUBLED.includes(found.state));
  const troubledNodes = new Set(troubled.flatMap(({ workload }) => workload.pods.map(nodeNameOf)));
  const isExplained = (node: string): boolean => troubledNodes.has(node) || troubledNodes.has('');
  const moving = new Set(diagnosed.flatMap(({ workload, found }) => (found.state === 'MOVES' ? workload.pods : [])));
  const problemOf = (source: WrittenObject): Problem | undefined => {
    const { kind, name, raw } = source;
    if ([...ROLLING_KINDS, 'ReplicaSet', 'Job', 'Event'].includes(kind) || isTroubled(source)) return undefined;
    if (kind === 'Pod') return moving.has(raw) ? refusalOf(raw) : restartsOf(live, raw);
    if (troubled.length > 0 && AROUND_PODS.includes(kind)) return undefined;
    if (kind === 'Node' && (isExplained(name) || !mayBeUsed(name))) return undefined;
    return kind === 'PersistentVolumeClaim' ? claimProblem(live, source) : statusProblem(raw);
  };
  return [...Object.values(live.manifests).flat(), ...live.custom].flatMap((source: WrittenObject) => {
    const problem = problemOf(source);
    return problem === undefined ? [] : [{ object: `${source.kind} ${source.name}`, ...problem, where: source.at() }];
  });
}

type Problem = Omit<Evidence, 'object'>;

/** The controller replaces a pod that its kubelet has refused, but the next one may fare no better. */
function refusalOf(pod: JsonObject): Problem | undefined {
  const reason = podStatus(pod).reason ?? '';
  const message = podStatus(pod).message ?? '';
  const isRefused = podPhase(pod) === 'Failed' && !/^(?:|Evicted|Terminated|(?:Node)?Shutdown)$/.test(reason);
  return isRefused ? { reason, message } : undefined;
}

/** Fewer restarts add up with the reboots of a node. */
const MANY_RESTARTS = 5;

/** A container that keeps crashing is ready for a while in between. */
function restartsOf({ now, applied }: LiveObjects, pod: JsonObject): Problem | undefined {
  const { restarts } =
    liveContainers(pod).find(
      (container) =>
        container.isReady &&
        !container.isInit &&
        container.restarts >= MANY_RESTARTS &&
        now - secondsIn(container.ended?.finishedAt) < PATIENCE,
    ) ?? {};
  if (restarts === undefined || applied.length > 0) return undefined;
  return { reason: 'Restarted', message: `it is ready, but has just restarted, and ${restarts} times in all` };
}

function claimProblem(live: LiveObjects, claim: WrittenObject): Problem | undefined {
  const { raw } = claim;
  const phase = commonStatus(raw).phase ?? '';
  const isRecent = (time: number): boolean => live.now - time < PATIENCE;
  if (isTerminating(raw)) {
    const isNew = isRecent(secondsIn(metadataOf(raw).deletionTimestamp));
    return isNew ? undefined : { reason: 'Terminating', message: '' };
  }
  if (phase !== 'Pending') return statusProblem(raw);
  const waitsForPod =
    typed(live.find('StorageClass', classNameOf(raw) ?? ''), 'StorageClass').volumeBindingMode ===
      'WaitForFirstConsumer' || eventsAbout(live, claim)[0]?.reason === 'WaitForFirstConsumer';
  const maySoonBind = isRecent(createdAt(raw)) || live.applied.length > 0;
  return waitsForPod || maySoonBind ? undefined : { reason: phase, message: '' };
}

/** The names of conditions by convention (kubernetes/community, api-conventions.md), and the conditions of nodes. */
const GOOD = /^(?:Ready|Available|Healthy|Synced|Reconciled)$/;
const BAD = /(?:Error|Failed|Failure|Degraded|Stalled|Pressure|Unavailable)$/;

export function statusProblem(object: JsonObject): Problem | undefined {
  const status = commonStatus(object);
  const condition = (status.conditions ?? []).find((each) =>
    // The conditions of an Application of Argo CD have no status.
    (each.status || 'True') === 'True' ? BAD.test(each.type ?? '') : GOOD.test(each.type ?? ''),
  );
  if (condition !== undefined) {
    const message = condition.message || (condition.reason ?? '');
    return { reason: [condition.type, condition.status].filter(Boolean).join('='), message };
  }
  // Custom resources have fields of their own, each with a word or a nested status.
  const fields = objectOrEmpty(object.status);
  const valueOf = (name: string): string => {
    const value = fields[name];
    if (typeof value === 'string') return value;
    const nested = typed(value, 'AnyStatus');
    return nested.status || (nested.message ?? '');
  };
  const field = Object.keys(fields)
    .filter((name) => /^(?:phase|state|status|health|\w*[eE]rror|\w+Status)$/.test(name))
    .find((name) => (/error$/i.test(name) ? valueOf(name) !== '' : isTrouble(valueOf(name))));
  if (field === undefined) return undefined;
  return { reason: `status.${field}`, message: `${valueOf(field)} ${status.message ?? ''}`.trim() };
}
