/** Objects from the output of `kubectl describe`, which lacks uids, the names of revisions and podManagementPolicy. */
import { containerStatusOf, filled, podSpecOf, podStatusOf } from './described-pod';
import type { Field } from './fields';
import { fieldOf, fieldsIn, pairsIn, rowsIn, valueOf } from './fields';
import type { LineContext } from './rows';
import { objectsIn } from './rows';
import { dateField, secondsOf, timeText } from './times';
import { UNNAMED_POD } from '../../diagnose/live/events';
import { isTrouble } from '../../diagnose/messages/trouble';
import type { JsonObject } from '../../manifest/json';

type Fields = readonly Field[];

/** `[a b]` */
const listIn = (value: string): string[] =>
  value
    .replace(/^\[|\]$/g, '')
    .split(/[ ,]+/)
    .filter((item) => item !== '');

/** `lasts` counts from the end of the grace period, and is `<invalid>` before it. */
function deletionOf(fields: Fields, now: number): JsonObject {
  const lasts = /^Terminating \(lasts (.*)\)/.exec(valueOf(fields, 'Status'))?.[1];
  if (lasts === undefined) return {};
  const grace = parseInt(valueOf(fields, 'Termination Grace Period')) || 0;
  const stopped = /Killing\s+(\d\w+)/.exec(fieldOf(fields, 'Events').below.join('\n'))?.[1] ?? '';
  const end = lasts === '<invalid>' ? now + Math.max(1, grace - secondsOf(stopped)) : now - secondsOf(lasts);
  return { deletionTimestamp: timeText(end), deletionGracePeriodSeconds: grace };
}

function metadataOf(fields: Fields, now: number): JsonObject {
  const [kind, name] = valueOf(fields, 'Controlled By').split('/');
  const { value, below } = fieldOf(fields, 'Annotations');
  const annotations = fieldsIn([value, ...below].map((line) => line.trim()));
  return filled({
    name: valueOf(fields, 'Name'),
    namespace: valueOf(fields, 'Namespace'),
    ...dateField('creationTimestamp', valueOf(fields, 'CreationTimestamp')),
    labels: pairsIn(fieldOf(fields, 'Labels')),
    annotations: Object.fromEntries(annotations.map((field) => [field.key, field.value])),
    ownerReferences: name === undefined ? [] : [{ kind, name, controller: true }],
    finalizers: listIn(valueOf(fields, 'Finalizers')),
    ...deletionOf(fields, now),
  });
}

function workloadSpecOf(fields: Fields): JsonObject {
  const template = fieldsIn(fieldOf(fields, 'Pod Template').below);
  return {
    replicas: parseInt(valueOf(fields, 'Replicas')) || 0,
    selector: { matchLabels: pairsIn({ key: '', value: '', below: valueOf(fields, 'Selector').split(',') }) },
    template: { metadata: { labels: pairsIn(fieldOf(template, 'Labels')) }, spec: podSpecOf(template) },
  };
}

/** From `3 desired | 2 total`. */
const countOf = (fields: Fields, word: string): number =>
  Number(new RegExp(`(\\d+) ${word}`).exec(valueOf(fields, 'Replicas'))?.[1] ?? 0);

function setOf(fields: Fields): JsonObject {
  const { value: type, below } = fieldOf(fields, 'Update Strategy');
  const written = valueOf(fieldsIn(below), 'Partition');
  // Old versions of kubectl print the address of the number.
  const partition = /^\d{1,6}$/.test(written) ? Number(written) : 0;
  return {
    spec: {
      ...workloadSpecOf(fields),
      updateStrategy: { type: type || 'RollingUpdate', ...(written !== '' && { rollingUpdate: { partition } }) },
      volumeClaimTemplates: claimTemplatesIn(fieldsIn(fieldOf(fields, 'Volume Claims').below)),
    },
    status: { replicas: countOf(fields, 'total') },
  };
}

