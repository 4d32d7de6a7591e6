/** Objects from the output of `kubectl describe`, which lacks uids, the names of revisions and podManagementPolicy. */
import { parseContainerStatus, omitEmpty, parsePodSpec, parsePodStatus } from './described-pod';
import {
  findField,
  type Fields,
  parseFields,
  parsePairs,
  parseTable,
  subfields,
  fieldValue,
  valuesByKey,
} from './fields';
import { type LineContext, parseRow } from './rows';
import { dateField, parseAge, toTimestamp } from './times';
import { UNNAMED_POD } from '../../diagnose/live/events';
import { isTrouble } from '../../diagnose/messages/trouble';
import type { JsonObject } from '../../manifest/json';
import { linear } from '../../manifest/linear';

/** `[a b]` */
const parseList = (value: string): string[] =>
  value
    .replace(/^\[|\]$/g, '')
    .split(/[ ,]+/)
    .filter((item) => item !== '');

/** `lasts` counts from the end of the grace period, and is `<invalid>` before it. */
function parseDeletion(fields: Fields, now: number): JsonObject {
  const lasts = /^Terminating \(lasts (.*)\)/.exec(fieldValue(fields, 'Status'))?.[1];
  if (lasts === undefined) return {};
  const grace = parseInt(fieldValue(fields, 'Termination Grace Period')) || 0;
  const stopped = /Killing\s+(\d\w+)/.exec(findField(fields, 'Events').below.join('\n'))?.[1] ?? '';
  const end = lasts === '<invalid>' ? now + Math.max(1, grace - parseAge(stopped)) : now - parseAge(lasts);
  return { deletionTimestamp: toTimestamp(end), deletionGracePeriodSeconds: grace };
}

function parseMetadata(fields: Fields, now: number): JsonObject {
  const [kind, name] = fieldValue(fields, 'Controlled By').split('/');
  const { value, below } = findField(fields, 'Annotations');
  const annotations = parseFields([value, ...below].map((line) => line.trim()));
  return omitEmpty({
    name: fieldValue(fields, 'Name'),
    namespace: fieldValue(fields, 'Namespace'),
    ...dateField('creationTimestamp', fieldValue(fields, 'CreationTimestamp')),
    labels: parsePairs(findField(fields, 'Labels')),
    annotations: valuesByKey(annotations),
    ownerReferences: name === undefined ? [] : [{ kind, name, controller: true }],
    finalizers: parseList(fieldValue(fields, 'Finalizers')),
    ...parseDeletion(fields, now),
  });
}

function parseWorkloadSpec(fields: Fields): JsonObject {
  const template = subfields(fields, 'Pod Template');
  return {
    replicas: parseInt(fieldValue(fields, 'Replicas')) || 0,
    selector: { matchLabels: parsePairs({ key: '', value: '', below: fieldValue(fields, 'Selector').split(',') }) },
    template: { metadata: { labels: parsePairs(findField(template, 'Labels')) }, spec: parsePodSpec(template) },
  };
}

/** From `3 desired | 2 total`. */
const replicaCount = (fields: Fields, word: string): number =>
  Number(new RegExp(`(?<!\\d)(\\d+) ${word}`).exec(fieldValue(fields, 'Replicas'))?.[1] ?? 0);

function parseStatefulSet(fields: Fields): JsonObject {
  const { value: type, below } = findField(fields, 'Update Strategy');
  const printed = fieldValue(parseFields(below), 'Partition');
  // Old versions of kubectl print the address of the number.
  const partition = /^\d{1,6}$/.test(printed) ? Number(printed) : 0;
  return {
    spec: {
      ...parseWorkloadSpec(fields),
      updateStrategy: { type: type || 'RollingUpdate', ...(printed !== '' && { rollingUpdate: { partition } }) },
      volumeClaimTemplates: parseClaimTemplates(subfields(fields, 'Volume Claims')),
    },
    // A pod that runs may not be ready, so only a count of none is certain.
    status: {
      replicas: replicaCount(fields, 'total'),
      ...(fieldValue(fields, 'Pods Status').startsWith('0 Running') && { readyReplicas: 0 }),
    },
  };
}

