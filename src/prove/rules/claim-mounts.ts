import {
  type ClaimVolume,
  type Store,
  claimsWithoutMount,
  forgottenClaim,
  mountsClaim,
  removalOf,
  storesOf,
} from './data-fate';
import { foldersOf, mountsFor } from './data-mounts';
import { found, podOf, runningContainers, workingContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/claim-mounts';

export const claimMounts = workloadRule({
  id,
  title: 'a container mounts every PVC',
  aboutData: true,
  check: (subject, manifests) => {
    if (podOf(subject).containers.length === 0) return [];
    const forgotten = storesOf(subject, manifests).flatMap((store) => {
      const claim = forgottenClaim(subject, store);
      return claim === undefined ? [] : [{ store, claim }];
    });
    const others = claimsWithoutMount(subject, workingContainers(subject)).filter(
      ({ name }) => !forgotten.some(({ claim }) => claim.name === name),
    );
    return [
      ...forgotten.map(({ store, claim }) => lostData(subject, store, claim)),
      ...others.map((claim) => unusedClaim(subject, manifests, claim)),
    ];
  },
});

/** An error like the error of hygiene/data-path: the claim shows that the author wants to keep the data. */
function lostData(subject: Pods, store: Store, { name, path }: ClaimVolume): Diagnostic {
  const { container, engine, folders, fate } = store;
  const isCertain = fate === 'lost' && folders.some(({ isAssumed }) => !isAssumed);
  const mounts =
    folders.length === 0
      ? `mount the PVC ${name} at the directory in which the image keeps its data`
      : `write ${mountsFor(subject, container, folders, { name })}`;
  return found(id, subject, path, {
    severity: isCertain ? 'error' : 'warning',
    message:
      `the data of ${workloadTitle(subject)} are lost` +
      ` ${fate === 'lost' ? 'with each pod' : 'when a pod moves'}:` +
      ` container ${container.name} does not mount the PVC ${name}`,
    reason:
      'the volume is made and paid for,' +
      ` and ${engine.name} writes ${fate === 'lost' ? 'into its pod' : 'to a directory of the node'}`,
    advice: ifRunning('dump', `${mounts}${removalOf(subject, store, name)}`),
  });
}

function unusedClaim(subject: Pods, manifests: Manifests, { name, path, isTemplate }: ClaimVolume): Diagnostic {
  const [container] = podOf(subject).containers;
  const hasOther = runningContainers(subject).some((each) => mountsClaim(subject, each));
  const folders = hasOther ? [] : foldersOf(subject, manifests, container);
  const mounts =
    folders.length === 0
      ? `volumeMounts: [{name: ${name}, mountPath: DIRECTORY}] with the directory of the data`
      : mountsFor(subject, container, folders, { name });
  return found(id, subject, path, {
    severity: 'warning',
    message: `no container of ${workloadTitle(subject)} mounts the PVC ${name}`,
    reason: 'the volume is made and paid for, and the data go elsewhere and are lost with the pod',
    advice: ifRunning('dump', `write ${mounts}, or remove the ${isTemplate ? 'volumeClaimTemplate' : 'volume'}`),
  });
}
