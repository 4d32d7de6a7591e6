import { StatefulWorkloadProps } from './options/stateful-workload-props';
import { TopologySpreadConstraint, WhenUnsatisfiable } from './options/topology-spread';
import * as kplus from '../kplus';
import { VolumeClaimTemplate } from '../storage/volume-claim-template';

/** Inputs for the pod spec that cdk8s-plus does not render. */
export interface PodSource {
  readonly props: StatefulWorkloadProps;
  readonly claims: readonly VolumeClaimTemplate[];
  readonly containers: readonly kplus.Container[];
  readonly initContainers: readonly kplus.Container[];
  /** The security context of each container as it was written, without defaults. */
  readonly securityContexts: ReadonlyMap<kplus.Container, kplus.ContainerSecurityContextProps>;
  readonly labelSelector: kplus.k8s.LabelSelector;
}

/** Adds the fields that cdk8s-plus lacks, and removes defaults that the user did not write. */
export function podSpec(pod: kplus.k8s.PodSpec, source: PodSource): kplus.k8s.PodSpec {
  const { props, claims } = source;
  const volumes = pod.volumes?.filter((volume) => !claims.some((claim) => claim.name === volume.name));
  return {
    ...pod,
    containers: withDetails(pod.containers, source.containers, source),
    initContainers: pod.initContainers && withDetails(pod.initContainers, source.initContainers, source),
    // The controller adds a volume for each claim.
    volumes: volumes?.length ? volumes : undefined,
    securityContext: {
      ...pod.securityContext,
      seccompProfile: props.seccompProfile,
      supplementalGroups: props.supplementalGroups,
    },
    topologySpreadConstraints: props.topologySpreadConstraints?.map((constraint) =>
      topologySpread(constraint, source.labelSelector),
    ),
    imagePullSecrets: pullSecrets(pod, props.imagePullSecretNames),
    priorityClassName: props.priorityClassName,
    runtimeClassName: props.runtimeClassName,
    schedulerName: props.schedulerName,
    shareProcessNamespace: props.shareProcessNamespace,
    readinessGates: props.readinessGates?.map((conditionType) => ({ conditionType })),
    // By default no variables for the Services of the namespace: some servers read theirs as configuration.
    enableServiceLinks: props.enableServiceLinks ?? false,
  };
}

/** Adds Secrets for registries. cdk8s-plus has room for only one, in `dockerRegistryAuth`. */
export function pullSecrets(
  { imagePullSecrets = [] }: kplus.k8s.PodSpec,
  names: readonly string[] = [],
): kplus.k8s.LocalObjectReference[] | undefined {
  const all = [...imagePullSecrets, ...names.map((name) => ({ name }))];
  return all.length > 0 ? all : undefined;
}

/** Both lists are in the same order: rendered containers and their constructs. */
function withDetails(
  rendered: readonly kplus.k8s.Container[],
  containers: readonly kplus.Container[],
  source: PodSource,
): kplus.k8s.Container[] {
  return rendered.map((container, index) => {
    const written = source.securityContexts.get(containers[index]);
    const devices = source.claims.flatMap((claim) => claim._deviceOf(containers[index]) ?? []);
    return {
      ...container,
      securityContext: written ? onlyWritten(container.securityContext, written) : container.securityContext,
      volumeDevices: devices.length ? devices : undefined,
    };
  });
}

/** Fields of the API that cdk8s-plus calls by other names. */
const API_NAMES: { readonly [property: string]: string } = {
  ensureNonRoot: 'runAsNonRoot',
  user: 'runAsUser',
  group: 'runAsGroup',
};

function onlyWritten(
  rendered: kplus.k8s.SecurityContext = {},
  written: kplus.ContainerSecurityContextProps,
): kplus.k8s.SecurityContext | undefined {
  const names = Object.entries(written)
    .filter(([, value]) => value !== undefined)
    .map(([property]) => API_NAMES[property] ?? property);
  return names.length
    ? Object.fromEntries(Object.entries(rendered).filter(([name]) => names.includes(name)))
    : undefined;
}

/** Counts only the pods of this set: if others counted, replicas could still share a zone. */
function topologySpread(
  constraint: TopologySpreadConstraint,
  labelSelector: kplus.k8s.LabelSelector,
): kplus.k8s.TopologySpreadConstraint {
  const { topology, maxSkew = 1, whenUnsatisfiable = WhenUnsatisfiable.DO_NOT_SCHEDULE, ...rest } = constraint;
  return { topologyKey: topology.key, maxSkew, whenUnsatisfiable, ...rest, labelSelector };
}
