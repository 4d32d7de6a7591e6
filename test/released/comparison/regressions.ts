/** Compares what two releases make of one program. It uses nothing of `src`. */
import { UNHASHED_SECRET } from './synthesis';

type Labels = Record<string, string>;

interface Client {
  readonly id: string;
  readonly namespace?: string;
  readonly labels: Labels;
}

interface Pod extends Client {
  readonly spec: any;
}

/** One line for each thing that the user has lost. */
export function findRegressions(before: any[], after: any[] | Error): string[] {
  if (after instanceof Error) return [`refusal: ${after.message}`];
  const added = (list: (objects: any[]) => string[]): string[] => {
    const known = list(before);
    return list(after).filter((fact) => !known.includes(fact));
  };
  return [
    ...new Set([
      ...added(listUnfollowedSecrets),
      ...movedContainers(before, after),
      ...newLists(before, after),
      ...lostClients(before, after),
    ]),
  ];
}

/** The name of a Job ends with a checksum of its pod. */
const withoutChecksum = (name: string): string => name.replace(/-[0-9a-f]{6,}$/, '');

function listPods(objects: any[]): Pod[] {
  // Of two objects with one name, the later one replaces the other.
  const pods = new Map<string, Pod>();
  for (const object of objects) {
    const { kind, metadata, spec } = object;
    const template = kind === 'Pod' ? object : (spec?.jobTemplate?.spec ?? spec)?.template;
    if (!template?.spec?.containers) continue;
    const name = kind === 'Job' ? withoutChecksum(metadata.name) : metadata.name;
    const id = `${kind} ${name}`;
    pods.set(`${metadata.namespace}/${id}`, {
      id,
      namespace: metadata.namespace,
      labels: template.metadata?.labels ?? {},
      spec: template.spec,
    });
  }
  return [...pods.values()];
}

function findPod(objects: any[], { id, namespace }: Client): Pod | undefined {
  return listPods(objects).find((pod) => pod.id === id && pod.namespace === namespace);
}

/** connections/offered-tls.test.ts shows that a patch does not replace these. */
const isAddedAfterPatches = ({ mountPath }: any): boolean => /-authority$|^\/etc\/database-ca-bundle$/.test(mountPath);

/** A patch has to create a list that is missing, and then replaces the entries that a later release puts there. */
function newLists(before: any[], after: any[]): string[] {
  const containersOf = (pod?: Pod): any[] => [...(pod?.spec.initContainers ?? []), ...(pod?.spec.containers ?? [])];
  const lists: string[] = [];
  for (const pod of listPods(before)) {
    for (const container of containersOf(pod)) {
      const successor = containersOf(findPod(after, pod)).find(({ name }) => name === container.name);
      for (const field of ['env', 'envFrom', 'volumeMounts']) {
        const entries: any[] | undefined = successor?.[field];
        const isSafe = entries === undefined || (entries.length > 0 && entries.every(isAddedAfterPatches));
        if (!container[field] && !isSafe) lists.push(`list: ${field} of ${container.name} in ${pod.id}`);
      }
    }
  }
  return lists;
}

/** No pod finds its Secret by an annotation. */
function listUnfollowedSecrets(objects: any[]): string[] {
  const text = JSON.stringify(objects, (key, value) => (key === 'annotations' ? undefined : value));
  return (text.match(UNHASHED_SECRET) ?? []).map((name) => `secret: kustomize does not follow ${name}`);
}

function movedContainers(before: any[], after: any[]): string[] {
  const moved: string[] = [];
  for (const pod of listPods(before)) {
    const successor = findPod(after, pod);
    if (!successor) continue;
    for (const field of ['initContainers', 'containers']) {
      const names = ({ spec }: Pod): string[] => (spec[field] ?? []).map(({ name }: any) => name);
      if (names(pod).every((name, index) => names(successor)[index] === name)) continue;
      moved.push(`order: ${field} of ${pod.id} were [${names(pod)}], and are [${names(successor)}]`);
    }
  }
  return moved;
}

