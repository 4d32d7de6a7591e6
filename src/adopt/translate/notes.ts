/** Entries of the account that show only when the new objects are compared with the rest of the release. */
import { nameOf } from './workload';
import type { Json, JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, podOf, text } from '../../manifest/values';
import { POD } from '../release/chart-workload';
import { maySelect } from '../release/labels';
import { withoutOwner } from '../release/owner';
import type { Release } from '../release/release';

/** The constructs write their own metadata on a governing Service and a budget. */
export function noteLostMetadata(
  { account }: Release,
  taken: readonly WrittenObject[],
  written: readonly JsonObject[],
): void {
  for (const old of taken) {
    const successor = written.find((each) => each.kind === old.kind && nameOf(each) === old.name) ?? {};
    for (const field of ['labels', 'annotations']) {
      const [before, after] = [old.raw, successor].map((each) => object(object(each, 'metadata'), field));
      for (const key of Object.keys(withoutOwner(before)).filter((each) => after[each] !== before[each])) {
        const path = ['metadata', field, key];
        // Clusters ignore it since Kubernetes 1.24.
        if (key.endsWith('/tolerate-unready-endpoints')) account.mark(old, path, 'replaced', 'it has no effect');
        else account.mark(old, path, 'open', 'if a tool reads it, add it to the metadata of that object');
      }
    }
  }
}

export function noteAutoscalers({ objects, sets: old, account }: Release, sets: readonly JsonObject[]): void {
  for (const autoscaler of objects.filter(({ kind }) => kind === 'HorizontalPodAutoscaler')) {
    const { kind, name } = object(object(autoscaler.raw, 'spec'), 'scaleTargetRef');
    if (!old.some((each) => each.kind === kind && each.name === name)) continue;
    const target = sets.find((each) => nameOf(each) === name);
    if (target !== undefined && object(target, 'spec').replicas === undefined) continue;
    const words = target
      ? 'each apply resets the replicas that it has set. Leave replicas out, or delete the autoscaler'
      : 'its set will be gone. Delete it, and set replicas';
    account.note(autoscaler, 'spec.scaleTargetRef', 'open', words, ['spec', 'scaleTargetRef']);
  }
}

/** A Service may select by a label that pods get while they run, such as their name. The program does not have it. */
export function noteOtherServices({ sets, account }: Release, others: readonly WrittenObject[]): void {
  for (const service of others.filter(({ kind }) => kind === 'Service')) {
    if (!sets.some((set) => maySelect(object(object(service.raw, 'spec'), 'selector'), set))) continue;
    const words =
      'it selects single pods, and stays as it is. Check that the new pods have these labels, ' +
      'and write its targetPort as a number';
    account.note(service, 'spec.selector', 'open', words, ['spec', 'selector']);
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
  BACKUP_HOOKS.some((each) => each.test(key)) || String(value).includes('/bitnami/');

/** Call it before the engine marks the annotations as taken. */
export function noteHooks({ sets, account }: Release): void {
  for (const set of sets) {
    for (const path of [
      ['metadata', 'annotations'],
      ['spec', 'template', 'metadata', 'annotations'],
    ]) {
      const found = Object.entries(path.reduce(object, set.raw)).filter(([key, value]) => isOfOldPod(key, value));
      for (const [key] of found) {
        account.mark(
          set,
          [...path, key],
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
export function noteBackupVolumes({ sets, account }: Release, written: readonly JsonObject[]): void {
  for (const set of written) {
    const spec = object(set, 'spec');
    const volumes = [
      ...list(podOf(set), 'volumes').map(({ name }) => name),
      ...list(spec, 'volumeClaimTemplates').map(nameOf),
    ];
    const lost = text(object(object(object(spec, 'template'), 'metadata'), 'annotations'), BACKUP_VOLUMES)
      .split(',')
      .filter((name) => name !== '' && !volumes.includes(name.trim()));
    const old = sets.find(({ name }) => name === nameOf(set))!;
    if (lost.length === 0) continue;
    account.note(old, BACKUP_VOLUMES, 'open', `the new pods have no volume ${lost.join(', ')}. Name theirs`);
  }
}

/** For sets that keep their pods. */
export function noteEmptyDirs({ sets, account }: Release): void {
  for (const set of sets.filter(({ raw }) => list(object(raw, 'spec'), 'volumeClaimTemplates').length === 0)) {
    const volumes = list(podOf(set.raw), 'volumes');
    if (volumes.some((each) => each.persistentVolumeClaim ?? each.hostPath ?? each.nfs)) continue;
    volumes.forEach((volume, index) => {
      if (volume.emptyDir === undefined) return;
      account.mark(
        set,
        [...POD, 'volumes', index],
        'open',
        'its files are not on a claim, and end with the pod. The ' +
          'steps restart no pod, but your next change of the pods does: if it has data, copy them to a claim first',
      );
    });
  }
}
