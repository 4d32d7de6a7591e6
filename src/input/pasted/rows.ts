/** Objects from single lines: rows of kubectl's tables, with or without their headings, and messages of events. */
import { AGE, parseAge, toTimestamp } from './times';
import { UNNAMED_POD } from '../../diagnose/live/events';
import type { ContainerState, ObjectMeta, PodStatus } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';

/** The context of a line. */
export interface LineContext {
  /** The time that ages count back from. */
  readonly now: number;
  /** Absent if no command and no other object names it. */
  readonly namespace?: string;
  /** The pod whose log the command above prints. */
  readonly logOf?: string;
  /** The object that is described, if it is known. */
  readonly about?: { readonly kind: string; readonly name: string };
}

type Cells = { readonly [name: string]: string | undefined };
type Row = readonly [pattern: RegExp, toObject: (cells: Cells, context: LineContext) => JsonObject];

const NAME = '[a-z\\d][a-z\\d.-]{0,252}';
const NAMESPACE = `(?:(?<namespace>${NAME}) )?`;
const LAST_SEEN = `(?<age>${AGE})(?: \\(x\\d+ over \\S+\\))?`;
const row = (pattern: string): RegExp => new RegExp(`^${pattern}`);

function rowMetadata({ name, namespace, age, status, labels }: Cells, context: LineContext): ObjectMeta {
  return {
    name,
    namespace: namespace ?? context.namespace,
    ...(age !== undefined && { creationTimestamp: toTimestamp(context.now - parseAge(age)) }),
    ...(labels !== undefined && { labels: Object.fromEntries(labels.split(',').map((label) => label.split('='))) }),
    // A table does not say since when.
    ...(status === 'Terminating' && { deletionTimestamp: '' }),
  };
}

const ENDED = ['Error', 'OOMKilled', 'Completed', 'ContainerStatusUnknown', 'StartError', 'ContainerCannotRun'];

/** Reasons for which a kubelet refuses or ends a whole pod (pkg/kubelet: lifecycle, eviction, nodeshutdown). */
const FAILED =
  /^(?:Evicted|OutOf\w+|Sysctl\w+|\w+A(?:dmission|ffinity)Error|NodeAffinity|(?:Node)?Shutdown|Terminated)$/;

/** The reverse of printers/internalversion/printers.go:printPod. */
function podStatus({ status = '', ready, all, restarts, restarted, age }: Cells, now: number): PodStatus {
  const timestamp = (ago: string): string => toTimestamp(now - parseAge(ago));
  const isReady = status === 'Running' && ready === all;
  const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }];
  if (['Pending', 'SchedulingGated'].includes(status)) return { phase: 'Pending', reason: status };
  if (['Terminating', 'Unknown'].includes(status)) return { phase: 'Running', reason: status };
  if (FAILED.test(status)) return { phase: 'Failed', reason: status };
  const reason = status.replace(/^Init:/, '');
  const restartCount = Number(restarts);
  const isOver = ENDED.includes(reason);
  let state: ContainerState = isOver ? { terminated: { reason } } : { waiting: { reason } };
  if (reason === 'Running' || /^\d/.test(reason)) state = { running: { startedAt: timestamp(age!) } };
  const lastState =
    isReady && restarted !== undefined ? { terminated: { finishedAt: timestamp(restarted) } } : undefined;
  const containers = [{ name: '', ready: isReady, restartCount, state, lastState }];
  if (reason !== status) return { phase: 'Pending', conditions, initContainerStatuses: containers };
  const hasRun = isOver || ['Running', 'CrashLoopBackOff'].includes(reason);
  let phase = hasRun ? 'Running' : 'Pending';
  if (isOver && restartCount === 0) phase = reason === 'Completed' ? 'Succeeded' : 'Failed';
  return { phase, conditions, containerStatuses: containers };
}