function parseClaimTemplates(fields: Fields): JsonObject[] {
  const starts = fields.flatMap(({ key }, at) => (key === 'Name' ? [at] : []));
  return starts.map((start, index) => {
    const template = fields.slice(start, starts[index + 1]);
    return {
      metadata: { name: fieldValue(template, 'Name') },
      spec: omitEmpty({
        accessModes: parseList(fieldValue(template, 'Access Modes')),
        storageClassName: fieldValue(template, 'StorageClass'),
        resources: { requests: omitEmpty({ storage: fieldValue(template, 'Capacity') }) },
      }),
    };
  });
}

const parseDeployment = (fields: Fields): JsonObject => ({
  spec: parseWorkloadSpec(fields),
  status: {
    replicas: replicaCount(fields, 'total'),
    readyReplicas: replicaCount(fields, 'available'),
    updatedReplicas: replicaCount(fields, 'updated'),
  },
});

const MODES: { readonly [mode: string]: string } = {
  RWO: 'ReadWriteOnce',
  ROX: 'ReadOnlyMany',
  RWX: 'ReadWriteMany',
  RWOP: 'ReadWriteOncePod',
};

const parseStorage = (fields: Fields): JsonObject =>
  omitEmpty({
    accessModes: parseList(fieldValue(fields, 'Access Modes')).map((mode) =>
      Object.hasOwn(MODES, mode) ? MODES[mode] : mode,
    ),
    storageClassName: fieldValue(fields, 'StorageClass'),
  });

const parseConditions = (fields: Fields): JsonObject[] =>
  parseTable(findField(fields, 'Conditions').below).map((row) => ({
    type: row.Type,
    status: row.Status,
    reason: row.Reason,
    message: row.Message,
    ...dateField('lastTransitionTime', row.LastTransitionTime ?? ''),
    ...dateField('lastHeartbeatTime', row.LastHeartbeatTime ?? ''),
  }));

function parseClaim(fields: Fields): JsonObject {
  const volumeName = fieldValue(fields, 'Volume');
  let phase = fieldValue(fields, 'Status');
  // kubectl prints this in place of the phase.
  if (phase.startsWith('Terminating')) phase = volumeName === '' ? 'Pending' : 'Bound';
  return {
    spec: omitEmpty({ ...parseStorage(fields), volumeName }),
    status: { phase, conditions: parseConditions(fields) },
  };
}

function parseVolume(fields: Fields): JsonObject {
  const [namespace, name] = fieldValue(fields, 'Claim').split('/');
  const affinity = findField(fields, 'Node Affinity').below.join('\n');
  const terms = [...affinity.matchAll(linear(/Term \d+:\s+(\S+) in \[(.*)\]/g))].map(([, key, values]) => ({
    matchExpressions: [{ key, operator: 'In', values: parseList(values) }],
  }));
  return {
    spec: {
      ...parseStorage(fields),
      capacity: { storage: fieldValue(fields, 'Capacity') },
      persistentVolumeReclaimPolicy: fieldValue(fields, 'Reclaim Policy'),
      ...(name !== undefined && { claimRef: { namespace, name } }),
      nodeAffinity: { required: { nodeSelectorTerms: terms } },
    },
    status: { phase: fieldValue(fields, 'Status') },
  };
}

/** Such as `dedicated=db:NoSchedule`. */
function parseTaint(line: string): JsonObject | undefined {
  const { key, value = '', effect } = /^(?<key>[^=:]+)(?:=(?<value>[^:]*))?:(?<effect>\w+)$/.exec(line)?.groups ?? {};
  return key === undefined ? undefined : { key, value, effect };
}

function parseNode(fields: Fields): JsonObject {
  const { value, below } = findField(fields, 'Taints');
  const taints = [value, ...below].map((line) => parseTaint(line.trim())).filter((taint) => taint !== undefined);
  const allocatable = subfields(fields, 'Allocatable');
  return {
    spec: { unschedulable: fieldValue(fields, 'Unschedulable') === 'true', taints },
    status: {
      conditions: parseConditions(fields),
      ...(allocatable.length > 0 && { allocatable: valuesByKey(allocatable) }),
    },
  };
}

