import { type Store, forgottenClaim, mountsClaim, nodeFolderOf, removalOf, storesOf } from './data-fate';
import { configIn, isClaim, mountsFor, whyLost } from './data-mounts';
import { found, POD, podOf, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Pods } from '../../subject/pods';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/data-volume';

/** Only for known databases: whether another program has data to keep, only the author of the manifest knows. */
export const dataVolume = workloadRule({
  id,
  title: 'a database keeps its data in a volume that outlives the pod',
  aboutData: true,
  check: (subject, manifests) =>
    storesOf(subject, manifests).flatMap((store) => {
      // hygiene/claim-mounts reports a claim without a mount, and hygiene/data-path one in the wrong place.
      if (forgottenClaim(subject, store) !== undefined) return [];
      if (store.isRenamed) return [renamed(subject, store)];
      if (store.fate === 'on a node') return [onNode(subject, store)];
      if (isOwnCache(subject)) return [];
      return store.fate === 'lost' && !mountsClaim(subject, store) ? [withoutVolume(subject, store)] : [];
    }),
});

/** Its author has written `Claim.none()` for a server that may evict any key. */
const isOwnCache = (subject: Pods): boolean =>
  isDatabase(subject) && (podOf(subject).containers[0].args ?? []).some((arg) => arg.startsWith('allkeys-'));

function withoutVolume(subject: Pods, store: Store): Diagnostic {
  const { engine, container, folders, path } = store;
  const lost = folders.find((folder) => whyLost(subject, container, folder) !== undefined);
  return found(id, subject, path, {
    severity: 'warning',
    message: `${engine.name} in ${workloadTitle(subject)} has no volume that outlives its pod`,
    reason:
      'an update, a drain or an eviction replaces the pod,' + ` and its data${lost ? ` in ${lost.path}` : ''} are lost`,
    advice: adviceFor(subject, store),
  });
}

function renamed(subject: Pods, { engine, path }: Store): Diagnostic {
  const isSet = subject.manifest.kind === 'StatefulSet';
  return found(id, subject, [...path, 'env'], {
    severity: 'warning',
    message:
      `the data of ${workloadTitle(subject)} are lost with each pod:` +
      ` ${engine.name} names its directory after the ${isSet ? 'address' : 'name or address'} of the pod`,
    reason: 'a new pod has another address, and starts with an empty directory beside the old one',
    advice: ifRunning(
      'dump',
      isSet
        ? 'name the server after its pod, with the fieldPath metadata.name instead of status.podIP'
        : 'use a StatefulSet, whose pods keep their names',
    ),
  });
}

function onNode(subject: Pods, store: Store): Diagnostic {
  const { name: volume } = store.holders.find(({ name }) => nodeFolderOf(subject, name) !== undefined)!;
  const index = podOf(subject).volumes!.findIndex(({ name }) => name === volume);
  return found(id, subject, [...POD, 'volumes', index, 'hostPath'], {
    severity: 'warning',
    message:
      `${store.engine.name} in ${workloadTitle(subject)} keeps its data in a directory of the node on which it` +
      ' happens to run',
    reason: 'a pod that moves to another node finds an empty directory there, or the data of another member',
    advice: adviceFor(subject, store),
  });
}

function adviceFor(subject: Pods, store: Store): string {
  if (isDatabase(subject)) return ifRunning('move', 'leave claim: Claim.none() out of the StatefulDatabase');
  const { container, folders, engine } = store;
  const name = isClaim(subject, 'data') || configIn(subject, 'data') !== undefined ? `${engine.name}-data` : 'data';
  const template =
    `{metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], resources: {requests:` + ' {storage: 10Gi}}}}';
  let templates = `write volumeClaimTemplates: [${template}]`;
  if (subject.claims.length > 0) templates = `add ${template} to volumeClaimTemplates`;
  if (subject.manifest.kind !== 'StatefulSet') templates = `add a PersistentVolumeClaim as the volume ${name}`;
  const mounts =
    folders.length === 0
      ? 'volumeMounts with the directory in which the image keeps its data'
      : mountsFor(subject, container, folders, { name });
  return ifRunning(
    subject.manifest.kind === 'StatefulSet' ? 'move' : 'dump',
    `${templates}, and ${mounts}${removalOf(subject, store, name)}`,
  );
}
