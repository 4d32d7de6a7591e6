/** Changes whose effect on the data of a workload no rule can tell. A plan with one promises nothing about data. */
import { isLastingSource } from '../../subject/data-volumes';
import type { Json, JsonObject } from '../../manifest/json';
import type { Applied } from '../apply/applied';
import { differencesOf, isOnlyFormatting } from '../changes/differences';
import type { Consequence, SetPlan } from '../report';
import { engineOf } from '../../images';
import { repositoryOf, versionOf } from '../../images/reference';
import { FOUNDED_VARIABLE } from '../../manifest/annotations';
import type { Container, PodSecurityContext, PodSpec } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { objectName } from '../../manifest/metadata';
import { allContainers, claimTemplates, isWorkload, podSpec } from '../../manifest/workloads';

/** Fields of a container that decide what its program does with its files, by their name in the report. */
const FIELDS: readonly (readonly [field: keyof Container, name: string])[] = [
  ['command', 'command'],
  ['args', 'command'],
  ['workingDir', 'command'],
  ['lifecycle', 'hooks'],
  ['env', 'variables'],
  ['envFrom', 'variables'],
  ['volumeDevices', 'mounts'],
];

interface PodStorage {
  readonly pod: PodSpec;
  /** The sources of the volumes that outlive the pod, by name. */
  readonly sources: ReadonlyMap<string, Json>;
  /** The names of the containers that can write to one of them. */
  readonly writers: readonly string[];
}

function podStorage(workload: JsonObject): PodStorage {
  const pod = podSpec(workload);
  const sources = new Map<string, Json>();
  for (const { name, ...source } of pod.volumes ?? []) {
    if (isLastingSource(source)) sources.set(name, source);
  }
  for (const name of claimTemplates(workload).map(objectName)) sources.set(name, name);
  const writers = allContainers(pod).filter((container) => writableMounts(container, sources).length > 0);
  return { pod, sources, writers: writers.map(({ name }) => name) };
}

/** With the source of each volume in place of its name, so that a renamed volume is no change. */
function writableMounts(
  { volumeMounts = [], volumeDevices = [] }: Container,
  sources: PodStorage['sources'],
): JsonObject[] {
  return [...volumeMounts.filter(({ readOnly }) => !readOnly), ...volumeDevices]
    .filter(({ name }) => sources.has(name))
    .map(({ name, ...mount }) => ({ ...mount, source: sources.get(name) }));
}

const differ = (a: Json | undefined, b: Json | undefined): boolean => !differencesOf(a, b).every(isOnlyFormatting);

export function unknownForData(
  applied: Applied,
  consequences: readonly Consequence[],
): Pick<SetPlan, 'unknownForData'> {
  const { before: manifest, storedBefore, requested } = applied;
  if (manifest === undefined || !isWorkload(manifest)) return {};
  const isConfigured = consequences.some(({ rule, internal }) => rule === 'configuration' && !internal?.isKnown);
  if (!isConfigured && (requested === undefined || requested === storedBefore)) return {};
  const before = podStorage(storedBefore ?? manifest.raw);
  if (before.writers.length === 0) return {};
  const after = podStorage(requested ?? manifest.raw);
  const changes = unique([...before.writers, ...after.writers]).flatMap((name) =>
    containerChanges(name, before, after),
  );
  if (isConfigured) changes.push('configuration');
  if (consequences.some(({ internal }) => internal?.mayRemoveMembers)) changes.push('replicas');
  return changes.length === 0 ? {} : { unknownForData: unique(changes) };
}

/** Without the variable of a database's record, which never changes what a server does with its data. */
function readField(container: Container, field: keyof Container): Json | undefined {
  if (field !== 'env') return container[field];
  return (container.env ?? []).filter(({ name }) => name !== FOUNDED_VARIABLE);
}

function userIds(pod: PodSpec, container: Container): PodSecurityContext {
  const { runAsUser, runAsGroup, fsGroup } = { ...pod.securityContext, ...container.securityContext };
  return { runAsUser, runAsGroup, fsGroup };
}

function containerChanges(containerName: string, oldStorage: PodStorage, newStorage: PodStorage): string[] {
  const before = allContainers(oldStorage.pod).find(({ name }) => name === containerName);
  const after = allContainers(newStorage.pod).find(({ name }) => name === containerName);
  if (before === undefined || after === undefined) return ['containers'];
  const changes: string[] = [];
  if (!isKnownUpgrade(before.image ?? '', after.image ?? '')) changes.push('image');
  for (const [field, name] of FIELDS) {
    if (differ(readField(before, field), readField(after, field))) changes.push(name);
  }
  if (differ(writableMounts(before, oldStorage.sources), writableMounts(after, newStorage.sources))) {
    changes.push('mounts');
  }
  const oldIds = userIds(oldStorage.pod, before);
  const newIds = userIds(newStorage.pod, after);
  const mayLackAccess = oldIds.runAsUser !== newIds.runAsUser && newIds.runAsUser !== 0 && newIds.fsGroup === undefined;
  if (differ(oldIds, newIds)) changes.push(mayLackAccess ? 'user, who may not own the files' : 'user');
  return changes;
}

/** The rule `engine-version` judges other versions of the same image, if the server has rules for upgrades. */
const isKnownUpgrade = (before: string, after: string): boolean =>
  before === after ||
  (engineOf({ name: '', image: after })?.upgrades !== undefined &&
    repositoryOf(before) === repositoryOf(after) &&
    [before, after].every((each) => versionOf(each) !== undefined));
