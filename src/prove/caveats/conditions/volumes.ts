/** Volumes that others can take, or that cannot be made where the pods run. */
import { typed } from '../../../manifest/api/typed';
import { ofKind } from '../../../manifest/nearby';
import { BINDS, type Condition } from './condition';
import { ZONE_KEYS } from '../../../environment/profile';
import { classOf } from '../../../environment/placement/refused-claim';
import { fits } from '../../../environment/placement/storage';
import { namesAsked } from '../../../environment/placement/topology';
import { claimSpec, classNameOf } from '../../../manifest/claims';
import type { JsonObject } from '../../../manifest/json';
import type { Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { templateOfClaim } from '../../../manifest/template-claims';
import { removedPlugins, untiedHostPath, volumesFor } from '../../rules/volume-sources';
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
      const asked = namesAsked(podOf(subject), ZONE_KEYS.includes(key) ? ZONE_KEYS : [key]);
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

/** The model takes each PersistentVolume for a disk of its own. Kubernetes does not compare their sources. */
export const sameStorage: Condition = {
  claims: ['storage/single-writer'],
  find(subject) {
    const { placement, manifest } = subject;
    if (!placement.staticVolumes) return undefined;
    for (const template of manifest.object.spec.volumeClaimTemplates ?? []) {
      const volumes = volumesFor(template, subject);
      for (const [storage, same] of Map.groupBy(volumes, ({ source }) => source?.storage)) {
        if (storage !== undefined && same.length > 1)
          return `at most one of the PersistentVolumes ${same[0].name} and ${same[1].name} is used: they name the same storage`;
      }
    }
    return undefined;
  },
};

export const pluginsOfVolumes: Condition = {
  claims: BINDS,
  find: (subject, manifests) =>
    removedPlugins(subject, manifests).map(
      ({ user, plugin }) => `${user} does without the removed plugin ${plugin}`,
    )[0],
};

/** In the model, a volume has the same content on each node that can mount it. */
export const hostPathVolumes: Condition = {
  claims: ['storage/sticky', 'stated/keeps-volumes'],
  find(subject, manifests) {
    const untied = untiedHostPath(subject, manifests);
    return untied && `each pod returns to its node: PersistentVolume ${untied.volume} is a hostPath that names no node`;
  },
};

/** The controller copies the metadata of a template (stateful_set_utils.go:getPersistentVolumeClaims), and storage refuses to create an object with a version. */
export const versionedTemplates: Condition = {
  claims: BINDS,
  find({ manifest }) {
    const template = manifest.object.spec.volumeClaimTemplates?.find(
      ({ metadata }) => Number(metadata.resourceVersion) > 0,
    );
    return (
      template &&
      `the PVCs exist already: no PVC can be created with the resourceVersion of volumeClaimTemplate ${template.metadata.name}, so remove it`
    );
  },
};
