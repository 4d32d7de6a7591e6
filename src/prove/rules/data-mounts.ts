/** The volumes behind the data folders of a container, and the mounts to write for a known image. */
import { isLastingSource } from '../../subject/data-volumes';
import { type Path, POD, podOf, preparingContainers } from './pods';
import { dataFoldersOf, type FoundFolder, imageFactsOf, isIn, isSamePath } from '../../images/data-folders';
import type { DataFolder } from '../../images/engine';
import type { Settings } from '../../images/settings';
import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import type { Container, ProjectedVolumeSource, SecretVolumeSource } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, objectName } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, PersistentVolumeClaim } from '../../manifest/objects';
import { claimTemplates, rawPodTemplate } from '../../manifest/workloads';
import { OWN } from '../../subject/names/environment';
import type { Pods } from '../../subject/pods';
import { settingsOf } from '../../subject/settings';
import { readDatabase } from '../../subject/database';

export type Mount = NonNullable<Container['volumeMounts']>[number];

/** The mount that holds a path: of `/data` and `/data/db`, the second one holds `/data/db/journal`. */
export const mountOf = (mounts: readonly Mount[], path: string): Mount | undefined =>
  mounts.filter(({ mountPath }) => isIn(path, mountPath)).sort((a, b) => b.mountPath.length - a.mountPath.length)[0];

export const volumeOf = (subject: Pods, volume: string) =>
  (podOf(subject).volumes ?? []).find(({ name }) => name === volume);

/** A claim template replaces a volume of the same name (stateful_set_utils.go:updateStorage). */
export const isClaim = (subject: Pods, volume: string): boolean =>
  subject.claims.some(({ name }) => name === volume) || volumeOf(subject, volume)?.persistentVolumeClaim !== undefined;

/** Whether a volume outlives the pod: a claim, or a volume such as NFS. */
export function isLasting(subject: Pods, volume: string): boolean {
  const source = volumeOf(subject, volume);
  return isClaim(subject, volume) || (source !== undefined && isLastingSource(source));
}

/** The fields of the volume sources `secret`, `configMap` and `projected`. */
export type ConfigSource = SecretVolumeSource & Partial<ProjectedVolumeSource>;

/** The source of a volume whose files come from ConfigMaps and Secrets. */
export function configIn(subject: Pods, volume: string): ConfigSource | undefined {
  const source = isClaim(subject, volume) ? undefined : volumeOf(subject, volume);
  return source && (source.secret ?? source.configMap ?? source.projected);
}

/** Whether an init container can write to the lasting volumes of a container, or to any of its volumes. */
export function isPrepared(subject: Pods, { volumeMounts = [] }: Container, which: 'data' | 'any'): boolean {
  const shared = preparingContainers(subject)
    .flatMap((container) => container.volumeMounts ?? [])
    .filter(({ name }) => volumeMounts.some((mount) => mount.name === name));
  return shared.some(({ name }) =>
    which === 'data' ? isLasting(subject, name) : configIn(subject, name) === undefined,
  );
}

/** The claims among the files that the pod template names. */
export const namedClaims = (subject: Pods, manifests: Manifests): ManifestObject<PersistentVolumeClaim>[] =>
  (podOf(subject).volumes ?? []).flatMap((volume) => {
    const claim = volume.persistentVolumeClaim?.claimName;
    return claim === undefined ? [] : nearby(manifests, subject.namespace).claims.filter(({ name }) => name === claim);
  });

/** A claim template, or a claim among the files. */
export interface VolumeClaim {
  readonly volume: string;
  readonly claim: JsonObject;
  /** Its place in the workload. */
  readonly path: Path;
}

export function volumeClaims(workload: Pods, manifests: Manifests): VolumeClaim[] {
  const claims = claimTemplates(workload.manifest.raw).map((claim, index): VolumeClaim => ({
    volume: objectName(claim),
    claim,
    path: ['spec', 'volumeClaimTemplates', index, 'spec'],
  }));
  const given = namedClaims(workload, manifests);
  podOf(workload).volumes?.forEach(({ name: volume, persistentVolumeClaim }, index) => {
    const claim = given.find(({ name }) => name === persistentVolumeClaim?.claimName)?.raw;
    const isReplaced = workload.claims.some(({ name }) => name === volume);
    if (claim !== undefined && !isReplaced) claims.push({ volume, claim, path: [...POD, 'volumes', index] });
  });
  return claims;
}

/** The user that starts the container, from the manifest or else the image. Undefined for root. */
export function nonRootUserOf(subject: Pods, container: Container): number | undefined {
  const own = container.securityContext?.runAsUser;
  const user = own ?? podOf(subject).securityContext?.runAsUser;
  if (typeof user === 'number') return user || undefined;
  const facts = imageFactsOf(container);
  return facts?.startsAsRoot === true ? undefined : facts?.user;
}

