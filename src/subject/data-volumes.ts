/** Where the volumes of a StatefulSet keep their data. Losses, node upgrades and `diagnose` all ask here. */
import type { Subject } from '.';
import { type Cluster, provisions, type Volume } from '../environment';
import { classOf } from '../environment/placement/refused-claim';
import { fits, volumesMeantFor } from '../environment/placement/storage';
import { isBesidePod, isClassBesidePod, nodesOfVolume, placeOfClass, placeOfVolume } from '../environment/volume-place';
import { VOLUME_PLACES, type VolumePlace } from '../environment/provisioners';
import { claimSpec, classNameOf } from '../manifest/claims';
import type { JsonObject } from '../manifest/json';
import { nearby } from '../manifest/nearby';
import type { Manifests } from '../manifest/objects';
import { claimsFrom } from '../manifest/template-claims';
import { isDatabase } from './database';

export interface DataVolume {
  /** A plural, such as `the volumes of the storage class fast`. */
  readonly title: string;
  /** Undefined if no object shows it. */
  readonly place?: VolumePlace;
  /** Whether a PVC or a volumeClaimTemplate asks for it. */
  readonly isClaimed: boolean;
  /** Whether it is described, and is not known to be on the node or in the zone of its pod. */
  readonly isApart?: boolean;
  /** The only nodes that reach one of its PersistentVolumes. */
  readonly nodes: readonly string[];
  /** The name of its storage class, if nothing describes that class. */
  readonly undescribedClass?: string;
  /** The objects that were read, such as `StorageClass fast`. */
  readonly objects: readonly string[];
}

/** One volume on a node is enough to lose data, and one unknown volume is enough to doubt the others. */
function smallestPlace(places: readonly (VolumePlace | undefined)[]): VolumePlace | undefined {
  const smallest = VOLUME_PLACES.find((place) => places.includes(place));
  return smallest === 'pod' || smallest === 'node' || !places.includes(undefined) ? smallest : undefined;
}

/** @param bound the volumes that running pods have */
function volumeOfClaim(
  claim: JsonObject,
  isOwn: (claim: string) => boolean,
  cluster: Cluster,
  bound?: readonly Volume[],
): DataVolume {
  const spec = claimSpec(claim);
  const storageClass = classOf({ cluster }, claim);
  const volumes =
    bound ??
    (spec.volumeName
      ? cluster.volumes.filter(({ name }) => name === spec.volumeName)
      : volumesMeantFor(claim, cluster, isOwn).filter((volume) => fits(volume, spec, isOwn)));
  const isProvisioned = storageClass === undefined ? classNameOf(claim) !== '' : provisions(storageClass);
  const ofClass = storageClass && placeOfClass(storageClass);
  const isChosen = volumes.length > 0 && (bound !== undefined || spec.volumeName || !isProvisioned);
  const places = volumes.map((volume) => placeOfVolume(volume) ?? (isProvisioned ? ofClass : undefined));
  // A PVC that names a volume outside of the files need not have a volume of its class.
  const isElsewhere = spec.volumeName && bound === undefined && ofClass !== 'node';
  const name = classNameOf(claim) ?? storageClass?.name;
  return {
    title: `the volumes ${name === '' ? 'without a storage class' : `of the ${name ? `storage class ${name}` : 'default storage class'}`}`,
    place: smallestPlace(isChosen ? places : [...places, isElsewhere ? undefined : ofClass]),
    isClaimed: true,
    isApart: isChosen ? !volumes.every(isBesidePod) : storageClass && !isClassBesidePod(storageClass),
    nodes: volumes.map(nodesOfVolume).find(({ length }) => length > 0) ?? [],
    undescribedClass: storageClass === undefined && !isChosen ? name : undefined,
    objects: [
      ...(storageClass ? [`StorageClass ${storageClass.name}`] : []),
      ...volumes.map((volume) => `PersistentVolume ${volume.name}`),
    ],
  };
}

/** The volume of a PVC that a pod names. */
export function volumeOfNamedClaim(
  name: string,
  { namespace, cluster }: Subject,
  manifests: Manifests,
  bound?: readonly Volume[],
): DataVolume {
  const claim = nearby(manifests, namespace).claims.find((each) => each.name === name);
  const title = `the data in the PVC ${name}`;
  if (claim === undefined && bound === undefined) return { title, isClaimed: true, nodes: [], objects: [] };
  const volume = volumeOfClaim(claim?.raw ?? {}, (each) => each === `${namespace}/${name}`, cluster, bound);
  return { ...volume, title, objects: [...(claim ? [`PersistentVolumeClaim ${name}`] : []), ...volume.objects] };
}

/** Folders of a node that pods mount for other purposes than their data, such as /etc/localtime. */
export const SYSTEM_FOLDERS = /^\/(?:etc|sys|proc|dev|run|var\/run|var\/log|usr\/share)(?:\/|$)/;

/** The PVCs of a database that do not hold its data. */
const OTHER_CLAIMS = /^(?:archive|backups)/;

/** Volumes that end with the pod, or that a server cannot write to (core/v1 VolumeSource). */
const TRANSIENT = ['emptyDir', 'ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI', 'image'];

export const isLastingSource = (volume: object): boolean => !Object.keys(volume).some((key) => TRANSIENT.includes(key));

/** Each volume that outlives a pod. Without any, one entry says that the data end with the pod. */
export function dataVolumesOf(subject: Subject, manifests: Manifests): DataVolume[] {
  const { manifest, cluster, running } = subject;
  const { volumeClaimTemplates: templates = [], template } = manifest.object.spec;
  const inline = { isClaimed: false, nodes: [], objects: [] };
  const volumes = [
    ...templates.map((each) =>
      volumeOfClaim(each, claimsFrom(manifest, each), cluster, running?.volumesOf(each.metadata.name ?? '')),
    ),
    ...(template.spec.volumes ?? []).flatMap((volume): DataVolume[] => {
      const { name, persistentVolumeClaim: claim, hostPath } = volume;
      const isReplaced = templates.some(({ metadata }) => metadata.name === name);
      if (isReplaced || !isLastingSource(volume) || (isDatabase(subject) && OTHER_CLAIMS.test(name))) return [];
      if (claim) return [volumeOfNamedClaim(claim.claimName, subject, manifests, running?.volumesOf(name))];
      const title = `the data in the volume ${name}`;
      if (hostPath) return SYSTEM_FOLDERS.test(hostPath.path) ? [] : [{ ...inline, title, place: 'node' }];
      // An inline CSI volume ends with its pod, and mostly has secrets.
      return volume.csi ? [] : [{ ...inline, title }];
    }),
  ];
  return volumes.length > 0 ? volumes : [{ ...inline, title: 'the data', place: 'pod' }];
}

/** The smallest place whose loss can take the data of a pod. Undefined if no object shows it. */
export const placeOfData = (subject: Subject, manifests: Manifests): VolumePlace | undefined =>
  smallestPlace(dataVolumesOf(subject, manifests).map(({ place }) => place));
