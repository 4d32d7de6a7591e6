/**
 * The parts of the input that report a problem, and that no diagnosis of a workload accounts for: warnings, the status
 * of other objects, and lines of text. They are quoted, so that the answer never speaks for what was not understood.
 */
import type { Diagnosed } from './missing';
import { isAccountedFor } from './warnings';
import { plural } from '../../base/format';
import { classNameOf } from '../../manifest/claims';
import type { Location } from '../../manifest/diagnostic';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';
import { quoted } from '../causes/cause';
import { PATIENCE } from '../live/clock';
import type { Named } from '../live/events';
import { eventOf, eventsAbout } from '../live/events';
import { createdAt, isTerminating, metadataOf, nameOf, seconds, specOf, statusOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { claimNamesIn, hasEnded, liveContainers, nodeNameOf, podPhase } from '../live/pod';
import { ROLLING_KINDS, workloadOfEvent } from '../live/workload';
import type { PastedLine } from '../messages';
import { isTrouble } from '../messages/trouble';
import type { Evidence, Unread, WorkloadDiagnosis } from '../report';
import { TROUBLED } from '../report';

interface Quotation extends Evidence {
  readonly where: Location;
}

const MOST_QUOTATIONS = 8;
const LONGEST_QUOTATION = 500;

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
    message !== '' && (messages.has(message) || answered.some((each) => each.message.endsWith(message)));
  const all = [...warnings(live, isTroubled), ...statuses(live, diagnosed, isTroubled), ...troubleIn(lines)];
  const distinct = [
    ...groupedBy(
      all.filter((each) => !isShown(each)),
      keyOfQuotation,
    ).values(),
  ].map(([one]) => one);
  if (distinct.length === 0) return [];
  const count = distinct.length === 1 ? 'a warning or error' : `${distinct.length} warnings or errors`;
  const more = distinct.length - MOST_QUOTATIONS;
  return [
    {
      kind: '',
      name: 'the input',
      namespace: diagnosed[0]?.workload.namespace ?? lines[0]?.namespace ?? 'default',
      where: distinct[0].where,
      state: 'UNDECIDED',
      what: `has ${count} that this diagnosis does not explain`,
      why: more > 0 ? [`the first ones follow, and it has ${plural(more, 'other')}`] : [],
      evidence: distinct.slice(0, MOST_QUOTATIONS).map(({ where: _, message, ...rest }) => ({
        ...rest,
        message: message.length > LONGEST_QUOTATION ? `${message.slice(0, LONGEST_QUOTATION)}...` : message,
      })),
      steps: [],
    },
  ];
}

/** A log repeats an error with other times and numbers. */
const keyOfQuotation = ({ reason, message }: Quotation): string => `${reason} ${message}`.replace(/\d+/g, '0');

