/** Fields of the API as properties of cdk8s-plus and of the constructs. Each is undefined where it has no property. */
import { typed } from '../../manifest/api/typed';
import type {
  Container,
  LabelSelector,
  PersistentVolumeClaim,
  PodAffinityTerm,
  PodAntiAffinity,
  PodSecurityContext,
  PodSpec,
  SecurityContext,
  StatefulSetSpec,
  Toleration,
} from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { Json, JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { parseQuantity } from '../../manifest/quantity';
import { call, CHART, Code, name, type Props, type Statement, unlessEmpty } from '../program/code';
import { without } from '../release/plain';

/** `kplus.FsGroupChangePolicy.ON_ROOT_MISMATCH` for `OnRootMismatch`. */
export function enumMember(enumeration: string, value: string | undefined): Code | undefined {
  if (value === undefined) return undefined;
  const words = value.replace(/([a-z])([A-Z])/g, '$1_$2').replace(/\W/g, '_');
  return name(`${enumeration}.${words.toUpperCase()}`);
}

export const seconds = (value: Json | undefined): Code | undefined =>
  typeof value === 'number' && value > 0 ? call('Duration.seconds', value) : undefined;

export const nonEmpty = <T>(items: readonly T[] = []): readonly T[] | undefined =>
  items.length > 0 ? items : undefined;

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

export function resources(container: Container): Props | undefined {
  const { requests = {}, limits = {} } = container.resources ?? {};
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
  const { spec = {} } = typed(budget, 'PodDisruptionBudget');
  const limit = spec.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable';
  if (spec[limit] === undefined) return undefined;
  return call(`DisruptionBudget.${limit}`, percentOrAbsolute(spec[limit]), {
    name: objectName(budget),
    unhealthyPodEvictionPolicy: enumMember('UnhealthyPodEvictionPolicy', spec.unhealthyPodEvictionPolicy),
  });
}

export function updateStrategy(spec: StatefulSetSpec): Code | undefined {
  const strategy = spec.updateStrategy ?? {};
  if (strategy.type === 'OnDelete') return call('UpdateStrategy.onDelete');
  if (strategy.type === 'Recreate') return call('UpdateStrategy.recreate');
  const { partition, maxUnavailable } = strategy.rollingUpdate ?? {};
  const options = unlessEmpty({ partition: partition, maxUnavailable: percentOrAbsolute(maxUnavailable) });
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
const VARYING_LABELS = ['app.kubernetes.io/component', 'app.kubernetes.io/part-of', 'role'];

/** The pod with its one term of anti-affinity as the constructs write it, if that places the pods in the same way. */
export function withOwnAntiAffinity(spec: StatefulSetSpec, pod: PodSpec, namespace: string): PodSpec {
  const terms = antiAffinityTerms(pod);
  if (terms.length !== 1) return pod;
  const { namespaces = [namespace], ...term } = terms[0].term;
  if (!same(namespaces, [namespace])) return pod;
  const withTerms = (podAntiAffinity: PodAntiAffinity): PodSpec => ({
    ...pod,
    affinity: { ...pod.affinity, podAntiAffinity },
  });
  const preferred = pod.affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.[0];
  if (preferred === undefined) return withTerms({ requiredDuringSchedulingIgnoredDuringExecution: [term] });
  const podAffinityTerm = selectSamePods(spec.selector, term.labelSelector)
    ? { ...term, labelSelector: spec.selector }
    : term;
  return withTerms({ preferredDuringSchedulingIgnoredDuringExecution: [{ ...preferred, podAffinityTerm }] });
}

function selectSamePods(a: LabelSelector = {}, b: LabelSelector = {}): boolean {
  const components = [a, b].flatMap(({ matchLabels }) => matchLabels?.['app.kubernetes.io/component'] ?? []);
  if (new Set(components).size > 1) return false;
  const stablePart = (selector: LabelSelector): JsonObject => ({
    ...selector,
    matchLabels: without(selector.matchLabels ?? {}, VARYING_LABELS),
  });
  return same(stablePart(a), stablePart(b));
}

/** A required term has no weight. */
function antiAffinityTerms({ affinity }: PodSpec): { term: PodAffinityTerm; weight?: number }[] {
  const required = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...required.map((term) => ({ term })),
    ...preferred.map(({ podAffinityTerm, weight }) => ({ term: podAffinityTerm, weight })),
  ];
}

/** A single term that keeps the pods of the set itself apart. */
export function antiAffinity(spec: StatefulSetSpec, pod: PodSpec): Code | undefined {
  const all = antiAffinityTerms(pod);
  if (all.length === 0) return name('AntiAffinity.NONE');
  const [{ term, weight }] = all;
  const key = term.topologyKey;
  if (all.length > 1 || !same(term, { topologyKey: key, labelSelector: spec.selector })) return undefined;
  if (TOPOLOGIES.get(key) === 'HOSTNAME' && (weight ?? 100) === 100) {
    return name(weight === undefined ? 'AntiAffinity.REQUIRED' : 'AntiAffinity.PREFERRED');
  }
  return call(weight === undefined ? 'AntiAffinity.requiredBy' : 'AntiAffinity.preferredBy', topology(key), weight);
}

/** Undefined if a constraint counts other pods than the pods of the set. */
export function topologySpread(spec: StatefulSetSpec, pod: PodSpec): readonly Props[] | undefined {
  const constraints = pod.topologySpreadConstraints ?? [];
  if (constraints.some((constraint) => !same(constraint.labelSelector, spec.selector) || constraint.matchLabelKeys))
    return undefined;
  return nonEmpty(
    constraints.map((constraint) => ({
      topology: topology(constraint.topologyKey),
      maxSkew: constraint.maxSkew === 1 ? undefined : constraint.maxSkew,
      whenUnsatisfiable:
        constraint.whenUnsatisfiable === 'DoNotSchedule'
          ? undefined
          : enumMember('WhenUnsatisfiable', constraint.whenUnsatisfiable),
      minDomains: constraint.minDomains,
      nodeAffinityPolicy: enumMember('NodeInclusionPolicy', constraint.nodeAffinityPolicy),
      nodeTaintsPolicy: enumMember('NodeInclusionPolicy', constraint.nodeTaintsPolicy),
    })),
  );
}

/** The properties that StatefulWorkload and StatefulDatabase take alike. */
export const placement = (spec: StatefulSetSpec, pod: PodSpec, id: string): Props => ({
  topologySpreadConstraints: topologySpread(spec, pod),
  priorityClassName: pod.priorityClassName,
  imagePullSecretNames: nonEmpty((pod.imagePullSecrets ?? []).map((reference) => reference.name ?? '')),
  serviceAccount:
    pod.serviceAccountName === undefined
      ? undefined
      : call('kplus.ServiceAccount.fromServiceAccountName', CHART, `${id}-account`, pod.serviceAccountName ?? ''),
});

export const tolerations = (workload: string, pod: PodSpec): Statement[] =>
  (pod.tolerations ?? []).map((toleration) => ({
    code: call(`${workload}.scheduling.tolerate`, call('kplus.Node.tainted', taintQuery(toleration))),
  }));

function taintQuery({ operator, key = '', value = '', effect, tolerationSeconds }: Toleration): Code {
  const options = unlessEmpty({
    effect: enumMember('kplus.TaintEffect', effect || undefined),
    evictAfter: seconds(tolerationSeconds),
  });
  if (operator !== 'Exists') return call('kplus.NodeTaintQuery.is', key, value, options);
  return key ? call('kplus.NodeTaintQuery.exists', key, options) : call('kplus.NodeTaintQuery.any');
}

export function seccompProfile(context: SecurityContext | PodSecurityContext): Props | undefined {
  const profile = context.seccompProfile;
  return (
    profile && {
      type: enumMember('kplus.SeccompProfileType', profile.type),
      localhostProfile: profile.localhostProfile,
    }
  );
}

export function claimOptions({ metadata = {}, spec = {} }: PersistentVolumeClaim): Props {
  const modes = spec.accessModes ?? [];
  return {
    storage: size(spec.resources?.requests?.storage),
    storageClassName: spec.storageClassName,
    accessModes:
      modes.join() === 'ReadWriteOnce'
        ? undefined
        : nonEmpty(modes.map((mode) => enumMember('kplus.PersistentVolumeAccessMode', mode))),
    volumeMode: enumMember('kplus.PersistentVolumeMode', spec.volumeMode),
    labels: metadata.labels,
    annotations: metadata.annotations,
  };
}