function lostClients(before: any[], after: any[]): string[] {
  const pods = listPods(before);
  const lost: string[] = [];
  for (const server of pods) {
    const serverAfter = findPod(after, server);
    if (!serverAfter) continue;
    for (const client of [...pods, ...outsideClients(before, server)]) {
      const clientAfter = 'spec' in client ? findPod(after, client) : client;
      if (!clientAfter) continue;
      for (const port of servedPorts(before, server)) {
        if (admits(before, server, client, port) && !admits(after, serverAfter, clientAfter, port))
          lost.push(`client: ${server.id}:${port} loses ${client.id}`);
      }
    }
  }
  return lost;
}

/** A pod without labels, and one for each selector of a policy that matches no pod of the program. */
function outsideClients(objects: any[], server: Pod): Client[] {
  const peers = ingressPolicies(objects, server)
    .flatMap(({ spec }) => spec.ingress ?? [])
    .flatMap(({ from = [] }) => from);
  const clients = peers
    .filter(({ podSelector }) => !podSelector || !listPods(objects).some(({ labels }) => matches(podSelector, labels)))
    .map(({ podSelector, namespaceSelector }) => ({
      id: JSON.stringify({ podSelector, namespaceSelector }),
      namespace: namespaceSelector?.matchLabels?.['kubernetes.io/metadata.name'] ?? server.namespace,
      labels: podSelector?.matchLabels ?? {},
    }));
  return [{ id: 'any pod', namespace: server.namespace, labels: {} }, ...clients];
}

/** The ports of a pod that Services with an address have. */
function servedPorts(objects: any[], { spec: pod }: Pod): number[] {
  const targets = objects
    .filter(({ kind, spec }) => kind === 'Service' && spec.clusterIP !== 'None')
    .flatMap(({ spec }) => spec.ports ?? [])
    .map(({ port, targetPort = port }) => targetPort);
  return pod.containers
    .flatMap(({ ports = [] }) => ports)
    .filter(({ name, containerPort }: any) => targets.includes(name) || targets.includes(containerPort))
    .map(({ containerPort }: any) => containerPort);
}

function ingressPolicies(objects: any[], server: Pod): any[] {
  return objects.filter(
    ({ kind, metadata, spec }) =>
      kind === 'NetworkPolicy' &&
      metadata.namespace === server.namespace &&
      (spec.policyTypes ?? ['Ingress']).includes('Ingress') &&
      matches(spec.podSelector, server.labels),
  );
}

/** https://kubernetes.io/docs/concepts/services-networking/network-policies/ */
function admits(objects: any[], server: Pod, client: Client, wanted: number): boolean {
  const policies = ingressPolicies(objects, server);
  if (policies.length === 0) return true;
  const isPort = ({ port = wanted, endPort = port }: any): boolean => port <= wanted && wanted <= endPort;
  const isClient = ({ ipBlock, podSelector, namespaceSelector }: any): boolean => {
    if (ipBlock || !matches(podSelector, client.labels)) return false;
    if (!namespaceSelector) return client.namespace === server.namespace;
    return matches(namespaceSelector, { 'kubernetes.io/metadata.name': client.namespace ?? 'default' });
  };
  return policies
    .flatMap(({ spec }) => spec.ingress ?? [])
    .some(
      ({ ports = [], from = [] }) =>
        (ports.length === 0 || ports.some(isPort)) && (from.length === 0 || from.some(isClient)),
    );
}

function matches({ matchLabels = {}, matchExpressions = [] }: any = {}, labels: Labels): boolean {
  const holds = ({ key, operator, values }: any): boolean => {
    const isFound = operator.endsWith('In') ? values.includes(labels[key]) : key in labels;
    return operator.includes('Not') ? !isFound : isFound;
  };
  return Object.entries(matchLabels).every(([key, value]) => labels[key] === value) && matchExpressions.every(holds);
}