interface Kind {
  readonly kind: string;
  /** A description does not name its kind. It is of the first one whose keys it has. */
  readonly keys: readonly string[];
  readonly apiVersion?: string;
  /** Absent if only its events are read. */
  readonly read?: (fields: Fields) => JsonObject;
}

const KINDS: readonly Kind[] = [
  { kind: 'StatefulSet', keys: ['Replicas', 'Update Strategy'], apiVersion: 'apps/v1', read: parseStatefulSet },
  { kind: 'Deployment', keys: ['Replicas', 'StrategyType'], apiVersion: 'apps/v1', read: parseDeployment },
  { kind: 'ReplicaSet', keys: ['Replicas', 'Pods Status'] },
  { kind: 'DaemonSet', keys: ['Desired Number of Nodes Scheduled'] },
  { kind: 'Job', keys: ['Parallelism', 'Pods Statuses'] },
  {
    kind: 'Pod',
    keys: ['Containers'],
    read: (fields) => ({ spec: parsePodSpec(fields), status: parsePodStatus(fields) }),
  },
  { kind: 'PersistentVolume', keys: ['Reclaim Policy', 'Claim'], read: parseVolume },
  { kind: 'PersistentVolumeClaim', keys: ['StorageClass', 'Volume'], read: parseClaim },
  { kind: 'Node', keys: ['Roles', 'Taints'], read: parseNode },
];

export interface Description {
  /** Empty for kinds that `diagnose` does not use. */
  readonly objects: readonly JsonObject[];
  /** The indexes of the lines that these objects do not cover: the events, and text that was pasted after them. */
  readonly others: readonly number[];
  /** The context of these lines. */
  readonly context: LineContext;
}

const FIELD = /^(?:\s|[A-Z][\w -]*:(?:\s|$))/;
/** The fields that say how an object of an unknown kind is. */
const STATUS = /^Name:|^\s*(?:Message|Reason|Phase|Status|State|Health|Error):\s+\S/;

/** The indexes of the events, of errors that were pasted along, and of the lines for which `isOther` holds. */
function otherLines(lines: readonly string[], isOther: (line: string) => boolean): number[] {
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

export function parseDescription(pasted: readonly string[], context: LineContext): Description {
  const lines = pasted.filter((line) => line.trim() !== '').map((line) => line.replaceAll('\t', '    '));
  if (!lines[0].startsWith('Name:')) {
    const others = otherLines(pasted, (line) => parseRow(line, context) !== undefined);
    return { objects: [parseContainerFragment(lines, context)], others, context };
  }
  // The further lines of a message are indented, so that they belong to its field.
  const fields = parseFields(lines.map((line) => (FIELD.test(line) ? line : `${' '.repeat(40)}${line}`)));
  const known = KINDS.find(({ keys }) => keys.every((key) => fields.some((field) => field.key === key)));
  const { kind = 'Object', apiVersion = 'v1', read } = known ?? {};
  const metadata = parseMetadata(fields, context.now);
  return {
    objects: read === undefined ? [] : [{ apiVersion, kind, metadata, ...read(fields) }],
    others: otherLines(pasted, (line) => read === undefined && STATUS.test(line)),
    context: {
      ...context,
      about: { kind, name: fieldValue(fields, 'Name') },
      namespace: fieldValue(fields, 'Namespace') || undefined,
    },
  };
}

/** The state of one container, without the pod around it. */
function parseContainerFragment(lines: readonly string[], context: LineContext): JsonObject {
  const metadata = { name: context.about?.name ?? UNNAMED_POD, namespace: context.namespace };
  const status = { phase: 'Running', containerStatuses: [parseContainerStatus('', parseFields(lines))] };
  return { apiVersion: 'v1', kind: 'Pod', metadata, status };
}
