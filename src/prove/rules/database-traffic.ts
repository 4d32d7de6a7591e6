import { writePolicies } from './database-advice';
import { placedContainers, podRule } from './pod-rule';
import { addressesOf, blockOn, isSameWorkload, networkOf, routeOf, serviceAt } from './routes';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { fieldAt } from '../../manifest/json';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { declaredReplicas } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import {
  helperPods,
  type PodGroup,
  type PodTemplate,
  podTemplates,
  serverPods,
  SERVERS,
} from '../../subject/pod-groups';
import {
  type Block,
  type Port,
  blockBetween,
  blockToApiServer,
  blockToDns,
  blockToOthers,
  canBlockTraffic,
} from '../../subject/traffic';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/database-traffic';

/** Traffic between the servers is the subject of hygiene/network-policy. */
export const databaseTraffic = podRule({
  id,
  title: 'the network policies let the pods of a StatefulDatabase and its applications connect',
  checkPods: (pods, subject, manifests) => {
    if (!isDatabase(subject) || !canBlockTraffic(manifests)) return [];
    return [...checkOwnTraffic(pods, subject, manifests), ...checkClients(pods, subject, manifests)];
  },
});

function blocked(source: string, destination: string, { policies, direction }: Block, advice: Sentence): Diagnostic {
  return {
    rule: id,
    severity: 'error',
    message:
      `${source} cannot reach ${destination}: the NetworkPolicy ${policies[0].name} restricts ${direction},` +
      ' and no policy allows it',
    reason: 'once a policy selects a pod, only traffic that some policy lists gets through, on both ends',
    advice,
    where: policies[0].at('spec'),
  };
}

/** The first destination that the pods need and cannot reach. */
export function checkOwnTraffic(pods: PodGroup, subject: Subject, manifests: Manifests): Diagnostic[] {
  const servers = serverPods(subject);
  const blocks = new Map<string, Block | undefined>();
  if (usesApiServer(pods)) blocks.set('the API server', blockToApiServer(pods, manifests));
  if (usesServers(pods)) {
    blocks.set(servers.title, blockBetween(pods, servers, serverPorts(servers), manifests));
    blocks.set('DNS', blockToDns(pods, manifests));
  }
  if (usesObjectStore(pods)) blocks.set('its object store', blockToOthers(pods, servers, manifests));
  for (const [destination, block] of blocks) {
    if (block !== undefined) return [blocked(pods.title, destination, block, writePolicies(block))];
  }
  return [];
}

/** The constructs give a token only to pods that use it. One with an audience is for another service. */
function usesApiServer({ rawSpec }: PodGroup): boolean {
  if (rawSpec.automountServiceAccountToken === true) return true;
  const sources = (rawSpec.volumes ?? []).flatMap((volume) => volume.projected?.sources ?? []);
  const tokens = sources.flatMap((source) => source.serviceAccountToken ?? []);
  return tokens.some(({ path, audience }) => path !== '' && audience === undefined);
}

const hasContainer = (pods: PodGroup, name: string): boolean =>
  placedContainers(pods).some(({ container }) => container.name === name);

const usesServers = (pods: PodGroup): boolean =>
  pods.role === 'accounts'
    ? hasContainer(pods, 'check')
    : ![SERVERS, 'record', 'verify', 'archive', 'bind'].includes(pods.role);

const usesObjectStore = (pods: PodGroup): boolean =>
  (pods.spec.volumes ?? []).some(({ name }) => name === 'pgbackrest') ||
  (pods.role !== SERVERS && (hasContainer(pods, 'upload') || hasContainer(pods, 'download')));

function serverPorts({ spec }: PodGroup): Port[] {
  const declared = spec.containers.flatMap(({ ports = [] }) => ports).filter(({ name }) => name !== 'metrics');
  return declared.flatMap(({ containerPort, name = containerPort }) => [containerPort, name]);
}

const blockedClients = perObject((manifests: Manifests) => {
  const network = networkOf(manifests);
  const running = podTemplates(manifests).filter(({ written }) => declaredReplicas(written.raw) !== 0);
  return running.flatMap((pods) =>
    addressesOf(pods.written, network).flatMap(({ host, port }) => {
      const service = serviceAt(host, pods.written.namespace, network);
      if (service === undefined) return [];
      const route = routeOf(service, port, network);
      const block = blockOn(route, pods, network);
      return block === undefined ? [] : { pods, service: service.name, servers: route.servers, block };
    }),
  );
});

function checkClients(target: PodGroup, subject: Subject, manifests: Manifests): Diagnostic[] {
  const judged = new Set(helperPods(subject, manifests).map(({ written }) => written));
  const findings: Diagnostic[] = [];
  for (const { pods, service, servers, block } of blockedClients(manifests)) {
    if (!servers.some((server) => isSameWorkload(server, target)) || judged.has(pods.written)) continue;
    judged.add(pods.written);
    findings.push(blocked(pods.title, `Service ${service}`, block, adviseClient(pods, block, target)));
  }
  return findings;
}

/** The labels that Helm charts change with each release. */
const OF_RELEASE = ['app.kubernetes.io/version', 'helm.sh/chart', 'chart', 'version'];

/** The labels that outlast an upgrade. A selector cannot change. */
function lastingLabels({ labels, written }: PodTemplate): [key: string, value: string][] {
  const all = Object.entries(labels);
  const selected = all.filter(([key]) => fieldAt(written.raw, ['spec', 'selector', 'matchLabels', key]) !== undefined);
  return selected.length > 0 ? selected : all.filter(([key]) => !OF_RELEASE.includes(key));
}

/** The line that lets an application through to the servers or the pooler of a database. */
export function adviseClient(pods: PodTemplate, block: Block, target: PodTemplate): Sentence {
  const { written } = pods;
  const hasClientList =
    block.direction === 'ingress' && block.policies.some(({ name }) => name === target.written.name);
  if (!hasClientList) return `${writePolicies(block)}; a workload without connect() needs a policy of its own`;
  const entries = lastingLabels(pods).map(([key, value]) => `'${key}': '${value}'`);
  // An empty selector would admit all pods.
  if (entries.length === 0) return 'add Peer.of(workload) to clients of the StatefulDatabase';
  const options = [`labels: { ${entries.join(', ')} }`];
  if (written.namespace !== target.written.namespace) {
    options.push(
      `namespaces: Namespaces.select(chart, '${written.name}-namespace', { names: ['${written.namespace}'] })`,
    );
  }
  return `add Pods.select(chart, '${written.name}-pods', { ${options.join(', ')} }) to clients of the StatefulDatabase`;
}
