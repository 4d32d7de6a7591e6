/**
 * Writes a new, empty StatefulDatabase with the settings of a release. It runs beside the release, and shares no object
 * with it.
 */
import { clientProps } from './clients';
import { annotationStatements, placedPod, podPatches } from './database';
import { markDatabaseFields } from './database-fields';
import { antiAffinity, placement, resources, size, tolerations, topologySpread, updateStrategy } from './properties';
import { annotationsOf } from '../../manifest/metadata';
import { podLabels } from '../../manifest/workloads';
import type { AsEmptyDatabase } from '../engines/adopter';
import { call, CHART, create, name, type Props, type Statement, unlessEmpty } from '../program/code';
import { patchStatement } from '../program/patches';
import { POD, type ChartWorkload } from '../release/chart-workload';
import { serviceSpec } from '../release/fields';
import { selectsPodsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import { findStorage } from '../release/volumes';
import { linear } from '../../manifest/linear';

/** The longest name that leaves room for the suffixes of the construct. */
const MAX_NAME_LENGTH = 37;

export const emptyDatabaseName = ({ name: old }: ChartWorkload): string =>
  `${old.slice(0, MAX_NAME_LENGTH - 5).replace(linear(/-+$/), '')}-next`;

export function emptyDatabase(
  release: Release,
  servers: readonly ChartWorkload[],
  result: AsEmptyDatabase,
): Statement[] {
  const { primary, dataPath } = result;
  const { spec, set } = primary;
  const pod = placedPod(primary);
  const id = emptyDatabaseName(primary);
  const claim = findStorage(primary, dataPath)?.spec ?? {};
  const selector = Object.keys(spec.selector?.matchLabels ?? {});
  const props: Props = {
    engine: result.engine,
    replicas: result.replicas,
    storage: size(claim.resources?.requests?.storage ?? '8Gi'),
    storageClassName: claim.storageClassName,
    // With the labels of the old selector, the old Services would lead to the empty servers.
    labels: unlessEmpty(without(withoutOwner(podLabels(set.raw)), [...selector, 'app', 'app.kubernetes.io/part-of'])),
    resources: resources(primary.container),
    updateStrategy: updateStrategy(spec),
    antiAffinity: antiAffinity(spec, pod) ?? name('AntiAffinity.PREFERRED'),
    ...placement(spec, pod, id),
    serviceAccount: undefined,
    ...result.props,
    ...clientProps(servers, primary, result.props?.metrics !== undefined),
  };
  // These name the old pods, and their ports.
  const patches = podPatches(primary).filter(
    ({ path }) => !path.some((key) => /^(?:affinity|topologySpreadConstraints)$/.test(String(key))),
  );
  const { nodeAffinity } = pod.affinity ?? {};
  if (nodeAffinity) patches.push({ path: [...POD, 'affinity', 'nodeAffinity'], value: nodeAffinity });
  const rest = [
    ...annotationStatements(primary, (key) => !key.startsWith('prometheus.io/')),
    ...tolerations('database.workload', pod),
    ...patchStatement(call('ApiObject.of', name('database')), patches),
  ];
  for (const server of servers) markNames(server, id, server === primary, dataPath);
  for (const server of servers) markDatabaseFields(server, result);
  const services = release.objects.filter((object) => servers.some((server) => selectsPodsOf(object, server.set.raw)));
  for (const service of services) {
    const isOpen = serviceSpec(service.raw).type !== undefined;
    release.ledger.mark(
      service,
      [],
      isOpen ? 'open' : 'replaced',
      'it stays with the old servers. Clients of the new ones use the Services of ' +
        `${id}${isOpen ? ': set their type in clientServices' : ''}`,
    );
  }
  return [
    {
      constant: rest.length > 0 ? 'database' : undefined,
      code: create('StatefulDatabase', CHART, id, props),
    },
    ...rest,
  ];
}

/** The fields that a database on the same claims would keep. */
function markNames(server: ChartWorkload, id: string, isPrimary: boolean, dataPath: string): void {
  const { set, ledger, spec, pod } = server;
  const selector = Object.keys(spec.selector?.matchLabels ?? {});
  const own = [
    ['metadata', 'name'],
    ['spec', 'selector'],
    ['spec', 'selector', 'matchLabels'],
    ['spec', 'serviceName'],
    [...POD, 'serviceAccountName'],
    ...selector.flatMap((key) => [
      ['metadata', 'labels', key],
      ['spec', 'template', 'metadata', 'labels', key],
    ]),
  ];
  for (const path of own) {
    ledger.mark(set, path, 'replaced', `${id} has its own, so that it can run beside the release`);
  }
  const mount = server.mountAt(dataPath);
  if (mount) server.mark(['volumeMounts', mount.index], 'replaced', `${id} has PVCs of its own`);
  for (const key of Object.keys(annotationsOf(spec.template)).filter((each) => each.startsWith('prometheus.io/'))) {
    ledger.mark(
      set,
      ['spec', 'template', 'metadata', 'annotations', key],
      'open',
      `let Prometheus read the Service ${id}-metrics`,
    );
  }
  if (!isPrimary) return;
  const others = 'it refers to the old pods. Write it for the new ones';
  if (antiAffinity(spec, placedPod(server)) === undefined) {
    ledger.mark(set, [...POD, 'affinity', 'podAntiAffinity'], 'replaced', 'the new servers prefer different nodes');
  }
  ledger.mark(set, [...POD, 'affinity', 'podAffinity'], 'open', others);
  if (topologySpread(spec, pod) === undefined) ledger.mark(set, [...POD, 'topologySpreadConstraints'], 'open', others);
}