export const fsGroupOf = (subject: Pods): number | undefined => podOf(subject).securityContext?.fsGroup;

export const settingsIn = ({ manifest: set }: Pods, manifests: Manifests, container: Container): Settings =>
  settingsOf(container, { set, manifests });

/** The data folders of a container, as far as the manifests show them. */
export const foldersOf = (subject: Pods, manifests: Manifests, container: Container): FoundFolder[] => {
  if (imageFactsOf(container) === undefined) return ownFolders(subject, container);
  return dataFoldersOf(container, settingsIn(subject, manifests, container)).map((folder) => ({
    ...folder,
    path: folder.path.replaceAll(OWN, String(subject.start)),
  }));
};

/** The scripts of this library keep the data of PostgreSQL in PGDATA, whatever the image. */
function ownFolders({ manifest: { raw } }: Pods, { env = [] }: Container): FoundFolder[] {
  const isOwn = readDatabase(raw) !== undefined && SCRIPTS_ANNOTATION in annotationsOf(rawPodTemplate(raw));
  const path = env.find(({ name }) => name === 'PGDATA')?.value;
  return isOwn && path !== undefined ? [{ path, isAssumed: false }] : [];
}

/** Why the data in a folder are lost with the pod. Undefined if a lasting volume holds them. */
export function whyLost(subject: Pods, container: Container, { path, volume }: DataFolder): string | undefined {
  const mounts = container.volumeMounts ?? [];
  const { refuses: refused, folders = [] } = imageFactsOf(container) ?? {};
  // A variable or an option may have set another path.
  const isDefault = folders.some((folder) => folder.path === path);
  if (refused !== undefined && isDefault && mounts.some(({ mountPath }) => isSamePath(mountPath, refused))) {
    return `this version keeps its data elsewhere, and does not start if a volume is mounted at ${refused}`;
  }
  const mount = mountOf(mounts, path);
  // Somebody who mounts a subfolder knows where the data are, and chose which part to keep.
  const isPartOfData = ({ name, mountPath }: Mount): boolean => isIn(mountPath, path) && isLasting(subject, name);
  if (mount === undefined) {
    if (mounts.some(isPartOfData)) return undefined;
    return 'no volume is mounted there, so a restarted container begins without data';
  }
  if (volume !== undefined && isIn(path, volume) && !isIn(mount.mountPath, volume) && !subject.cluster.hasCriO) {
    return (
      `the image declares a volume at ${volume}, so containerd gives each container a new, empty directory there,` +
      ' which hides the PVC'
    );
  }
  if (isLasting(subject, mount.name)) return undefined;
  return `the volume ${mount.name} is mounted there, which ends with the pod`;
}

/** Advice on the mounts and settings with which a claim holds the data in these folders. */
export function mountsFor(
  subject: Pods,
  container: Container,
  folders: readonly DataFolder[],
  { name: claim, mountPath = '/data' }: { readonly name: string; readonly mountPath?: string },
): string {
  const wantsEmpty = imageFactsOf(container)?.wantsEmpty;
  const [{ path, volume: declared = path, toMove }] = folders;
  // A setting may have moved the data out of the volume that the image declares.
  const volume = isIn(path, declared) ? declared : path;
  // The data of an image without a usable default folder go to the mount path of the claim.
  const target = toMove === undefined ? volume : mountPath;
  const isBelow = target !== path || toMove !== undefined;
  const mounts =
    folders.length === 1
      ? [
          `{name: ${claim}, mountPath: ${target}` +
            `${wantsEmpty !== undefined && wantsEmpty.variable === undefined && !isBelow ? ', subPath: data' : ''}` +
            '}',
        ]
      : folders.map(
          (folder) => `{name: ${claim}, mountPath: ${folder.path}, subPath: ${folder.path.split('/').at(-1)}}`,
        );
  const user = nonRootUserOf(subject, container);
  const settings = [`volumeMounts: [${mounts.join(', ')}]`];
  if (toMove !== undefined) settings.push(toMove.replace('{path}', () => target));
  if (wantsEmpty?.variable !== undefined && !isBelow) {
    settings.push(`env: [{name: ${wantsEmpty.variable}, value: ${path}/${wantsEmpty.variable.toLowerCase()}}]`);
  }
  if (user !== undefined && fsGroupOf(subject) === undefined) {
    settings.push(`securityContext: {fsGroup: ${user}} of the pod`);
  }
  return settings.join(', and ');
}