const pod: Row = [
  row(
    `${NAMESPACE}(?:pod/)?(?<name>${NAME}) (?<ready>\\d+)/(?<all>\\d+) (?<status>[A-Z][\\w:/]+) (?<restarts>\\d+)` +
      `(?: \\((?:(?<restarted>${AGE})|\\S+) ago\\))? (?<age>${AGE})(?: \\S+ (?<node>${NAME}))?` +
      '(?:.* (?<labels>[\\w./-]+=[\\w./=,-]*)$)?',
  ),
  (cells, context) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: rowMetadata(cells, context),
    spec: { nodeName: cells.node },
    status: podStatus(cells, context.now),
  }),
];

const workload: Row = [
  row(
    `${NAMESPACE}(?:(?:statefulset|deployment)\\.apps/)?(?<name>${NAME}) (?<ready>\\d+)/(?<all>\\d+)` +
      `(?: (?<updated>\\d+) \\d+)? (?<age>${AGE})(?: |$)`,
  ),
  (cells, context) => ({
    apiVersion: 'apps/v1',
    kind: cells.updated === undefined ? 'StatefulSet' : 'Deployment',
    metadata: rowMetadata(cells, context),
    spec: { replicas: Number(cells.all) },
    status: { readyReplicas: Number(cells.ready), updatedReplicas: Number(cells.updated ?? cells.all) },
  }),
];

const MODES = '[A-Z,]{3,}';

const claim: Row = [
  row(
    `${NAMESPACE}(?:persistentvolumeclaim/)?(?<name>${NAME}) (?<status>Pending|Bound|Lost|Terminating(?= \\S+ \\d))` +
      `(?: (?<volume>${NAME}) \\d\\w*(?: ${MODES})?)?(?: (?<class>${NAME}))??(?: <unset>)? (?<age>${AGE})(?: \\w+)?$`,
  ),
  (cells, context) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: rowMetadata(cells, context),
    spec: { volumeName: cells.volume, storageClassName: cells.class },
    status: { phase: cells.status === 'Terminating' ? 'Bound' : cells.status },
  }),
];

const volume: Row = [
  row(
    `(?:persistentvolume/)?(?<name>${NAME}) \\d\\w* ${MODES} (?<policy>Retain|Delete) (?<phase>[A-Z]\\w+) ` +
      `(?<namespace>${NAME})/(?<claim>${NAME})`,
  ),
  ({ name, policy, phase, namespace, claim: holder }) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: { persistentVolumeReclaimPolicy: policy, claimRef: { namespace, name: holder } },
    status: { phase },
  }),
];

const node: Row = [
  row(
    `(?:node/)?(?<name>${NAME}) (?:Ready|(?<not>NotReady|Unknown))(?<cordoned>,SchedulingDisabled)? \\S+ ${AGE} v\\d`,
  ),
  ({ name, not, cordoned }) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    spec: { unschedulable: cordoned !== undefined },
    status: { conditions: [{ type: 'Ready', status: not === undefined ? 'True' : 'Unknown' }] },
  }),
];

const KINDS = ['Pod', 'StatefulSet', 'ReplicaSet', 'Deployment', 'DaemonSet', 'Job', 'PersistentVolumeClaim', 'Node'];
const CLAIM_REASONS = [
  'ProvisioningFailed',
  'FailedBinding',
  'ExternalProvisioning',
  'WaitForFirstConsumer',
  'Provisioning',
  'ProvisioningSucceeded',
  'VolumeResizeFailed',
];

/** For an event that does not say what it is about. Words in capitals stand for names that the reader knows. */
function guessInvolvedObject(reason: string, message: string, { about }: LineContext): { kind: string; name: string } {
  if (about !== undefined && about.kind !== 'Pod') return about;
  if (CLAIM_REASONS.includes(reason)) return { kind: 'PersistentVolumeClaim', name: 'CLAIM' };
  const set = /in StatefulSet (\S+)/.exec(message)?.[1];
  if (set === undefined && !reason.endsWith('Create')) {
    const name = /(?:for|in) pod "?([a-z\d.-]+)_/.exec(message)?.[1] ?? about?.name ?? UNNAMED_POD;
    return { kind: 'Pod', name };
  }
  const replicaSet = /pods "(\S+)-\w*" is forbidden/.exec(message)?.[1];
  if (set === undefined) return { kind: 'ReplicaSet', name: replicaSet ?? 'DEPLOYMENT' };
  return { kind: 'StatefulSet', name: set };
}