/** The lines that mean nothing to `diagnose`, and have no word of a warning or an error. */
export const unreadIn = (lines: readonly PastedLine[]): Unread[] =>
  [
    ...groupedBy(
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
  const keyOf = ({ kind, namespace, name }: Named): string => `${kind} ${namespace} ${name}`;
  const keys = new Set(
    diagnosed
      .filter(({ found }) => TROUBLED.includes(found.state))
      .flatMap(({ workload, workload: { namespace, pods, object: whole = {} } }) => [
        workload,
        ...pods.map((pod) => ({ kind: 'Pod', namespace, name: nameOf(pod) })),
        ...[
          ...pods.flatMap((pod) => claimNamesIn(specOf(pod))),
          ...list(specOf(whole), 'volumeClaimTemplates').map((template) => `${nameOf(template)}-${workload.name}-`),
        ].map((name) => ({ kind: 'PersistentVolumeClaim', namespace, name })),
      ])
      .map(keyOf),
  );
  return (about) => keys.has(keyOf(workloadOfEvent(about))) || keys.has(keyOf(about).replace(/\d+$/, ''));
}

const warnings = (live: LiveObjects, isTroubled: IsTroubled): Quotation[] =>
  live
    .ofKind('Event')
    .map((source) => ({ source, event: eventOf(source) }))
    .filter(({ event }) => event.isWarning && !isAccountedFor(live, event, isTroubled))
    .map(({ source, event }) => ({ ...quoted(event), where: source.at() }));

/** The causes of a stuck pod have looked at these. */
const AROUND_PODS = ['Node', 'VolumeAttachment', 'Namespace'];

/** The status of every object whose kind has no diagnosis of its own. */
function statuses(live: LiveObjects, diagnosed: readonly Diagnosed[], isTroubled: IsTroubled): Quotation[] {
  const running = live.ofKind('Pod').filter(({ raw }) => !hasEnded(raw));
  const nodes = new Set(running.map(({ raw }) => nodeNameOf(raw)));
  const isStopped = ({ workload }: Diagnosed): boolean => specOf(workload.object ?? {}).replicas === 0;
  const mayLackPods = running.length === 0 && (diagnosed.length === 0 || !diagnosed.every(isStopped));
  const mayBeUsed = (node: string): boolean => mayLackPods || nodes.has('') || nodes.has(node);
  const hasTrouble = diagnosed.some(({ found }) => TROUBLED.includes(found.state));
  const moving = new Set(diagnosed.flatMap(({ workload, found }) => (found.state === 'MOVES' ? workload.pods : [])));
  const problemOf = (source: WrittenObject): Problem | undefined => {
    const { kind, name, raw } = source;
    if ([...ROLLING_KINDS, 'ReplicaSet', 'Job', 'Event'].includes(kind) || isTroubled(source)) return undefined;
    if (kind === 'Pod') return moving.has(raw) ? refusalOf(raw) : restartsOf(live, raw);
    if ((hasTrouble && AROUND_PODS.includes(kind)) || (kind === 'Node' && !mayBeUsed(name))) return undefined;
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
  const [reason, message] = [text(statusOf(pod), 'reason'), text(statusOf(pod), 'message')];
  const isRefused = podPhase(pod) === 'Failed' && !/^(?:|Evicted|Terminated|(?:Node)?Shutdown)$/.test(reason);
  return isRefused ? { reason, message } : undefined;
}

/** Fewer restarts add up with the reboots of a node. */
const MANY_RESTARTS = 5;

/** A container that keeps crashing is ready for a while in between. */
function restartsOf({ now, applied }: LiveObjects, pod: JsonObject): Problem | undefined {
  const { restarts } =
    liveContainers(pod).find(
      (each) =>
        each.isReady &&
        !each.isInit &&
        each.restarts >= MANY_RESTARTS &&
        now - seconds(each.ended ?? {}, 'finishedAt') < PATIENCE,
    ) ?? {};
  return restarts === undefined || applied.length > 0
    ? undefined
    : { reason: 'Restarted', message: `it is ready, but has just restarted, and ${restarts} times in all` };
}

function claimProblem(live: LiveObjects, claim: WrittenObject): Problem | undefined {
  const { raw } = claim;
  const phase = text(statusOf(raw), 'phase');
  const isRecent = (time: number): boolean => live.now - time < PATIENCE;
  if (isTerminating(raw)) {
    const isNew = isRecent(seconds(metadataOf(raw), 'deletionTimestamp'));
    return isNew ? undefined : { reason: 'Terminating', message: '' };
  }
  if (phase !== 'Pending') return statusProblem(raw);
  const waitsForPod =
    live.find('StorageClass', classNameOf(raw) ?? '')?.volumeBindingMode === 'WaitForFirstConsumer' ||
    eventsAbout(live, claim)[0]?.reason === 'WaitForFirstConsumer';
  const maySoonBind = isRecent(createdAt(raw)) || live.applied.length > 0;
  return waitsForPod || maySoonBind ? undefined : { reason: phase, message: '' };
}

/** The names of conditions by convention (kubernetes/community, api-conventions.md), and those of nodes. */
const GOOD = /^(?:Ready|Available|Healthy|Synced|Reconciled)$/;
const BAD = /(?:Error|Failed|Failure|Degraded|Stalled|Pressure|Unavailable)$/;

function statusProblem(whole: JsonObject): Problem | undefined {
  const status = statusOf(whole);
  const condition = list(status, 'conditions').find((each) =>
    each.status === 'True' ? BAD.test(text(each, 'type')) : GOOD.test(text(each, 'type')),
  );
  if (condition !== undefined) {
    const message = text(condition, 'message') || text(condition, 'reason');
    return { reason: `${text(condition, 'type')}=${text(condition, 'status')}`, message };
  }
  const valueOf = (name: string): string =>
    text(status, name) || text(object(status, name), 'status') || text(object(status, name), 'message');
  const field = Object.keys(status)
    .filter((name) => /^(?:phase|state|status|health|\w*[eE]rror|\w+Status)$/.test(name))
    .find((name) => (/error$/i.test(name) ? valueOf(name) !== '' : isTrouble(valueOf(name))));
  if (field === undefined) return undefined;
  return { reason: `status.${field}`, message: `${valueOf(field)} ${text(status, 'message')}`.trim() };
}