function claimTemplatesIn(fields: Fields): JsonObject[] {
  const starts = fields.flatMap(({ key }, at) => (key === 'Name' ? [at] : []));
  return starts.map((start, index) => {
    const own = fields.slice(start, starts[index + 1]);
    return {
      metadata: { name: valueOf(own, 'Name') },
      spec: filled({
        accessModes: listIn(valueOf(own, 'Access Modes')),
        storageClassName: valueOf(own, 'StorageClass'),
        resources: { requests: filled({ storage: valueOf(own, 'Capacity') }) },
      }),
    };
  });
}

const deploymentOf = (fields: Fields): JsonObject => ({
  spec: workloadSpecOf(fields),
  status: {
    replicas: countOf(fields, 'total'),
    readyReplicas: countOf(fields, 'available'),
    updatedReplicas: countOf(fields, 'updated'),
  },
});

const MODES: { readonly [mode: string]: string } = {
  RWO: 'ReadWriteOnce',
  ROX: 'ReadOnlyMany',
  RWX: 'ReadWriteMany',
  RWOP: 'ReadWriteOncePod',
};

const storageOf = (fields: Fields): JsonObject =>
  filled({
    accessModes: listIn(valueOf(fields, 'Access Modes')).map((mode) =>
      Object.hasOwn(MODES, mode) ? MODES[mode] : mode,
    ),
    storageClassName: valueOf(fields, 'StorageClass'),
  });

const conditionsOf = (fields: Fields): JsonObject[] =>
  rowsIn(fieldOf(fields, 'Conditions').below).map((row) => ({
    type: row.Type,
    status: row.Status,
    reason: row.Reason,
    message: row.Message,
    ...dateField('lastTransitionTime', row.LastTransitionTime ?? ''),
    ...dateField('lastHeartbeatTime', row.LastHeartbeatTime ?? ''),
  }));

function claimOf(fields: Fields): JsonObject {
  const volumeName = valueOf(fields, 'Volume');
  const status = valueOf(fields, 'Status');
  return {
    spec: filled({ ...storageOf(fields), volumeName }),
    status: {
      phase: status.startsWith('Terminating') ? (volumeName === '' ? 'Pending' : 'Bound') : status,
      conditions: conditionsOf(fields),
    },
  };
}

function volumeOf(fields: Fields): JsonObject {
  const [namespace, name] = valueOf(fields, 'Claim').split('/');
  const terms = [
    ...fieldOf(fields, 'Node Affinity')
      .below.join('\n')
      .matchAll(/Term \d+:\s+(\S+) in \[(.*)\]/g),
  ].map(([, key, values]) => ({ matchExpressions: [{ key, operator: 'In', values: listIn(values) }] }));
  return {
    spec: {
      ...storageOf(fields),
      capacity: { storage: valueOf(fields, 'Capacity') },
      persistentVolumeReclaimPolicy: valueOf(fields, 'Reclaim Policy'),
      ...(name !== undefined && { claimRef: { namespace, name } }),
      nodeAffinity: { required: { nodeSelectorTerms: terms } },
    },
    status: { phase: valueOf(fields, 'Status') },
  };
}

function nodeOf(fields: Fields): JsonObject {
  const taints = [valueOf(fields, 'Taints'), ...fieldOf(fields, 'Taints').below].map((line) =>
    /^([^=:]+)(?:=([^:]*))?:(\w+)$/.exec(line.trim()),
  );
  const allocatable = fieldsIn(fieldOf(fields, 'Allocatable').below).map(({ key, value }) => [key, value]);
  return {
    spec: {
      unschedulable: valueOf(fields, 'Unschedulable') === 'true',
      taints: taints.flatMap((taint) =>
        taint === null ? [] : [{ key: taint[1], value: taint[2] ?? '', effect: taint[3] }],
      ),
    },
    status: {
      conditions: conditionsOf(fields),
      ...(allocatable.length > 0 && { allocatable: Object.fromEntries(allocatable) }),
    },
  };
}

