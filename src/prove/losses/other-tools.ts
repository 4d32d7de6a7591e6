/** The backups of volumes that other tools take, as far as their objects show them. */
import { neverRuns } from './backups';
import { allStrings, fieldAt } from '../../manifest/json';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { apiGroup, isKind } from '../../manifest/registered';
import { allContainers, claimNames, podSpec } from '../../manifest/workloads';

const PROGRAMS = /\b(?:restic|kopia|borg|borgmatic)\b/;

const typeOf = (object: WrittenObject): string => `${apiGroup(object)} ${object.kind}`;
const specField = ({ raw }: WrittenObject, ...path: string[]) => fieldAt(raw, ['spec', ...path]);
const isPaused = (object: WrittenObject): boolean => specField(object, 'paused') === true;

/** A selector or a list of resources may leave the PVC out. Without one of these two fields, Velero copies no files. */
const veleroTemplates = perObject(({ others }: Manifests) =>
  others.filter((object) => {
    if (typeOf(object) !== 'velero.io Schedule' || isPaused(object)) return false;
    const field = (name: string) => specField(object, 'template', name);
    const isNarrow = ['labelSelector', 'orLabelSelectors', 'includedResources', 'excludedResources'].some(field);
    return !isNarrow && (field('snapshotVolumes') !== false || field('defaultVolumesToFsBackup') === true);
  }),
);

function hasVelero(namespace: string, manifests: Manifests): boolean {
  return veleroTemplates(manifests).some((schedule) => {
    const [included, excluded] = ['includedNamespaces', 'excludedNamespaces'].map((name) =>
      allStrings(specField(schedule, 'template', name)),
    );
    return (
      (included.length === 0 || included.includes('*') || included.includes(namespace)) && !excluded.includes(namespace)
    );
  });
}

/** The names of the PVCs, with `*` for all. */
const coveredNearby = perObject(
  ({ others }: Manifests) =>
    new Set(
      others.flatMap((object): string[] => {
        if (typeOf(object) === 'k8up.io Schedule') return specField(object, 'backup', 'schedule') ? ['*'] : [];
        if (typeOf(object) === 'volsync.backube ReplicationSource')
          return isPaused(object) || !specField(object, 'trigger', 'schedule')
            ? []
            : allStrings(specField(object, 'sourcePVC'));
        if (!isKind(object, 'CronJob') || neverRuns(object.raw)) return [];
        const pod = podSpec(object.raw);
        const words = allContainers(pod).flatMap(({ image = '', command = [], args = [] }) => [
          image,
          ...command,
          ...args,
        ]);
        return words.some((word) => PROGRAMS.test(word)) ? claimNames(pod) : [];
      }),
    ),
);

export function isCoveredByTool(claim: string, namespace: string, manifests: Manifests): boolean {
  const covered = coveredNearby(nearby(manifests, namespace));
  return covered.has('*') || covered.has(claim) || hasVelero(namespace, manifests);
}
