/** The place where a server keeps its data: a change of mounts or settings can move it away from them. */
import { claimsBehind, newVolume } from './new-volume';
import { type Rule, detail, detailIf, listed, ruleFor, stay } from './rule';
import { engineOf } from '../../images';
import type { DataFolder } from '../../images/engine';
import { upgradeProblem } from '../../images/upgrades';
import type { Manifests } from '../../manifest/objects';
import { object } from '../../manifest/values';
import { type Store, storesOf } from '../../prove/rules/data-fate';
import { foldersOf, isLasting, mountOf, whyLost } from '../../prove/rules/data-mounts';
import type { Subject } from '../../subject';
import { type ContainerPair, pairedContainers } from '../containers';
import { differencesOf, isOnlyFormatting } from '../differences';
import type { Consequence, Detail } from '../report';
import { ordinalsOf } from '../run';
import type { UpdatedSet } from '../set-change';

/** A new volume at an old path explains a lost place best. */
export const dataPlace: Rule = (change) => {
  const volume = newVolume(change);
  return volume?.fails ? volume : (movedData(change) ?? volume ?? lostWithPod(change));
};

/** It fails no run: any eviction loses these data too, and other members may have copies. `prove` reports the cause. */
export const lostWithPod = ruleFor(['updated'], ({ old, new: wanted, before, asked, surroundings }) => {
  const [from, to] = [before, asked].map((set) => object(object(set, 'spec'), 'template'));
  const isReplaced =
    (wanted.replicas < old.replicas && old.claims.length === 0) || !differencesOf(from, to).every(isOnlyFormatting);
  const store =
    isReplaced && old.replicas > 0
      ? storesOf(old, surroundings.before).find(({ fate }) => fate === 'lost' || fate === 'on a node')
      : undefined;
  return (
    store && {
      rule: 'new-volume',
      headline: 'CHANGES',
      fails: false,
      details: [
        detail('data', `${store.engine.name} ${lossOf(store)}`),
        detail('first', 'dump the data, unless other members have them or nobody needs them'),
      ],
    }
  );
});

function lossOf({ fate, isRenamed, folders }: Store): string {
  if (isRenamed) {
    return 'names its folder after the address or the host name of its pod:' + ' each new pod starts with an empty one';
  }
  return fate === 'lost'
    ? `has no volume that outlives its pod${folders.length === 1 ? ` at ${folders[0].path}` : ' for all of its data'}:` +
        ' the data of each pod are lost when it is replaced'
    : 'keeps its data in a folder of its node: a new pod on another node starts without them';
}

export const movedData = ruleFor(['updated'], (change): Consequence | undefined => {
  const [details] = pairedContainers(change).flatMap((pair) => {
    // `engineUpgrade` judges whether another version can use the data.
    if (upgradeProblem(pair.before.image ?? '', pair.after.image ?? '') !== undefined) return [];
    const found = detailsOf(change, pair);
    return found.length === 0 ? [] : [found];
  });
  return details && { rule: 'new-volume', headline: 'BREAKS', fails: true, details };
});

function detailsOf(change: UpdatedSet, pair: ContainerPair): Detail[] {
  const { old, new: wanted, surroundings } = change;
  const [from, to] = [
    foldersIn(old, surroundings.before, pair.before),
    foldersIn(wanted, surroundings.after, pair.after),
  ];
  if (from.length === 0 || from.length !== to.length) return unmounted(change, pair);
  const [moved] = from.flatMap((place, index) => {
    const details = detailsOfMove(change, pair, place, to[index]);
    return details.length === 0 ? [] : [details];
  });
  return moved ?? [];
}

interface Place {
  readonly path: string;
  /** The volume and the folder in it. Absent if the data end with the pod. */
  readonly kept?: { readonly volume: string; readonly folder: string };
}

const partsOf = (path: string): string[] => path.split('/').filter((part) => part !== '' && part !== '.');

const foldersIn = (set: Subject, manifests: Manifests, container: ContainerPair['before']): Place[] =>
  foldersOf(set, manifests, container).map((folder) => placeOf(set, container, folder));

function placeOf(set: Subject, container: ContainerPair['before'], folder: DataFolder): Place {
  const { path } = folder;
  const mount = mountOf(container.volumeMounts ?? [], path);
  if (whyLost(set, container, folder) !== undefined) return { path };
  const below = [...partsOf(mount?.subPath ?? ''), ...partsOf(path).slice(partsOf(mount?.mountPath ?? '').length)];
  return { path, kept: { volume: mount?.name ?? '', folder: `/${below.join('/')}` } };
}

function detailsOfMove(change: UpdatedSet, { after }: ContainerPair, from: Place, to: Place): Detail[] {
  const claims = claimsOf(change, from.kept?.volume);
  if (from.kept === undefined) {
    return to.kept === undefined || engineOf(after)?.keepsData !== true
      ? []
      : [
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
      ...detailIf(claims.length > 0, 'claims', `${stay(claims)} behind`),
      detail('instead', `mount the volume so that it holds ${to.path}`),
    ];
  }
  const isSame = from.kept.volume === to.kept.volume;
  if (!isSame || from.kept.folder === to.kept.folder || from.kept.volume === '') return [];
  return [
    detail(
      'data',
      `the server looks in ${to.kept.folder} of volume ${to.kept.volume}; its data stay in ${from.kept.folder}`,
    ),
    detail('first', 'move the data there, or keep the old folder'),
  ];
}

const claimsOf = ({ name, before, old }: UpdatedSet, volume = ''): readonly string[] =>
  claimsBehind(
    before,
    volume,
    ordinalsOf(old).map((ordinal) => `${name}-${ordinal}`),
  );

/** Whose folders are not known is only known to be without data if it has no lasting volume any more. */
function unmounted(change: UpdatedSet, { before, after }: ContainerPair): Detail[] {
  const { old, new: wanted } = change;
  const lasting = (before.volumeMounts ?? []).filter(({ name }) => isLasting(old, name));
  if (lasting.length === 0 || (after.volumeMounts ?? []).some(({ name }) => isLasting(wanted, name))) return [];
  const claims = [...new Set(lasting.flatMap(({ name }) => claimsOf(change, name)))];
  return [
    detail(
      'data',
      `the server starts without what is in ${listed(lasting.map(({ mountPath }) => mountPath))}: it has no lasting volume any more`,
    ),
    ...detailIf(claims.length > 0, 'claims', `${stay(claims)} behind`),
    detail('instead', 'keep the mount, or copy the data first'),
  ];
}
