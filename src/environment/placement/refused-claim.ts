import { type Cluster, defaultClass, provisions, type StorageClass } from '..';
import { BINDS_AT_ONCE, type Placement } from '../../cluster/placement';
import { typed } from '../../manifest/api/typed';
import type { PersistentVolumeClaimSpec } from '../../manifest/api/types';
import { classNameOf } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import type { ManifestObject, StatefulSet } from '../../manifest/objects';
import { provisionerOf } from '../provisioners';

/** Why the provisioner of a class never makes the volume of a claim. */
export interface RefusedClaim {
  /** The field in the way, below the claim template. */
  readonly path: readonly string[];
  readonly why: string;
  /** The remedy. */
  readonly instead: string;
}

interface InCluster {
  readonly cluster: Cluster;
}

/** The class of a claim template, if the files or the profile describe it. */
export function classOf({ cluster }: InCluster, template: JsonObject): StorageClass | undefined {
  const named = classNameOf(template);
  return named === undefined ? defaultClass(cluster) : cluster.storageClasses.find(({ name }) => name === named);
}

/** Why the class of a claim template makes no volume. Undefined if it makes one, or if the class is not described. */
export function refusalOf(subject: InCluster, template: JsonObject): RefusedClaim | undefined {
  const storageClass = classOf(subject, template);
  if (storageClass === undefined || !provisions(storageClass)) return undefined;
  return refusalBy(storageClass, typed(template.spec, 'PersistentVolumeClaimSpec'));
}

/**
 * Whether and why a class makes no volume for the spec of a claim: kubernetes-csi/external-provisioner,
 * controller.go:Provision ("claim Selector is not supported") and GetVolumeCapabilities; the drivers' own answers are
 * taken from the table of provisioners.
 */
export function refusalBy(storageClass: StorageClass, claim: PersistentVolumeClaimSpec): RefusedClaim | undefined {
  const { name, provisioner = 'its provisioner', accessModes, sharesBlocks, volumeBindingMode } = storageClass;
  if (claim.selector !== undefined) {
    return {
      path: ['spec', 'selector'],
      why: `${provisioner} makes no volume for a claim with a selector: that is for volumes that are there already`,
      instead: 'leave selector out of the volumeClaimTemplate',
    };
  }
  const takesAnyMode = accessModes === undefined || (sharesBlocks === true && claim.volumeMode === 'Block');
  const refused = (claim.accessModes ?? []).filter((mode) => !accessModes?.includes(mode));
  if (!takesAnyMode && refused.length > 0) {
    return {
      path: ['spec', 'accessModes'],
      why: `${provisioner} of class ${name} makes no ${refused.join(' or ')} volumes, only ${accessModes.join(', ')}`,
      instead:
        `write accessModes: [${accessModes[0]}], as each replica has a PVC of its own;` +
        ' pods that are to share files need a class for file shares',
    };
  }
  if (volumeBindingMode !== 'Immediate' || !provisionerOf(storageClass.provisioner)?.needsNode) return undefined;
  return {
    path: ['spec', 'storageClassName'],
    why:
      `${provisioner} makes a volume on the node of its pod,` +
      ' and volumeBindingMode: Immediate does not wait for one: "no node was specified"',
    instead: waitForConsumerAdvice(name),
  };
}

/** The field cannot be changed (storage/validation.go:ValidateStorageClassUpdate). */
export const waitForConsumerAdvice = (name: string): string =>
  `write volumeBindingMode: WaitForFirstConsumer in StorageClass ${name},` +
  ' which has to be deleted and made again for it; its volumes stay';

/**
 * The class that makes volumes before the pods have nodes, so that a volume may be in a zone that its pod cannot use.
 */
export function immediateClass(
  subject: InCluster & { readonly placement: Placement; readonly manifest: ManifestObject<StatefulSet> },
): StorageClass | undefined {
  if (subject.placement.binding !== BINDS_AT_ONCE || subject.placement.staticVolumes) return undefined;
  return (subject.manifest.object.spec.volumeClaimTemplates ?? [])
    .map((template) => classOf(subject, template))
    .find((storageClass) => storageClass?.volumeBindingMode === 'Immediate' && storageClass.topologyKeys.length > 0);
}
