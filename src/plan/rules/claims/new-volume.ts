/** Pods that lose sight of their data, because an empty volume is mounted in the place of their claim. */
import { isSamePath } from '../../../images/data-folders';
import { isBlank } from '../../../manifest/claims';
import { claimNamed } from '../../storage/mounts';
import { ruleFor } from '../rule';
import type { PersistentVolumeClaim } from '../../../manifest/api/types';
import { unique } from '../../../manifest/grouped';
import { claimTemplates } from '../../../manifest/workloads';
import { volumeOf } from '../../../prove/rules/data-mounts';
import type { Subject } from '../../../subject';
import type { Pods } from '../../../subject/pods';
import type { Consequence } from '../../report';
import { claimsStay, detail, listed, podNames } from '../details';
import type { UpdatedSet } from '../../changes/set-change';

interface Mount {
  readonly path: string;
  readonly volume: string;
  readonly claims: readonly string[];
}

function mountsOf(set: Subject, pods: readonly string[]): Mount[] {
  const mounts = set.manifest.object.spec.template.spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  return mounts.map(({ name, mountPath }) => ({
    path: mountPath,
    volume: name,
    claims: claimsBehind(set, name, pods),
  }));
}

const claimTemplate = ({ manifest }: Pods, volume: string): PersistentVolumeClaim | undefined =>
  claimTemplates(manifest.raw).find(({ metadata }) => metadata?.name === volume);

/** The claims behind a volume: one for each pod if it has a claim template. Other volumes keep no data. */
export function claimsBehind(workload: Pods, volume: string, pods: readonly string[]): readonly string[] {
  if (claimTemplate(workload, volume) !== undefined) return pods.map((pod) => `${volume}-${pod}`);
  const claim = volumeOf(workload, volume)?.persistentVolumeClaim?.claimName;
  return claim ? [claim] : [];
}

/** Whether the change creates the volume, so that it is empty. */
function isNew({ volume, claims }: Mount, { after, namespace, surroundings }: UpdatedSet): boolean {
  const { storage } = surroundings;
  const given = claims.flatMap((name) => claimNamed(storage.after.claims, namespace, name) ?? []);
  const template = claimTemplate(after, volume);
  if (template !== undefined) return isBlank(template) && given.length === 0;
  const source = volumeOf(after, volume);
  if (source?.emptyDir || source?.ephemeral) return true;
  return given.some(({ name, raw }) => isBlank(raw) && !claimNamed(storage.before.claims, namespace, name));
}

/** Another volume is mounted, and the manifests do not say what is on it. */
export const otherVolume = (mounts: readonly string[], claims: readonly string[]): Consequence => ({
  internal: { claims },
  rule: 'new-volume',
  headline: 'WARNING',
  fails: false,
  details: [...new Set(mounts)].map((words) =>
    detail('data', `${words}; whether the data were copied was not checked`),
  ),
});

export const newVolume = ruleFor(['updated'], (change) => {
  const pods = podNames(change.before);
  const newMounts = mountsOf(change.after, pods);
  const { replaced: replacements = [], used = [] } = change.surroundings.storage.dataOf(change.applied) ?? {};
  // The volume in the place of a claim may be mounted at another path.
  const newPath = (path: string) =>
    replacements.find(({ before }) => isSamePath(before.path, path))?.after.path ?? path;
  const mountsAt = (path: string) => newMounts.filter((mount) => isSamePath(mount.path, newPath(path)));
  const stillUsed = new Set(newMounts.flatMap(({ claims }) => claims));
  // A deleted PVC does not stay behind: lost-claims.ts reports it.
  const deleted = used.filter(({ losesData }) => losesData).map(({ manifest }) => manifest.name);
  const abandoned = mountsOf(change.before, pods).filter(
    ({ claims }) => claims.length > 0 && !claims.some((claim) => stillUsed.has(claim) || deleted.includes(claim)),
  );
  const emptied = abandoned.filter(({ path }) => mountsAt(path).some((mount) => isNew(mount, change)));
  const emptyMounts = emptied.flatMap(({ path }) => mountsAt(path));
  if (emptied.length > 0) return emptyVolume(emptied, emptyMounts, change.after);
  const replaced = abandoned.filter(({ path }) => mountsAt(path).some(({ claims }) => claims.length > 0));
  if (replaced.length === 0) return undefined;
  return otherVolume(
    replaced.map(({ path, claims }) => `${path} shows ${listed(mountsAt(path)[0].claims)}, not ${listed(claims)}`),
    replaced.flatMap(({ claims }) => claims),
  );
});

function emptyVolume(emptied: readonly Mount[], newMounts: readonly Mount[], after: Subject): Consequence {
  const paths = unique(newMounts.map(({ path }) => path));
  const oldClaims = unique(emptied.flatMap(({ claims }) => claims));
  // The controller uses a claim of the expected name if there is one.
  const fromTemplates = newMounts.filter(({ volume }) => claimTemplate(after, volume));
  const newClaims = unique(fromTemplates.flatMap(({ claims }) => claims));
  const advice =
    newClaims.length === 0
      ? 'copy the data to the new volumes, or keep the old ones'
      : `copy the data to new PVCs ${listed(newClaims)}, which the StatefulSet will use; or keep the old ones`;
  const details = [
    ...claimsStay(oldClaims, {
      label: 'data',
      prefix: `pods restart with nothing in ${listed(paths)}: `,
      suffix: ' behind',
    }),
    detail('first', advice),
  ];
  return { rule: 'new-volume', headline: 'BREAKS', fails: true, details, internal: { claims: oldClaims } };
}