function toEvent(
  { namespace, type = 'Warning', reason = '', age = '', message = '', kind, name }: Cells,
  context: LineContext,
): JsonObject {
  const named = kind && {
    kind: KINDS.find((candidate) => candidate.toLowerCase() === kind.toLowerCase()) ?? kind,
    name,
  };
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { namespace: namespace ?? context.namespace },
    involvedObject: named || guessInvolvedObject(reason, message, context),
    type,
    reason,
    message,
    lastTimestamp: toTimestamp(context.now - parseAge(age)),
  };
}

const EVENT = '(?<type>Normal|Warning) (?<reason>\\w+)';
/** The column From, such as `kubelet, node-1`. */
const SOURCE = '(?:\\{[^}]*\\}|[^\\s,]+(?:, \\S+| [\\w.-][a-zA-Z\\d.-]*_\\S+)?)';

/** The words of the scheduler, the controllers and the kubelet, with the reason of their event. */
const MESSAGES: readonly (readonly [reason: string, message: RegExp])[] = [
  ['FailedScheduling', /0\/\d+ nodes are available.*|pod has unbound immediate PersistentVolumeClaims.*/],
  [
    'FailedCreate',
    /[Cc]reate (?:Pod|Claim) \S+ (?:for Pod \S+ )?in StatefulSet \S+ failed error: .*|Error creating: .*/,
  ],
  ['FailedAttachVolume', /(?:Multi-Attach error|AttachVolume\.Attach failed) for volume .*/],
  ['FailedMount', /MountVolume\.\w+ failed for volume .*|Unable to (?:attach or )?mount volumes\b.*/],
  ['FailedCreatePodSandBox', /Failed to create pod sandbox: .*/],
  ['Failed', /(?:Failed to pull|Back-off pulling) image ".*|Container image "\S+" is not present with pull policy.*/],
  ['Failed', /Error: (?:(?:secret|configmap) "\S+" not found|couldn't find key .*|container has runAsNonRoot .*)/],
  ['InspectFailed', /Failed to inspect image ".*|short name mode is enforcing, but image name .*/],
  ['BackOff', /[Bb]ack-off (?:\w+ )?restarting failed container.*/],
  ['Unhealthy', /(?:Readiness|Liveness|Startup) probe (?:failed|errored)\b.*/],
  [
    'ProvisioningFailed',
    /storageclass\.storage\.k8s\.io "\S+" not found|failed to provision volume with StorageClass .*/,
  ],
  ['FailedBinding', /no persistent volumes available for this claim.*/],
];

const ROWS: readonly Row[] = [
  [row(`${NAMESPACE}${LAST_SEEN} ${EVENT} (?<kind>\\w+)/(?<name>\\S+) (?<message>.*)`), toEvent],
  [row(`${EVENT} ${LAST_SEEN} ${SOURCE} (?<message>.*)`), toEvent],
  // Before kubectl 1.8, `get events` and `describe` began with two ages and a count.
  [
    row(
      `${NAMESPACE}(?<age>${AGE}) ${AGE} \\d+ (?<name>${NAME}?)(?:\\.[\\da-f]{16})? (?<kind>[A-Z]\\w+) ` +
        `(?:spec\\S+ )?${EVENT} ${SOURCE} (?<message>.*)`,
    ),
    toEvent,
  ],
  [row(`${AGE} (?<age>${AGE}) \\d+ ${SOURCE} (?:spec\\S+ )?${EVENT} (?<message>.*)`), toEvent],
  pod,
  workload,
  claim,
  volume,
  node,
];

/** The object of a row of a table, or the event of a bare message. Undefined for other lines. */
export function parseRow(line: string, context: LineContext): JsonObject | undefined {
  const words = line.trim().replace(/\s+/g, ' ');
  for (const [pattern, toObject] of ROWS) {
    const cells = pattern.exec(words)?.groups;
    if (cells !== undefined) return toObject(cells, context);
  }
  for (const [reason, pattern] of MESSAGES) {
    const message = pattern.exec(words)?.[0];
    if (message !== undefined) return toEvent({ reason, message }, context);
  }
  return undefined;
}
