/** The backups of volumes that other tools take, as far as their objects show them. In doubt, a PVC is not covered. */
import { neverRuns } from './backups';
import type { Container } from '../../manifest/api/types';
import { allStrings, fieldAt } from '../../manifest/json';
import { annotationOf, metadataOf } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { apiGroup, isKind } from '../../manifest/registered';
import { isWithin, plainPath } from '../../manifest/volume-backups';
import { allContainers, podSpec } from '../../manifest/workloads';

export interface ToolClaim {
  readonly name: string;
  readonly namespace: string;
  /** The PVC or its template, and its workload, as far as they are among the files. */
  readonly objects: readonly Pick<WrittenObject, 'raw'>[];
  readonly isMounted: boolean;
}

const typeOf = (object: WrittenObject): string => `${apiGroup(object)} ${object.kind}`;
const specField = ({ raw }: WrittenObject, ...path: string[]) => fieldAt(raw, ['spec', ...path]);
const isPaused = (object: WrittenObject): boolean => specField(object, 'paused') === true;
const namespaces = ofKind('v1 Namespace');

/** Each of these may leave the PVC out. */
const VELERO_FILTERS = /^(?:labelSelector|orLabelSelectors|resourcePolicy|(?:in|ex)cluded\w*Resources)$/;

const veleroSchedules = perObject(({ others }: Manifests) =>
  others.filter((object) => {
    if (typeOf(object) !== 'velero.io Schedule' || isPaused(object)) return false;
    return !Object.keys(specField(object, 'template') ?? {}).some((field) => VELERO_FILTERS.test(field));
  }),
);

function hasVelero({ namespace, objects, isMounted }: ToolClaim, manifests: Manifests): boolean {
  const labelled = [...objects, ...namespaces(manifests).filter(({ name }) => name === namespace)];
  if (labelled.some(({ raw }) => metadataOf(raw).labels?.['velero.io/exclude-from-backup'] === 'true')) return false;
  return veleroSchedules(manifests).some((schedule) => {
    const field = (name: string) => specField(schedule, 'template', name);
    const [included, excluded] = ['includedNamespaces', 'excludedNamespaces'].map((name) => allStrings(field(name)));
    const isIncluded = included.length === 0 || included.includes('*') || included.includes(namespace);
    const mayBeExcluded = excluded.some((pattern) =>
      /[*?[]/.test(pattern) ? namespace.startsWith(pattern.split(/[*?[]/)[0]) : pattern === namespace,
    );
    const copiesFiles = field('snapshotVolumes') !== false || (field('defaultVolumesToFsBackup') === true && isMounted);
    return isIncluded && !mayBeExcluded && copiesFiles;
  });
}

const COMMANDS = [
  [/\brestic\b/, ' backup '],
  [/\bkopia\b/, ' snapshot create '],
  [/\bborg\b/, ' create '],
] as const;

const backsUp = (command: string): boolean =>
  COMMANDS.some(([program, words]) => program.test(command) && command.includes(words));

/** The directories that a container names in a command that takes a backup, and the directories of its local repositories. */
function pathsOf({ image = '', command, args = [], env = [] }: Container): {
  copied: string[];
  repositories: string[];
} {
  const text = [...(command ?? [image]), ...args].join(' ').replace(/\\\n/g, ' ').replace(/#.*/g, '');
  const commands = text.split(/[\n;|&]/).filter(backsUp);
  const words = commands
    .filter((each) => !/--dry-run|\s-n\s|--exclude|\s-e\s/.test(each))
    .flatMap((each) => each.split(/[\s'"=]+/));
  const isRepository = (at: number): boolean => ['-r', '--repo'].includes(words[at - 1]);
  const named = env.filter(({ name }) => /^(?:RESTIC_REPOSITORY|BORG_REPO)$/.test(name)).map(({ value = '' }) => value);
  return {
    copied: words.filter((word, at) => word.startsWith('/') && !isRepository(at)).map(plainPath),
    repositories: [...named, ...words.filter((_, at) => isRepository(at))],
  };
}

function claimsOfCronJob({ raw }: WrittenObject): string[] {
  const pod = podSpec(raw);
  return allContainers(pod).flatMap((container) => {
    const { copied, repositories } = pathsOf(container);
    return (container.volumeMounts ?? []).flatMap(({ name, mountPath, subPath, subPathExpr }) => {
      const folder = plainPath(mountPath);
      const isWhole = !subPath && !subPathExpr && copied.some((path) => isWithin(folder, path));
      if (!isWhole || repositories.some((path) => isWithin(path, folder))) return [];
      return pod.volumes?.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName ?? [];
    });
  });
}

const K8UP = '*';

/** The names of the PVCs, with `K8UP` for all. */
const coveredNearby = perObject(
  ({ others }: Manifests) =>
    new Set(
      others.flatMap((object): string[] => {
        if (typeOf(object) === 'k8up.io Schedule')
          return specField(object, 'backup', 'schedule') && !specField(object, 'backup', 'labelSelectors')
            ? [K8UP]
            : [];
        if (typeOf(object) === 'volsync.backube ReplicationSource')
          return isPaused(object) || !specField(object, 'trigger', 'schedule')
            ? []
            : allStrings(specField(object, 'sourcePVC'));
        return isKind(object, 'CronJob') && !neverRuns(object.raw) ? claimsOfCronJob(object) : [];
      }),
    ),
);

export function isCoveredByTool(claim: ToolClaim, manifests: Manifests): boolean {
  const covered = coveredNearby(nearby(manifests, claim.namespace));
  const hasK8up =
    covered.has(K8UP) && !claim.objects.some(({ raw }) => annotationOf(raw, 'k8up.io/backup') === 'false');
  return hasK8up || covered.has(claim.name) || hasVelero(claim, manifests);
}
