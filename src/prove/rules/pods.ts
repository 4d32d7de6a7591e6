import { nodesWithRoom } from '../../environment/placement';
import { HOSTNAME } from '../../environment/profile';
import { ENGINES } from '../../images';
import type { Container, PodSecurityContext, PodSpec, SecurityContext } from '../../manifest/api/types';
import type { Diagnostic } from '../../manifest/diagnostic';
import { nearby } from '../../manifest/nearby';
import { kindAndName, type ManifestObject, type Manifests, type Service } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector } from '../../manifest/selector';
import { selectorIndex } from '../../manifest/selector-index';
import type { Subject } from '../../subject';
import type { Pods } from '../../subject/pods';
import { scalingOf } from '../../manifest/scaling';
import { inConstructWords } from '../../subject/construct-words';
import { isHelperContainer, withoutHelpers } from '../../subject/helper-containers';

export type Path = readonly (string | number)[];
export interface Labels {
  readonly [key: string]: string;
}

/** The metadata of an object for the same namespace, as one line of YAML. */
export const metadataYaml = ({ namespace }: Subject, name: string): string =>
  namespace === 'default' ? `{name: ${name}}` : `{name: ${name}, namespace: ${namespace}}`;

/** The content of a finding; its location is a path in the set's manifest. */
export type Finding = Omit<Diagnostic, 'rule' | 'where'>;

export const POD: Path = ['spec', 'template', 'spec'];

export const found = (rule: string, subject: Pods, path: Path, finding: Finding): Diagnostic => ({
  rule,
  ...finding,
  ...(finding.advice !== undefined && { advice: inConstructWords(subject, finding.advice) }),
  where: subject.manifest.at(...path),
});

/** Such as `Deployment notes`. */
export const workloadTitle = ({ manifest }: Pods): string => kindAndName(manifest);

export const podOf = (subject: Pods): PodSpec => subject.manifest.object.spec.template.spec;

/** The fields of the container win over the fields of the pod. */
export const securityOf = (workload: Pods, container: Container): PodSecurityContext & SecurityContext => ({
  ...podOf(workload).securityContext,
  ...container.securityContext,
});

export const podLabels = (subject: Pods): Labels => subject.manifest.object.spec.template.metadata?.labels ?? {};

export interface LocatedContainer {
  readonly container: Container;
  readonly path: Path;
}

/** Ports for traffic between the members of any known engine. They open before the server accepts clients. */
const MEMBER_PORTS: ReadonlySet<number> = new Set(
  ENGINES.flatMap(({ memberPorts = {} }) => Object.values(memberPorts)),
);

/**
 * An example of a probe for a container, to end an advice: on its first port for clients, or else on the port of the
 * governing Service. Empty where neither names a port, because a probe of a wrong port is worse than none.
 */
export function exampleProbe(
  probe: 'readinessProbe' | 'livenessProbe',
  {
    services,
    manifest: {
      object: { spec },
    },
  }: Subject,
  { ports = [] }: Container,
): string {
  const own = ports.find(({ containerPort }) => !MEMBER_PORTS.has(containerPort)) ?? ports[0];
  const [served] = services.find(({ name }) => name === spec.serviceName)?.object.spec.ports ?? [];
  const port = own?.containerPort ?? served?.targetPort ?? served?.port;
  return typeof port === 'number' ? `, such as ${probe}: {tcpSocket: {port: ${port}}}` : '';
}

/** All containers of a pod with their paths. */
export const containersOf = (subject: Pods): LocatedContainer[] => [
  ...podOf(subject).containers.map((container, index) => ({ container, path: [...POD, 'containers', index] })),
  ...(podOf(subject).initContainers ?? []).map((container, index) => ({
    container,
    path: [...POD, 'initContainers', index],
  })),
];

/** Without the containers of `maxStorage` and `backups`, which do nothing for the servers. */
export const workingContainers = (subject: Pods): LocatedContainer[] =>
  containersOf(subject).filter(({ container }) => !isHelperContainer(container));

/** The init containers that can prepare a volume for the servers. */
export const preparingContainers = (subject: Pods): readonly Container[] =>
  withoutHelpers(podOf(subject)).initContainers ?? [];

/** The working containers that run as long as the pod: init containers with restartPolicy Always are sidecars (KEP-753). */
export const runningContainers = (subject: Pods): LocatedContainer[] =>
  workingContainers(subject).filter(
    ({ container, path }) => path[POD.length] === 'containers' || container.restartPolicy === 'Always',
  );

const servicesBySelector = perObject(({ services }: Manifests) =>
  selectorIndex(services, ({ object: { spec } }) => serviceSelector(spec.selector)),
);

/** The Services of the namespace that select the set's pods. */
export const servicesSelecting = (subject: Pods, manifests: Manifests): ManifestObject<Service>[] =>
  servicesBySelector(nearby(manifests, subject.namespace))(podLabels(subject));

/**
 * Whether the files contain the governing Service, or one that selects the pods. If not, they are only a part of what
 * is applied.
 */
export const hasServices = (subject: Subject, manifests: Manifests): boolean =>
  servicesSelecting(subject, manifests).length > 0 ||
  nearby(manifests, subject.namespace).services.some(({ name }) => name === subject.manifest.object.spec.serviceName);

/** The most replicas according to the manifests. */
export const maxReplicas = ({ manifest, replicas }: Subject, manifests: Manifests): number =>
  Math.max(replicas, scalingOf(manifest, manifests)?.maxReplicas ?? 0);

/** Whether the pods may use one node only, or have to be on the same one. */
export function staysOnOneNode(subject: Pods): boolean {
  const { nodeName, nodeSelector, affinity } = podOf(subject);
  const together = affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return (
    nodeName !== undefined ||
    nodeSelector?.[HOSTNAME] !== undefined ||
    nodesWithRoom(subject).length === 1 ||
    together.some((term) => term.topologyKey === HOSTNAME)
  );
}

/** The pods of a Job use the image of a server for its client programs, or for a scratch server. */
export const runsToCompletion = (workload: Pods): boolean => (podOf(workload).restartPolicy ?? 'Always') !== 'Always';
