/** Entries of the ledger that show only when the new objects are compared with the rest of the release. */
import { typed } from '../../manifest/api/typed';
import type { Json, JsonObject } from '../../manifest/json';
import { annotationsOf, metadataOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { claimTemplates, declaredReplicas, podSpec, setSpec } from '../../manifest/workloads';
import { POD } from '../release/chart-workload';
import { METADATA_MAPS, setAndPodMetadata } from '../release/fields';
import { maySelect } from '../release/labels';
import { withoutOwner } from '../release/owner';
import type { Release } from '../release/release';

/** The constructs write their own metadata on a governing Service and a budget. */
export function noteLostMetadata(
  { ledger }: Release,
  taken: readonly WrittenObject[],
  newObjects: readonly JsonObject[],
): void {
  for (const old of taken) {
    const successor = newObjects.find((object) => object.kind === old.kind && objectName(object) === old.name) ?? {};
    for (const field of METADATA_MAPS) {
      const before = metadataOf(old.raw)[field] ?? {};
      const after = metadataOf(successor)[field] ?? {};
      for (const key of Object.keys(withoutOwner(before)).filter((each) => after[each] !== before[each])) {
        const path = ['metadata', field, key];
        // Clusters ignore it since Kubernetes 1.24.
        if (key.endsWith('/tolerate-unready-endpoints')) ledger.mark(old, path, 'replaced', 'it has no effect');
        else ledger.mark(old, path, 'open', 'if a tool reads it, add it to the metadata of that object');
      }
    }
  }
}

export function noteAutoscalers({ objects, sets: old, ledger }: Release, sets: readonly JsonObject[]): void {
  for (const autoscaler of objects.filter(({ kind }) => kind === 'HorizontalPodAutoscaler')) {
    const { kind, name } = typed(autoscaler.raw, 'HorizontalPodAutoscaler').spec?.scaleTargetRef ?? {};
    if (!old.some((object) => object.kind === kind && object.name === name)) continue;
    const target = sets.find((set) => objectName(set) === name);
    if (target !== undefined && declaredReplicas(target) === undefined) continue;
    const words = target
      ? 'each apply resets the replicas that it has set. Leave replicas out, or delete the autoscaler'
      : 'its StatefulSet will be gone. Delete it, and set replicas';
    ledger.note(autoscaler, 'spec.scaleTargetRef', 'open', words, ['spec', 'scaleTargetRef']);
  }
}

/** A Service may select by a label that pods get while they run, such as their name. The program does not have it. */
export function noteOtherServices({ sets, ledger }: Release, others: readonly WrittenObject[]): void {
  for (const service of others.filter(({ kind }) => kind === 'Service')) {
    if (!sets.some((set) => maySelect(service.raw, set.raw))) continue;
    const words =
      'it selects single pods, and stays as it is. Check that the new pods have these labels, ' +
      'and write its targetPort as a number';
    ledger.note(service, 'spec.selector', 'open', words, ['spec', 'selector']);
  }
}

/** Annotations by which a backup tool runs a command in the pod, or finds its volumes. */
const BACKUP_HOOKS = [
  /\.hook\.(?:backup|restore)\.velero\.io\//,
  /^k8up\.(?:io|syn\.tools)\/(?:backupcommand|file-ext)/,
  /^kanister\.kasten\.io\//,
];

/**
 * Whether an annotation of a set or its pods depends on the old image or its containers. Backup hooks go together,
 * because their commands use its variables and programs.
 */
export const isOfOldPod = (key: string, value: Json | undefined): boolean =>
  BACKUP_HOOKS.some((hook) => hook.test(key)) || String(value).includes('/bitnami/');

/** Call it before the engine marks the annotations as taken. */
export function noteHooks({ sets, ledger }: Release): void {
  for (const set of sets) {
    for (const { path, metadata } of setAndPodMetadata(set.raw)) {
      const found = Object.entries(metadata.annotations ?? {}).filter(([key, value]) => isOfOldPod(key, value));
      for (const [key] of found) {
        ledger.mark(
          set,
          [...path, 'annotations', key],
          'open',
          'it is written for the programs, paths and containers of the old ' +
            'pods, so it is left out, and backups run without it. Write it for the new pods',
        );
      }
    }
  }
}

const BACKUP_VOLUMES = 'backup.velero.io/backup-volumes';

/** Velero skips a volume that the pod lacks, with a warning in its log. */
export function noteBackupVolumes({ sets, ledger }: Release, newSets: readonly JsonObject[]): void {
  for (const set of newSets) {
    const spec = setSpec(set);
    const volumes = [
      ...(podSpec(set).volumes ?? []).map(({ name }) => name),
      ...(spec.volumeClaimTemplates ?? []).map(objectName),
    ];
    const lost = (annotationsOf(spec.template)[BACKUP_VOLUMES] ?? '')
      .split(',')
      .filter((name) => name !== '' && !volumes.includes(name.trim()));
    const old = sets.find(({ name }) => name === objectName(set))!;
    if (lost.length === 0) continue;
    ledger.note(old, BACKUP_VOLUMES, 'open', `the new pods have no volume ${lost.join(', ')}. Name theirs`);
  }
}

/** For sets that keep their pods. */
export function noteEmptyDirs({ sets, ledger }: Release): void {
  for (const set of sets.filter(({ raw }) => claimTemplates(raw).length === 0)) {
    const volumes = podSpec(set.raw).volumes ?? [];
    if (volumes.some((volume) => volume.persistentVolumeClaim ?? volume.hostPath ?? volume.nfs)) continue;
    volumes.forEach((volume, index) => {
      if (volume.emptyDir === undefined) return;
      ledger.mark(
        set,
        [...POD, 'volumes', index],
        'open',
        'its files are not on a PVC, and end with the pod. The ' +
          'steps restart no pod, but your next change of the pods does: if it has data, copy them to a PVC first',
      );
    });
  }
}
