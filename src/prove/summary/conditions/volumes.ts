/** Volumes that others can take, or that cannot be made where the pods run. */
import { typed } from '../../../manifest/api/typed';
import { ofKind } from '../../../manifest/nearby';
import { BINDS, type Condition } from './condition';
import type { Volume } from '../../../environment';
import { classOf } from '../../../environment/placement/refused-claim';
import { fits, volumesMeantFor } from '../../../environment/placement/storage';
import { namesAsked } from '../../../environment/placement/topology';
import { claimSpec, classNameOf } from '../../../manifest/claims';
import { groupedBy } from '../../../manifest/grouped';
import type { JsonObject } from '../../../manifest/json';
import type { Manifests, WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimsFrom, templateOfClaim } from '../../../manifest/template-claims';
import type { Subject } from '../../../subject';
import { podOf } from '../../rules/pods';

interface Demand {
  readonly title: string;
  readonly claim: JsonObject;
  readonly count: number;
}

const demandsIn = perObject(({ claims, statefulSets }: Manifests): Demand[] => [
  ...claims
    .filter((claim) => templateOfClaim(claim, statefulSets) === undefined)
    .map(({ name, raw }) => ({ title: `PVC ${name}`, claim: raw, count: 1 })),
  ...statefulSets.flatMap(({ name, object: { spec } }) =>
    (spec.volumeClaimTemplates ?? []).map((claim) => ({
      title: `another PVC of StatefulSet ${name}`,
      claim,
      count: spec.replicas,
    })),
  ),
]);

/** The existing volumes that the PVCs of a template can bind. */
function volumesFor(template: JsonObject, { manifest, cluster }: Subject): Volume[] {
  const isOwn = claimsFrom(manifest, template);
  return volumesMeantFor(template, cluster, isOwn).filter((volume) => fits(volume, claimSpec(template), isOwn));
}

export const takenVolumes: Condition = {
  claims: BINDS,
  find(subject, manifests) {
    const { placement, manifest, replicas } = subject;
    if (!placement.staticVolumes) return undefined;
    for (const template of manifest.object.spec.volumeClaimTemplates ?? []) {
      const volumes = volumesFor(template, subject);
      const rivals = demandsIn(manifests).filter(({ claim }) => {
        const [spec, className] = [claimSpec(claim), classNameOf(claim) ?? classOf(subject, claim)?.name];
        return (
          claim !== template &&
          volumes.some((volume) =>
            spec.volumeName
              ? spec.volumeName === volume.name
              : volume.storageClassName === className && fits(volume, spec, () => false),
          )
        );
      });
      const wanted = rivals.reduce((sum, { count }) => sum + count, replicas);
      if (rivals.length > 0 && wanted > volumes.length)
        return `${rivals[0].title} does not take a volume first: ${wanted} PVCs fit the same ${volumes.length} PersistentVolumes`;
    }
    return undefined;
  },
};

/** The volume of a deleted PVC keeps its claimRef, so no later PVC binds it (pv_controller.go: syncVolume). */
export const releasedVolumes: Condition = {
  claims: ['storage/binds'],
  find({ placement, problem: { whenScaledDelete, whenDeletedDelete } }) {
    const events = [...(whenScaledDelete ? ['a scale-down'] : []), ...(whenDeletedDelete ? ['a deletion'] : [])];
    if (!placement.staticVolumes || events.length === 0) return undefined;
    return `you replace the PersistentVolumes that ${events.join(' or ')} has released, before the pods come back`;
  },
};

/** Assumed nodes have the labels that the pods ask for, and the labels that the class asks for. */
export const classTopologies: Condition = {
  claims: BINDS,
  find(subject) {
    const isPossible = ([key, allowed]: [string, readonly string[]]): boolean => {
      const asked = namesAsked(podOf(subject), [key]);
      return asked.length === 0 || asked.some((value) => allowed.includes(value));
    };
    const elsewhere = (subject.manifest.object.spec.volumeClaimTemplates ?? [])
      .flatMap((template) => classOf(subject, template) ?? [])
      .find(
        ({ allowedTopologies: terms }) =>
          terms.length > 0 && !terms.some((term) => Object.entries(term).every(isPossible)),
      );
    return elsewhere && `the allowedTopologies of StorageClass ${elsewhere.name} get a zone that the pods may use`;
  },
};

const persistentVolumes = ofKind('v1 PersistentVolume');

/** pv_helpers.go:FindMatchingVolume compares that class too. */
export const attributesClasses: Condition = {
  claims: BINDS,
  find({ placement }, manifests) {
    if (!placement.staticVolumes) return undefined;
    const volume = persistentVolumes(manifests).find(
      ({ raw }) => typed(raw, 'PersistentVolume').spec?.volumeAttributesClassName,
    );
    return volume && `the PVCs do not need PersistentVolume ${volume.name}, which has a volumeAttributesClassName`;
  },
};

function storageOf({ raw }: WrittenObject): string | undefined {
  const { csi, nfs } = typed(raw, 'PersistentVolume').spec ?? {};
  if (csi !== undefined) return `${csi.driver} ${csi.volumeHandle}`;
  return nfs && `${nfs.server}:${nfs.path}`;
}

const storageByName = perObject(
  (manifests: Manifests) => new Map(persistentVolumes(manifests).map((volume) => [volume.name, storageOf(volume)])),
);

/** The model takes each PersistentVolume for a disk of its own. Kubernetes does not compare their sources. */
export const sameStorage: Condition = {
  claims: ['storage/single-writer'],
  find(subject, manifests) {
    const { placement, manifest } = subject;
    if (!placement.staticVolumes) return undefined;
    for (const template of manifest.object.spec.volumeClaimTemplates ?? []) {
      const volumes = volumesFor(template, subject);
      for (const [storage, same] of groupedBy(volumes, ({ name }) => storageByName(manifests).get(name))) {
        if (storage !== undefined && same.length > 1)
          return `at most one of the PersistentVolumes ${same[0].name} and ${same[1].name} is used: they name the same storage`;
      }
    }
    return undefined;
  },
};
