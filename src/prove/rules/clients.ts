/** The workloads that name a Service of some pods in their commands or variables, and the policies in their way. */
import { type Text, hostsUsed, portsIn } from './connections';
import { commandLine } from '../../images/container';
import { typed } from '../../manifest/api/typed';
import type { Container, StringMap } from '../../manifest/api/types';
import { sortedEntries } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, Service } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector } from '../../manifest/selector';
import { selectorIndex } from '../../manifest/selector-index';
import { containersInStartOrder, declaredReplicas } from '../../manifest/workloads';
import { configNamed } from '../../subject/names/configs';
import { type PodGroup, type PodTemplate, podTemplates } from '../../subject/pod-groups';
import { type Block, type Port, blockBetween, blockToDns } from '../../subject/traffic';

type ServiceObject = ManifestObject<Service>;

export interface Client {
  readonly pods: PodTemplate;
  readonly service: string;
  /** Absent if it can look the Service up and connect. */
  readonly block?: Block;
}

function containerTexts(container: Container, namespace: string, manifests: Manifests): Text[] {
  const configData = (name = ''): StringMap =>
    typed(configNamed(manifests, namespace, 'ConfigMap', name)?.raw, 'ConfigMap').data ?? {};
  const { env = [], envFrom = [] } = container;
  const variables = new Map(envFrom.flatMap(({ configMapRef }) => sortedEntries(configData(configMapRef?.name))));
  for (const { name, value, valueFrom } of env) {
    const reference = valueFrom?.configMapKeyRef;
    const fromConfigMap = reference && configData(reference.name)[reference.key];
    variables.set(name, value || (fromConfigMap ?? ''));
  }
  return [{ key: '', text: commandLine(container) }, ...[...variables].map(([key, text]) => ({ key, text }))];
}

const servicesByName = perObject(
  ({ services }: Manifests) => new Map(services.map((service) => [`${service.name}.${service.namespace}`, service])),
);

/** The Service of `db`, `db.shop.svc` or `db-0.db`, as seen from a namespace. */
function lookUp(host: string, namespace: string, manifests: Manifests): ServiceObject | undefined {
  const find = ([name, inNamespace = namespace, zone = 'svc']: readonly string[]) =>
    zone === 'svc' ? servicesByName(manifests).get(`${name}.${inNamespace}`) : undefined;
  const labels = host.split('.');
  return find(labels) ?? (/-\d+$/.test(labels[0]) ? find(labels.slice(1)) : undefined);
}

function resolve(host: string, namespace: string, manifests: Manifests): ServiceObject | undefined {
  const service = lookUp(host, namespace, manifests);
  const alias = service?.object.spec.externalName ?? '';
  return alias === '' ? service : lookUp(alias, namespace, manifests);
}

/** For each Service: the pods that name it, with the ports that they name. */
const usersByService = perObject((manifests: Manifests) => {
  const users = new Map<ServiceObject, Map<PodTemplate, number[]>>();
  for (const pods of podTemplates(manifests)) {
    const { rawSpec } = pods;
    const { namespace, raw } = pods.written;
    // Most plugins apply no policy to the network of the node.
    if (rawSpec.hostNetwork === true || declaredReplicas(raw) === 0) continue;
    const containers = containersInStartOrder(rawSpec);
    const allTexts = containers.map((container) => containerTexts(container, namespace, manifests));
    const ports = allTexts.flatMap(portsIn);
    for (const host of allTexts.flatMap(hostsUsed)) {
      const service = resolve(host, namespace, manifests);
      if (service === undefined) continue;
      if (!users.has(service)) users.set(service, new Map());
      users.get(service)!.set(pods, ports);
    }
  }
  return users;
});

/** Labels that pods get when they run: the controller's, and the role that Patroni or a script writes. */
const RUNTIME_LABEL = /(?:^|\/)(?:pod-name|pod-index)$|^cdk8s-stateful\/role$/;

const servicesByLabels = perObject(({ services }: Manifests) =>
  selectorIndex(services, ({ object: { spec } }) => {
    const fixed = Object.entries(spec.selector ?? {}).filter(([key]) => !RUNTIME_LABEL.test(key));
    return serviceSelector(Object.fromEntries(fixed));
  }),
);

/** The numbers and names of the pods' ports behind a Service. That for metrics counts only if the client names it. */
function targetPorts(service: ServiceObject, target: PodGroup, named: readonly number[]): Port[] {
  const { ports = [] } = service.object.spec;
  const chosen = ports.filter(({ port }) => named.includes(port));
  const used = chosen.length > 0 ? chosen : ports.filter(({ name }) => name !== 'metrics');
  const declared = target.spec.containers.flatMap((container) => container.ports ?? []);
  return used.flatMap(({ port, targetPort = port }) => {
    const same = declared.find(({ name, containerPort }) => name === targetPort || containerPort === targetPort);
    return same?.name === undefined ? [targetPort] : [same.containerPort, same.name];
  });
}

export function findClients(target: PodGroup, manifests: Manifests): Client[] {
  const { namespace } = target.written;
  const clients: Client[] = [];
  for (const service of servicesByLabels(nearby(manifests, namespace))(target.labels)) {
    for (const [pods, namedPorts] of usersByService(manifests).get(service) ?? []) {
      if (pods.title === target.title && pods.written.namespace === namespace) continue;
      const ports = targetPorts(service, target, namedPorts);
      const block = blockBetween(pods, target, ports, manifests) ?? blockToDns(pods, manifests);
      clients.push({ pods, service: service.name, block });
    }
  }
  return clients;
}
