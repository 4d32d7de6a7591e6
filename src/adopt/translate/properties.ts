/** Fields of the API as properties of cdk8s-plus and of the constructs. Each is undefined where it has no property. */
import type { Json, JsonObject } from '../../manifest/objects';
import { parseQuantity } from '../../manifest/quantity';
import { list, numberIf, object, objectIf, same, text, textIf, texts } from '../../manifest/values';
import { call, CHART, type Code, name, type Props, type Statement, unlessEmpty, type Value } from '../program/code';
import { without } from '../release/plain';

/** `kplus.FsGroupChangePolicy.ON_ROOT_MISMATCH` for `OnRootMismatch`. */
export const member = (enumeration: string, value: Json | undefined): Code | undefined =>
  typeof value !== 'string'
    ? undefined
    : name(
        `${enumeration}.${value
          .replace(/([a-z])([A-Z])/g, '$1_$2')
          .replace(/\W/g, '_')
          .toUpperCase()}`,
      );

export const seconds = (value: Json | undefined): Code | undefined =>
  typeof value === 'number' && value > 0 ? call('Duration.seconds', value) : undefined;

export const nonEmpty = <T>(items: readonly T[]): readonly T[] | undefined => (items.length > 0 ? items : undefined);

const NANOS = 1_000_000_000n;
const nanosOf = (value: Json | undefined): bigint | undefined => {
  const parsed = typeof value === 'string' || typeof value === 'number' ? parseQuantity(String(value)) : '';
  return typeof parsed === 'string' ? undefined : parsed.nanos;
};

/** Rounds up to whole kibibytes, because Size has no decimal units. */
export function size(value: Json | undefined): Code | undefined {
  const nanos = nanosOf(value);
  if (nanos === undefined) return undefined;
  let amount = Math.ceil(Number(nanos / NANOS) / 1024);
  const units = ['kibibytes', 'mebibytes', 'gibibytes', 'tebibytes'];
  while (units.length > 1 && amount > 0 && amount % 1024 === 0) {
    amount /= 1024;
    units.shift();
  }
  return call(`Size.${units[0]}`, amount);
}

function cpu(value: Json | undefined): Code | undefined {
  const nanos = nanosOf(value);
  if (nanos === undefined) return undefined;
  const millis = Math.ceil(Number(nanos) / 1e6);
  return millis % 1000 === 0 ? call('kplus.Cpu.units', millis / 1000) : call('kplus.Cpu.millis', millis);
}

export function resources(container: JsonObject): Props | undefined {
  const [requests, limits] = ['requests', 'limits'].map((field) => object(object(container, 'resources'), field));
  const both = (key: string, code: typeof size): Props | undefined =>
    unlessEmpty({ request: code(requests[key]), limit: code(limits[key]) });
  // cdk8s-plus writes ephemeral storage in gibibytes, and throws for a fraction of one.
  const gibibytes: typeof size = (value) =>
    (nanosOf(value) ?? 1n) % (NANOS * 2n ** 30n) === 0n ? size(value) : undefined;
  const mebibytes: typeof size = (value) => {
    const nanos = nanosOf(value);
    return nanos === undefined ? undefined : size(`${Math.ceil(Number(nanos / NANOS) / 2 ** 20)}Mi`);
  };
  return unlessEmpty({
    cpu: both('cpu', cpu),
    memory: both('memory', mebibytes),
    ephemeralStorage: both('ephemeral-storage', gibibytes),
  });
}

function percentOrAbsolute(value: Json | undefined): Code | undefined {
  if (value === undefined) return undefined;
  return typeof value === 'number'
    ? call('kplus.PercentOrAbsolute.absolute', value)
    : call('kplus.PercentOrAbsolute.percent', Number.parseInt(String(value), 10));
}

export function disruptionBudget(budget: JsonObject): Code | undefined {
  const spec = object(budget, 'spec');
  const limit = ['maxUnavailable', 'minAvailable'].find((each) => (spec[each] ?? undefined) !== undefined);
  return limit === undefined
    ? undefined
    : call(`DisruptionBudget.${limit}`, percentOrAbsolute(spec[limit]), {
        name: text(object(budget, 'metadata'), 'name'),
        unhealthyPodEvictionPolicy: member('UnhealthyPodEvictionPolicy', spec.unhealthyPodEvictionPolicy),
      });
}

export function updateStrategy(spec: JsonObject): Code | undefined {
  const strategy = object(spec, 'updateStrategy');
  if (strategy.type === 'OnDelete') return call('UpdateStrategy.onDelete');
  const { partition, maxUnavailable } = object(strategy, 'rollingUpdate');
  const options = unlessEmpty({ partition: partition as Value, maxUnavailable: percentOrAbsolute(maxUnavailable) });
  return options && call('UpdateStrategy.rollingUpdate', options);
}

const TOPOLOGIES = new Map([
  ['kubernetes.io/hostname', 'HOSTNAME'],
  ['topology.kubernetes.io/zone', 'ZONE'],
  ['topology.kubernetes.io/region', 'REGION'],
]);

const topology = (key: string): Code =>
  TOPOLOGIES.has(key) ? name(`kplus.Topology.${TOPOLOGIES.get(key)}`) : call('kplus.Topology.custom', key);

/** Labels that some releases of Bitnami's charts have only in the selector, or only in their default anti-affinity. */
const UNSTEADY = ['app.kubernetes.io/component', 'app.kubernetes.io/part-of', 'role'];

