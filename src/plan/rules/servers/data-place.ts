/** The place where a server keeps its data: a change of mounts or settings can move it away from them. */
import { claimsBehind, newVolume } from '../claims/new-volume';
import { type Change, type Rule, serverRule } from '../rule';
import { engineOf } from '../../../images';
import { upgradeProblem } from '../../../images/upgrades';
import { type Store, storesOf } from '../../../prove/rules/data-fate';
import { isLasting } from '../../../prove/rules/data-mounts';
import { podOf } from '../../../prove/rules/pods';
import type { Pods } from '../../../subject/pods';
import { deploymentServers, type ServerChange } from '../../changes/server-change';
import { type ContainerPair, pairedContainers } from '../../changes/containers';
import { differencesOf, isOnlyFormatting } from '../../changes/differences';
import type { Consequence, Detail } from '../../report';
import { breaks, claimsStay, detail, listed, podNames, warning } from '../details';
import { type DataLocation, dataLocations, usesOtherFolder } from './data-locations';
import { foreignData } from './engine-upgrade';

/** A new volume at an old path explains a lost place best. */
export const dataPlace: Rule = (change) => {
  const volume = newVolume(change);
  if (volume?.fails) return volume;
  return movedData(change) ?? volume ?? lostWithPod(change);
};

/** It fails no run: any eviction loses these data too, and other members may have copies. `prove` reports the cause. */
function lostWithPod(change: Change): Consequence | undefined {
  const oldPods = replacedPods(change);
  if (oldPods === undefined) return undefined;
  const store = storesOf(oldPods, change.surroundings.before).find(
    ({ fate }) => fate === 'lost' || fate === 'on a node',
  );
  if (store === undefined) return undefined;
  const details = [
    detail('data', `${store.engine.name} ${describeLoss(store)}`),
    detail('first', 'dump the data, unless other members have them or nobody needs them'),
  ];
  return { rule: 'new-volume', headline: 'CHANGES', fails: false, details };
}

export const changesTemplate = ({ before, after }: ServerChange): boolean =>
  !differencesOf(before.manifest.object.spec.template, after.manifest.object.spec.template).every(isOnlyFormatting);

/** The old pods, if the change replaces them, or removes some that have no claims. */
function replacedPods(change: Change): Pods | undefined {
  if (change.kind === 'other') {
    const servers = deploymentServers(change);
    return servers && changesTemplate(servers) ? servers.before : undefined;
  }
  if (change.kind !== 'updated' || change.before.replicas === 0) return undefined;
  const { before, after } = change;
  const removesPods = after.replicas < before.replicas && before.claims.length === 0;
  return removesPods || changesTemplate(change) ? before : undefined;
}

function describeLoss({ fate, isRenamed, folders }: Store): string {
  if (isRenamed) {
    return 'names its directory after the address or the host name of its pod: each new pod starts with an empty one';
  }
  if (fate !== 'lost')
    return 'keeps its data in a directory of its node: a new pod on another node starts without them';
  const where = folders.length === 1 ? `at ${folders[0].path}` : 'for all of its data';
  return `has no volume that outlives its pod ${where}: the data of each pod are lost when it is replaced`;
}

const movedData = serverRule(['updated'], (change) => {
  for (const pair of pairedContainers(change)) {
    // `engineUpgrade` judges whether another version can use the data.
    const isRefused =
      upgradeProblem(pair.before.image ?? '', pair.after.image ?? '') ?? foreignData(pair.before, pair.after);
    if (isRefused && !usesOtherFolder(change, pair)) continue;
    const details = describeMoves(change, pair);
    if (details.length === 0) continue;
    if (isRefused) return inNewFolder(change, pair, details[0]);
    const claims = (pair.before.volumeMounts ?? []).flatMap(({ name }) => oldClaims(change, name));
    return { rule: 'new-volume', headline: 'BREAKS', fails: true, details, internal: { claims } };
  }
  return undefined;
});

