/** Pods that lose sight of their data, because an empty volume is mounted in the place of their claim. */
import { containerObjects, detail, listed, ruleFor, stay } from './rule';
import type { JsonObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { list, object, podOf, text } from '../../manifest/values';
import type { Consequence } from '../report';
import { ordinalsOf } from '../run';
import type { SetChange } from '../set-change';
import { isBlank } from '../storage/volumes';

interface Mount {
  readonly path: string;
  readonly volume: string;
}

const mountsOf = (set: JsonObject): Mount[] =>
  containerObjects(set).flatMap((container) =>
    list(container, 'volumeMounts').map((mount) => ({ path: text(mount, 'mountPath'), volume: text(mount, 'name') })),
  );

export const claimTemplate = (set: JsonObject, volume: string): JsonObject | undefined =>
  list(object(set, 'spec'), 'volumeClaimTemplates').find((each) => text(object(each, 'metadata'), 'name') === volume);

const volumeOf = (set: JsonObject, name: string): JsonObject =>
  list(podOf(set), 'volumes').find((each) => text(each, 'name') === name) ?? {};

/** The claims behind a volume: one for each pod if it has a claim template. Other volumes keep no data. */
export function claimsBehind(set: JsonObject, volume: string, pods: readonly string[]): readonly string[] {
  if (claimTemplate(set, volume) !== undefined) return pods.map((pod) => `${volume}-${pod}`);
  const claim = text(object(volumeOf(set, volume), 'persistentVolumeClaim'), 'claimName');
  return claim === '' ? [] : [claim];
}

/** Whether the change creates the volume, so that it is empty. */
function isNew(set: JsonObject, volume: string, claims: readonly string[], change: SetChange): boolean {
  const given = change.surroundings.results.filter(({ old, new: written }) => {
    const each = (written ?? old)!;
    return isKind(each, 'PersistentVolumeClaim') && each.namespace === change.namespace && claims.includes(each.name);
  });
  const template = claimTemplate(set, volume);
  if (template !== undefined) return isBlank(template) && given.length === 0;
  const { emptyDir, ephemeral } = volumeOf(set, volume);
  const isMade = given.some(({ new: written, outcome }) => outcome === 'created' && isBlank(written!.raw));
  return emptyDir !== undefined || ephemeral !== undefined || isMade;
}

/** Another volume is mounted, and the manifests do not say what is on it. */
export const otherVolume = (mounts: readonly string[]): Consequence => ({
  rule: 'new-volume',
  headline: 'CHANGES',
  fails: false,
  details: [...new Set(mounts)].map((words) =>
    detail('data', `${words}; whether the data were copied was not checked`),
  ),
});

export const newVolume = ruleFor(['updated'], (change) => {
  const { name, old, before, asked: wanted } = change;
  const pods = ordinalsOf(old).map((ordinal) => `${name}-${ordinal}`);
  const mounts = mountsOf(wanted).map((each) => ({ ...each, claims: claimsBehind(wanted, each.volume, pods) }));
  const used = new Set(mounts.flatMap(({ claims }) => claims));
  const isEmpty = ({ volume, claims }: (typeof mounts)[number]): boolean => isNew(wanted, volume, claims, change);
  const replaced = mountsOf(before)
    .map((each) => ({ path: each.path, claims: claimsBehind(before, each.volume, pods) }))
    .filter(({ claims }) => claims.length > 0 && !claims.some((claim) => used.has(claim)))
    .filter(({ path }) => mounts.some((each) => each.path === path && (each.claims.length > 0 || isEmpty(each))));
  const lost = replaced.filter(({ path }) => mounts.some((each) => each.path === path && isEmpty(each)));
  if (lost.length === 0) {
    return replaced.length === 0
      ? undefined
      : otherVolume(
          replaced.map(
            ({ path, claims }) =>
              `${path} shows ${listed(mounts.find((each) => each.path === path)!.claims)}, not ${listed(claims)}`,
          ),
        );
  }
  const paths = [...new Set(lost.map(({ path }) => path))];
  const claims = [...new Set(lost.flatMap((each) => each.claims))];
  // The controller uses a claim of the expected name if there is one.
  const made = [
    ...new Set(
      mounts
        .filter(({ path, volume }) => paths.includes(path) && claimTemplate(wanted, volume) !== undefined)
        .flatMap((each) => each.claims),
    ),
  ];
  return {
    rule: 'new-volume',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('data', `pods restart with nothing in ${listed(paths)}: ${stay(claims)} behind`),
      detail(
        'first',
        made.length === 0
          ? 'copy the data to the new volumes, or keep the old ones'
          : `copy the data to new claims ${listed(made)}, which the set will use; or keep the old ones`,
      ),
    ],
  };
});
