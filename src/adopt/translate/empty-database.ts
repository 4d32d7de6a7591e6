/**
 * Writes a new, empty StatefulDatabase with the settings of a release. It runs beside the release, and shares no object
 * with it.
 */
import { accountFor, annotations, placedPod, podPatches } from './database';
import { antiAffinity, placement, resources, size, tolerations, topologySpread, updateStrategy } from './properties';
import { selectsPodsOf } from './workload';
import { object, textIf } from '../../manifest/values';
import type { AsEmptyDatabase } from '../engines/adopter';
import { call, CHART, create, name, type Props, type Statement, unlessEmpty, type Value } from '../program/code';
import { patchStatement } from '../program/patches';
import { POD, type ChartWorkload } from '../release/chart-workload';
import { podLabelsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import { storageIf } from '../release/volumes';

/** The longest name that leaves room for the suffixes of the construct. */
const MAX_NAME = 37;

export const emptyDatabaseName = ({ name: old }: ChartWorkload): string =>
  `${old.slice(0, MAX_NAME - 5).replace(/-+$/, '')}-next`;

export function emptyDatabase(
  release: Release,
  servers: readonly ChartWorkload[],
  result: AsEmptyDatabase,
): Statement[] {
  const { primary, dataPath } = result;
  const { spec, set } = primary;
  const pod = placedPod(primary);
  const id = emptyDatabaseName(primary);
  const claim = storageIf(primary, dataPath)?.spec ?? {};
  const selector = Object.keys(object(object(spec, 'selector'), 'matchLabels'));
  const props: Props = {
    engine: result.engine,
    replicas: result.replicas,
    storage: size(object(object(claim, 'resources'), 'requests').storage ?? '8Gi'),
    storageClassName: textIf(claim, 'storageClassName'),
    // With the labels of the old selector, the old Services would lead to the empty servers.
    labels: unlessEmpty(
      without(withoutOwner(podLabelsOf(set.raw)), [...selector, 'app', 'app.kubernetes.io/part-of']),
    ) as Value,
    resources: resources(primary.container),
    updateStrategy: updateStrategy(spec),
    antiAffinity: antiAffinity(spec, pod) ?? name('AntiAffinity.PREFERRED'),
    ...placement(spec, pod, id),
    serviceAccount: undefined,
    ...result.props,
  };
  // These name the old pods, and their ports.
  const patches = podPatches(primary).filter(
    ({ path }) => !path.some((key) => /^(?:affinity|topologySpreadConstraints)$/.test(String(key))),
  );
  const { nodeAffinity } = object(pod, 'affinity');
  const rest = [
    ...annotations(primary, (key) => !key.startsWith('prometheus.io/')),
    ...tolerations('database.workload', pod),
    ...patchStatement(call('ApiObject.of', name('database')), [
      ...patches,
      ...(nodeAffinity ? [{ path: [...POD, 'affinity', 'nodeAffinity'], value: nodeAffinity }] : []),
    ]),
  ];
  for (const server of servers) accountForNames(server, id, server === primary, dataPath);
  for (const server of servers) accountFor(server, result);
  const services = release.objects.filter((each) => servers.some((server) => selectsPodsOf(each, server.set.raw)));
  for (const service of services) {
    const isOpen = object(service.raw, 'spec').type !== undefined;
    release.account.mark(
      service,
      [],
      isOpen ? 'open' : 'replaced',
      'it stays with the old servers. Clients of the new ones use the Services of ' +
        `${id}${isOpen ? ': set their type in clientServices' : ''}`,
    );
  }
  return [
    { constant: rest.length > 0 ? 'database' : undefined, code: create('StatefulDatabase', CHART, id, props) },
    ...rest,
  ];
}

/** The fields that a database on the same claims would keep. */
function accountForNames(server: ChartWorkload, id: string, isPrimary: boolean, dataPath: string): void {
  const { set, account, spec, pod } = server;
  const selector = Object.keys(object(object(spec, 'selector'), 'matchLabels'));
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
    account.mark(set, path, 'replaced', `${id} has its own, so that it can run beside the release`);
  }
  const mount = server.mountAt(dataPath);
  if (mount) server.mark(['volumeMounts', mount.index], 'replaced', `${id} has claims of its own`);
  for (const key of Object.keys(object(object(object(spec, 'template'), 'metadata'), 'annotations')).filter((each) =>
    each.startsWith('prometheus.io/'),
  )) {
    account.mark(
      set,
      ['spec', 'template', 'metadata', 'annotations', key],
      'open',
      `let Prometheus read the Service ${id}-metrics`,
    );
  }
  if (!isPrimary) return;
  const others = 'it refers to the old pods. Write it for the new ones';
  if (antiAffinity(spec, placedPod(server)) === undefined) {
    account.mark(set, [...POD, 'affinity', 'podAntiAffinity'], 'replaced', 'the new servers prefer different nodes');
  }
  account.mark(set, [...POD, 'affinity', 'podAffinity'], 'open', others);
  if (topologySpread(spec, pod) === undefined) account.mark(set, [...POD, 'topologySpreadConstraints'], 'open', others);
}