/** Moving the files would not help, because the new version refuses them. */
function inNewFolder(change: ServerChange, { before }: ContainerPair, move: Detail): Consequence {
  const [{ kept }] = dataLocations(change.before, change.surroundings.before, before);
  const filler = podOf(change.after).initContainers?.find(
    ({ image, command = [], args = [], volumeMounts = [] }) =>
      volumeMounts.some(({ name }) => name === kept!.volume) &&
      (image === before.image || /upgrade|dump/.test([image, ...command, ...args].join(' '))),
  );
  if (filler !== undefined) {
    return warning('engine-version', [
      detail(
        'data',
        `the new version starts in another folder, which is empty unless the init container ${filler.name} fills it`,
      ),
      detail('first', 'take a backup, and try the change on a copy of the data'),
    ]);
  }
  return breaks('new-volume', [
    detail('data', `${move.lines[0]}. So the new version starts with an empty database`),
    detail('first', 'dump the data with the old version, and restore the dump after the merge'),
  ]);
}

/** The details on the first data folder of a container that moves. */
function describeMoves(change: ServerChange, pair: ContainerPair): Detail[] {
  const before = dataLocations(change.before, change.surroundings.before, pair.before);
  const after = dataLocations(change.after, change.surroundings.after, pair.after);
  if (before.length === 0 || before.length !== after.length) return unmounted(change, pair);
  const moves = before.map((location, index) => describeMove(change, pair, location, after[index]));
  return moves.find((details) => details.length > 0) ?? [];
}

function describeMove(change: ServerChange, { after }: ContainerPair, from: DataLocation, to: DataLocation): Detail[] {
  const claims = oldClaims(change, from.kept?.volume);
  if (from.kept === undefined) {
    if (to.kept === undefined || engineOf(after)?.keepsData !== true) return [];
    return [
      detail(
        'data',
        `the data are in ${from.path} of the running containers, not in a volume, and end with this restart`,
      ),
      detail('first', 'dump them now, and restore the dump after the merge'),
    ];
  }
  if (to.kept === undefined) {
    return [
      detail(
        'data',
        `the server starts without its data: it looks in ${to.path}, which is in no volume that outlives the pod`,
      ),
      ...leftBehind(change, claims),
      detail('instead', `mount the volume so that it holds ${to.path}`),
    ];
  }
  const { volume } = from.kept;
  const isSame = volume === to.kept.volume;
  // Other rules report a claim that is not mounted any more.
  const isStillMounted = after.volumeMounts?.some(({ name }) => name === volume);
  const isOtherClaim = claims.length > 0 && !claimsBehind(change.after, to.kept.volume, []).includes(claims[0]);
  if (!isSame && isStillMounted && isOtherClaim) {
    return [
      detail('data', `the server looks in volume ${to.kept.volume}; its data stay in volume ${volume}`),
      detail('first', 'copy the data there, or keep the old directory'),
    ];
  }
  if (!isSame || from.kept.folder === to.kept.folder || from.kept.volume === '') return [];
  return [
    detail(
      'data',
      `the server looks in ${to.kept.folder} of volume ${to.kept.volume}; its data stay in ${from.kept.folder}`,
    ),
    detail('first', 'move the data there, or keep the old directory'),
  ];
}

/** A deleted PVC does not stay: claims/lost-claims.ts reports it. */
function leftBehind({ before, surroundings: { storage } }: ServerChange, claims: readonly string[]): Detail[] {
  const deleted = storage.claims.filter(
    ({ losesData, manifest }) => losesData && manifest.namespace === before.namespace,
  );
  const kept = claims.filter((name) => !deleted.some(({ manifest }) => manifest.name === name));
  return claimsStay(kept, { suffix: ' behind' });
}

const oldClaims = ({ before, set }: ServerChange, volume = ''): readonly string[] =>
  claimsBehind(before, volume, set === undefined ? [] : podNames(set.before));

/** A server with unknown folders certainly lacks its data only if it has no lasting volume any more. */
function unmounted(change: ServerChange, { before, after }: ContainerPair): Detail[] {
  const lasting = (before.volumeMounts ?? []).filter(({ name }) => isLasting(change.before, name));
  if (lasting.length === 0 || (after.volumeMounts ?? []).some(({ name }) => isLasting(change.after, name))) return [];
  const claims = [...new Set(lasting.flatMap(({ name }) => oldClaims(change, name)))];
  return [
    detail(
      'data',
      `the server starts without what is in ${listed(lasting.map(({ mountPath }) => mountPath))}:` +
        ' it has no persistent volume any more',
    ),
    ...leftBehind(change, claims),
    detail('instead', 'keep the mount, or copy the data first'),
  ];
}
