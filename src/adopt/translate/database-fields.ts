/** Enters into the ledger what becomes of each field of the old sets in a StatefulDatabase. */
import { same } from '../../manifest/compare';
import type { Path } from '../../manifest/fields';
import type { JsonObject } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { podLabels } from '../../manifest/workloads';
import type { AsDatabase } from '../engines/adopter';
import { ChartWorkload, POD } from '../release/chart-workload';
import { METADATA_MAPS, setAndPodMetadata } from '../release/fields';
import { isOwnerKey, OWNER_IS_GONE } from '../release/owner';

const OWN = 'the construct has its own';

/** Fields of the pod that mean the same for any image, and have no property. */
export const PATCHED_FIELDS = [
  'nodeSelector',
  'schedulerName',
  'runtimeClassName',
  'hostAliases',
  'dnsConfig',
  'dnsPolicy',
] as const;

/** Marks the fields that a StatefulDatabase takes over or replaces. Earlier marks of the engine count. */
export function markDatabaseFields(
  server: ChartWorkload,
  { primary, dataPath }: Pick<AsDatabase, 'primary' | 'dataPath'>,
): void {
  const { set, ledger, spec, pod } = server;
  const replaced = (path: Path, words: string): void => ledger.mark(set, path, 'replaced', words);
  const other = `the servers are one StatefulSet now, and all have the setting of ${primary.name}`;
  /** The value of another set counts as taken if the primary has the same. */
  const taken = (path: Path, own: JsonObject = {}, first: JsonObject = own): void => {
    const isSame = same(own[path.at(-1)!], first[path.at(-1)!]);
    ledger.mark(set, path, isSame ? 'taken' : 'open', isSame ? '' : `${other}: check that it fits these servers, too`);
  };
  const ofPrimary = (path: Path): void => (server === primary ? taken(path) : replaced(path, other));

  for (const path of [['apiVersion'], ['kind'], ['metadata', 'namespace'], ['spec', 'replicas']]) taken(path);
  for (const path of [
    ['metadata', 'name'],
    ['spec', 'selector', 'matchLabels'],
    ['spec', 'serviceName'],
  ]) {
    ofPrimary(path);
  }
  for (const { path, metadata } of setAndPodMetadata(set.raw)) {
    for (const field of METADATA_MAPS) {
      for (const key of Object.keys(metadata[field] ?? {})) {
        if (isOwnerKey(key)) replaced([...path, field, key], OWNER_IS_GONE);
        else if (field === 'annotations' || key in podLabels(set.raw)) ofPrimary([...path, field, key]);
        else ledger.mark(set, [...path, field, key], 'open', 'add it with database.workload.metadata.addLabel');
      }
    }
  }
  replaced(['spec', 'template', 'metadata', 'name'], 'it has no effect');
  taken(['spec', 'updateStrategy'], spec, primary.spec);
  replaced(['spec', 'podManagementPolicy'], OWN);
  ledger.mark(
    set,
    ['spec', 'persistentVolumeClaimRetentionPolicy'],
    'open',
    'a rollback would delete the PVCs. After the last step, write persistentVolumeClaimRetentionPolicy',
  );
  for (const field of [...PATCHED_FIELDS, 'tolerations', 'priorityClassName', 'imagePullSecrets']) {
    taken([...POD, field], pod, primary.pod);
  }
  for (const field of ['affinity', 'topologySpreadConstraints', 'serviceAccountName']) ofPrimary([...POD, field]);
  for (const field of [
    'securityContext',
    'terminationGracePeriodSeconds',
    'automountServiceAccountToken',
    'enableServiceLinks',
  ]) {
    replaced([...POD, field], OWN);
  }
  for (const field of ['sysctls', 'supplementalGroups', 'seLinuxOptions']) {
    ledger.mark(
      set,
      [...POD, 'securityContext', field],
      'open',
      'if the new servers need it, add it with a JSON patch',
    );
  }
  markContainerFields(server, primary);
  server.markContainers(
    /^(?:init-chmod-data|volume-permissions)$/,
    'replaced',
    'a step gives the files to the user of the new servers',
  );
  server.markContainers(/./, 'open', 'add it with database.workload.addContainer or addInitContainer');
  replaced([...POD, 'volumes'], 'see the mounts of the volumes');

  const mount = server.mountAt(dataPath);
  if (mount) ofPrimary([...server.path, 'volumeMounts', mount.index]);
  server.markMounts(/./, 'open', 'if the new servers need it, mount it in a container of database.workload');
  spec.volumeClaimTemplates?.forEach((template, index) => {
    const path = ['spec', 'volumeClaimTemplates', index];
    if (metadataOf(template).name !== mount?.name) {
      return ledger.mark(set, path, 'open', 'add it with database.workload.addClaim');
    }
    if (server !== primary) return replaced(path, other);
    for (const field of [
      ['metadata', 'name'],
      ['spec', 'resources'],
      ['spec', 'storageClassName'],
    ]) {
      taken([...path, ...field]);
    }
    replaced([...path, 'metadata', 'labels'], 'existing PVCs keep them');
    if (same(template.spec?.accessModes, ['ReadWriteOnce'])) taken([...path, 'spec', 'accessModes']);
    return ledger.mark(
      set,
      path,
      'open',
      'existing PVCs keep it. For the PVCs of new servers, add it with a JSON patch',
    );
  });
}

function markContainerFields(server: ChartWorkload, primary: ChartWorkload): void {
  for (const field of [
    'name',
    'image',
    'imagePullPolicy',
    'securityContext',
    'ports',
    'startupProbe',
    'livenessProbe',
    'readinessProbe',
  ]) {
    server.mark([field], 'replaced', OWN);
  }
  markResources(server, primary);
  server.markVariables(/BITNAMI_DEBUG|OPENSSL_FIPS/, 'replaced', 'only the images of Bitnami read it');
  server.markVariables(
    /.*/,
    'open',
    'the new servers do not get it. If they need it, use an option of the engine, or add it to their container',
  );
  server.mark(
    ['envFrom'],
    'open',
    'its variables were not read. If they configure the server, use options of the engine',
  );
  server.volumeMounts.forEach((mount, index) => {
    if (server.volume(mount.name)?.emptyDir) server.mark(['volumeMounts', index], 'replaced', OWN);
  });
}

function markResources(server: ChartWorkload, primary: ChartWorkload): void {
  const { resources = {} } = server.container;
  if (!same(resources, primary.container.resources)) {
    server.mark(
      ['resources'],
      'open',
      `all servers get the resources of ${primary.name}: check that they fit these, too`,
    );
    return;
  }
  for (const field of ['requests', 'limits'] as const) {
    for (const [key, quantity] of Object.entries(resources[field] ?? {})) {
      const isStorage = key === 'ephemeral-storage';
      if (key === 'cpu' || key === 'memory' || (isStorage && /^\d+[GT]i$/.test(String(quantity)))) {
        server.mark(['resources', field, key], 'taken');
      } else if (isStorage && field === 'requests') {
        server.mark(['resources', field, key], 'replaced', 'cdk8s-plus writes only whole gibibytes');
      }
    }
  }
}
