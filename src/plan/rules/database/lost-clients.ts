/**
 * The clients that a database loses with its first NetworkPolicy for clients. The rule `network-policy` fails for a
 * workload that names its Service. Here are those whose address the manifests do not show.
 */
import { unique } from '../../../manifest/grouped';
import type { WrittenObject } from '../../../manifest/objects';
import { serviceSelects } from '../../../manifest/selector';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { serviceSpec } from '../../../prove/rules/routes';
import { databaseName, type PodTemplate, readTemplate, serverPods } from '../../../subject/pod-groups';
import { blockBetween } from '../../../subject/traffic';
import { configReferences } from '../../../subject/names/references';
import { databaseFacts, type Edit } from '../../changes/own-database';
import { clusterNetwork } from '../../references/clients';
import type { Detail } from '../../report';
import { detail } from '../details';

export function describeLostClients(change: Edit): Detail[] {
  const { name, after } = change;
  const stranger = { ...serverPods(after), labels: {} };
  if (!losesAccess(stranger, change)) return [];
  const readers = readersOfLogins(change).filter(({ pods }) => losesAccess(pods, change));
  return [
    ...readers.map(({ pods, secret }) => detail('shuts out', `${pods.title}, which reads the Secret ${secret}`)),
    ...exposedServices(change).map((each) => detail('shuts out', `outside clients of the Service ${each.name}`)),
    detail(
      'shuts out',
      `every other pod that NetworkPolicy ${name} does not name, also in manifests that were not read`,
    ),
    detail('keep', 'connect each client, or name it in clients of the StatefulDatabase'),
  ];
}

function losesAccess(client: PodTemplate, change: Edit): boolean {
  const ports = servicesOf(change)
    .flatMap((service) => serviceSpec(service).ports ?? [])
    .filter(({ name }) => name !== 'metrics')
    .map(({ port, targetPort }) => targetPort ?? port);
  const isBlocked = (version: 'before' | 'after'): boolean => {
    const policies = clusterNetwork(version, change.surroundings).policies([change.namespace]);
    return blockBetween(client, serverPods(change[version]), ports, policies) !== undefined;
  };
  return isBlocked('after') && !isBlocked('before');
}

/** The Services for clients, without the headless ones. They may also select a role. */
export function servicesOf({ after, namespace, surroundings }: Edit): WrittenObject[] {
  const { matchLabels = {} } = after.manifest.object.spec.selector;
  return surroundings.after.services.filter((service) => {
    const { clusterIP, selector = {} } = serviceSpec(service);
    return service.namespace === namespace && clusterIP !== 'None' && serviceSelects(matchLabels, selector);
  });
}

const exposedServices = (change: Edit): WrittenObject[] =>
  servicesOf(change).filter((service) => ['LoadBalancer', 'NodePort'].includes(serviceSpec(service).type ?? ''));

/** The workloads of the namespace that have a password of this database. */
function readersOfLogins(change: Edit): { pods: PodTemplate; secret: string }[] {
  const { name, namespace, surroundings } = change;
  const { credentials } = databaseFacts(change).after;
  const isLogin = (secret: string): boolean => secret === credentials || secret.startsWith(`${name}-login-`);
  const { mentioning } = clusterNetwork('after', surroundings);
  const words = credentials === undefined ? [name] : [name, credentials];
  const workloads = unique(words.flatMap((word) => mentioning(WORKLOAD_KINDS, namespace, word)));
  return workloads.flatMap((workload) => {
    const pods = readTemplate(workload);
    const read = configReferences(podSpec(workload.raw)).find((each) => each.kind === 'Secret' && isLogin(each.name));
    return read === undefined || databaseName(pods) !== '' ? [] : [{ pods, secret: read.name }];
  });
}