/** The pod with its one term of anti-affinity as the constructs write it, if that places the pods in the same way. */
export function withOwnAntiAffinity(spec: JsonObject, pod: JsonObject, namespace: string): JsonObject {
  const affinity = object(pod, 'affinity');
  const [[field, terms] = [], ...more] = Object.entries(object(affinity, 'podAntiAffinity'));
  if (!Array.isArray(terms) || terms.length !== 1 || more.length > 0) return pod;
  const written = terms[0] as JsonObject;
  const { namespaces = [namespace], ...term } = objectIf(written, 'podAffinityTerm') ?? written;
  if (!same(namespaces, [namespace])) return pod;
  const selectors = [object(spec, 'selector'), object(term, 'labelSelector')];
  const [own, named] = selectors.map((each) => ({
    ...each,
    matchLabels: without(object(each, 'matchLabels'), UNSTEADY),
  }));
  const isPreferred = written.podAffinityTerm !== undefined;
  const isOfOthers = new Set(selectors.flatMap((each) => object(each, 'matchLabels')[UNSTEADY[0]] ?? [])).size > 1;
  const changed = isPreferred && same(own, named) && !isOfOthers ? { ...term, labelSelector: spec.selector } : term;
  const podAntiAffinity = { [field!]: [isPreferred ? { ...written, podAffinityTerm: changed } : changed] };
  return { ...pod, affinity: { ...affinity, podAntiAffinity } };
}

/** A single term that keeps the pods of the set itself apart. */
export function antiAffinity(spec: JsonObject, pod: JsonObject): Code | undefined {
  const terms = object(object(pod, 'affinity'), 'podAntiAffinity');
  const all = [
    ...list(terms, 'requiredDuringSchedulingIgnoredDuringExecution').map((term) => ({ term, weight: undefined })),
    ...list(terms, 'preferredDuringSchedulingIgnoredDuringExecution').map((each) => ({
      term: object(each, 'podAffinityTerm'),
      weight: numberIf(each, 'weight'),
    })),
  ];
  if (all.length === 0) return name('AntiAffinity.NONE');
  const [{ term, weight }] = all;
  const key = text(term, 'topologyKey');
  if (all.length > 1 || !same(term, { topologyKey: key, labelSelector: spec.selector })) return undefined;
  if (TOPOLOGIES.get(key) === 'HOSTNAME' && (weight ?? 100) === 100) {
    return name(weight === undefined ? 'AntiAffinity.REQUIRED' : 'AntiAffinity.PREFERRED');
  }
  return call(weight === undefined ? 'AntiAffinity.requiredBy' : 'AntiAffinity.preferredBy', topology(key), weight);
}

/** Undefined if a constraint counts other pods than those of the set. */
export function topologySpread(spec: JsonObject, pod: JsonObject): readonly Props[] | undefined {
  const constraints = list(pod, 'topologySpreadConstraints');
  if (constraints.some((each) => !same(each.labelSelector, spec.selector) || each.matchLabelKeys)) return undefined;
  return nonEmpty(
    constraints.map((each) => ({
      topology: topology(text(each, 'topologyKey')),
      maxSkew: each.maxSkew === 1 ? undefined : numberIf(each, 'maxSkew'),
      whenUnsatisfiable:
        each.whenUnsatisfiable === 'DoNotSchedule' ? undefined : member('WhenUnsatisfiable', each.whenUnsatisfiable),
      minDomains: numberIf(each, 'minDomains'),
      nodeAffinityPolicy: member('NodeInclusionPolicy', each.nodeAffinityPolicy),
      nodeTaintsPolicy: member('NodeInclusionPolicy', each.nodeTaintsPolicy),
    })),
  );
}

/** The properties that StatefulWorkload and StatefulDatabase take alike. */
export const placement = (spec: JsonObject, pod: JsonObject, id: string): Props => ({
  topologySpreadConstraints: topologySpread(spec, pod),
  priorityClassName: textIf(pod, 'priorityClassName'),
  imagePullSecretNames: nonEmpty(list(pod, 'imagePullSecrets').map((each) => text(each, 'name'))),
  serviceAccount:
    pod.serviceAccountName === undefined
      ? undefined
      : call('kplus.ServiceAccount.fromServiceAccountName', CHART, `${id}-account`, text(pod, 'serviceAccountName')),
});

export const tolerations = (workload: string, pod: JsonObject): Statement[] =>
  list(pod, 'tolerations').map((each) => {
    const options = unlessEmpty({
      effect: member('kplus.TaintEffect', each.effect || undefined),
      evictAfter: seconds(each.tolerationSeconds),
    });
    const query =
      each.operator !== 'Exists'
        ? call('kplus.NodeTaintQuery.is', text(each, 'key'), text(each, 'value'), options)
        : each.key
          ? call('kplus.NodeTaintQuery.exists', text(each, 'key'), options)
          : call('kplus.NodeTaintQuery.any');
    return { code: call(`${workload}.scheduling.tolerate`, call('kplus.Node.tainted', query)) };
  });

export function seccompProfile(context: JsonObject): Props | undefined {
  const profile = objectIf(context, 'seccompProfile');
  return (
    profile && {
      type: member('kplus.SeccompProfileType', profile.type),
      localhostProfile: textIf(profile, 'localhostProfile'),
    }
  );
}

export function claimOptions(template: JsonObject): Props {
  const [metadata, spec] = [object(template, 'metadata'), object(template, 'spec')];
  const modes = texts(spec, 'accessModes');
  return {
    storage: size(object(object(spec, 'resources'), 'requests').storage),
    storageClassName: textIf(spec, 'storageClassName'),
    accessModes:
      modes.join() === 'ReadWriteOnce'
        ? undefined
        : nonEmpty(modes.map((each) => member('kplus.PersistentVolumeAccessMode', each))),
    volumeMode: member('kplus.PersistentVolumeMode', spec.volumeMode),
    labels: objectIf(metadata, 'labels') as Value,
    annotations: objectIf(metadata, 'annotations') as Value,
  };
}