interface Kind {
  readonly kind: string;
  /** Fields that no kind before it has. */
  readonly marks: readonly string[];
  readonly apiVersion?: string;
  /** Absent if only its events are read. */
  readonly read?: (fields: Fields) => JsonObject;
}

const KINDS: readonly Kind[] = [
  { kind: 'StatefulSet', marks: ['Replicas', 'Update Strategy'], apiVersion: 'apps/v1', read: setOf },
  { kind: 'Deployment', marks: ['Replicas', 'StrategyType'], apiVersion: 'apps/v1', read: deploymentOf },
  { kind: 'ReplicaSet', marks: ['Replicas', 'Pods Status'] },
  { kind: 'DaemonSet', marks: ['Desired Number of Nodes Scheduled'] },
  { kind: 'Job', marks: ['Parallelism', 'Pods Statuses'] },
  { kind: 'Pod', marks: ['Containers'], read: (fields) => ({ spec: podSpecOf(fields), status: podStatusOf(fields) }) },
  { kind: 'PersistentVolume', marks: ['Reclaim Policy', 'Claim'], read: volumeOf },
  { kind: 'PersistentVolumeClaim', marks: ['StorageClass', 'Volume'], read: claimOf },
  { kind: 'Node', marks: ['Roles', 'Taints'], read: nodeOf },
];

export interface Described {
  /** Empty for kinds that `diagnose` does not use. */
  readonly objects: readonly JsonObject[];
  /** The indexes of the lines that these objects do not cover: the events, and text that was pasted after them. */
  readonly others: readonly number[];
  /** The context of these lines. */
  readonly around: LineContext;
}

const FIELD = /^(?:\s|[A-Z][\w -]*:(?:\s|$))/;
/** The fields that say how an object of an unknown kind is. */
const STATUS = /^Name:|^\s*(?:Message|Reason|Phase|Status|State|Health|Error):\s+\S/;

function otherLines(lines: readonly string[], isOther: (line: string) => boolean = () => false): number[] {
  let isInEvents = false;
  let isInMessage = false;
  return lines.flatMap((line, index) => {
    isInEvents ||= /^Events:|^\s*Warning\s/.test(line);
    // The further lines of a message begin in the first column.
    if (FIELD.test(line)) isInMessage = /^\s*Message:/.test(line);
    const isForeign = FIELD.test(line) ? /^\S/.test(line) && isTrouble(line.split(':')[0]) : !isInMessage;
    return isInEvents || isForeign || isOther(line) ? [index] : [];
  });
}

export function described(written: readonly string[], around: LineContext): Described {
  const lines = written.filter((line) => line.trim() !== '').map((line) => line.replaceAll('\t', '    '));
  if (!lines[0].startsWith('Name:')) {
    const others = otherLines(written, (line) => objectsIn(line, around).length > 0);
    return { objects: [fragment(lines, around)], others, around };
  }
  const fields = fieldsIn(lines.map((line) => (FIELD.test(line) ? line : `${' '.repeat(40)}${line}`)));
  const known = KINDS.find(({ marks }) => marks.every((mark) => fields.some(({ key }) => key === mark)));
  const { kind = 'Object', apiVersion = 'v1', read } = known ?? {};
  const metadata = metadataOf(fields, around.now);
  return {
    objects: read === undefined ? [] : [{ apiVersion, kind, metadata, ...read(fields) }],
    others: otherLines(written, (line) => read === undefined && STATUS.test(line)),
    around: {
      ...around,
      about: { kind, name: valueOf(fields, 'Name') },
      namespace: valueOf(fields, 'Namespace') || undefined,
    },
  };
}

/** The state of one container, without the pod around it. */
function fragment(lines: readonly string[], around: LineContext): JsonObject {
  const metadata = { name: around.about?.name ?? UNNAMED_POD, namespace: around.namespace };
  const status = { phase: 'Running', containerStatuses: [containerStatusOf('', fieldsIn(lines))] };
  return { apiVersion: 'v1', kind: 'Pod', metadata, status };
}
