/** Changes whose effect on the data of a workload no rule can tell. A plan with one promises nothing about data. */
import type { Applied } from './apply';
import { differencesOf, isOnlyFormatting } from './differences';
import type { Consequence, SetPlan } from './report';
import { engineOf } from '../images';
import { containersOf, isWorkload, podSpecOf } from './storage/workloads';
import { repositoryOf, versionOf } from '../images/reference';
import { FOUNDED_VARIABLE } from '../manifest/annotations';
import type { Json, JsonObject } from '../manifest/objects';
import { list, object, text } from '../manifest/values';
import { isLastingSource } from '../prove/rules/data-mounts';

/** Fields of a container that decide what its program does with its files, by their name in the report. */
const FIELDS: { readonly [field: string]: string } = {
  command: 'command',
  args: 'command',
  workingDir: 'command',
  lifecycle: 'hooks',
  env: 'variables',
  envFrom: 'variables',
  volumeDevices: 'mounts',
};

/** The pod of one side, with the containers that can write to a lasting volume. */
interface Side {
  readonly pod: JsonObject;
  readonly sources: ReadonlyMap<string, Json>;
  readonly writers: readonly JsonObject[];
}

function sideOf(kind: string, workload: JsonObject): Side {
  const pod = podSpecOf(kind, workload);
  const templates = list(object(workload, 'spec'), 'volumeClaimTemplates');
  const sources = new Map<string, Json>([
    ...list(pod, 'volumes')
      .filter(isLastingSource)
      .map(({ name, ...source }) => [String(name), source] as const),
    ...templates.map((template) => text(object(template, 'metadata'), 'name')).map((name) => [name, name] as const),
  ]);
  return { pod, sources, writers: containersOf(pod).filter((each) => mountsOf(each, sources).length > 0) };
}

const mountsOf = (container: JsonObject, sources: Side['sources']): JsonObject[] =>
  [...list(container, 'volumeMounts'), ...list(container, 'volumeDevices')]
    .filter((mount) => sources.has(text(mount, 'name')) && mount.readOnly !== true)
    .map(({ name, ...mount }) => ({ ...mount, source: sources.get(String(name)) }));

const differ = (a: Json | undefined, b: Json | undefined): boolean => !differencesOf(a, b).every(isOnlyFormatting);

export function unknownForData(
  { old, before, asked }: Applied,
  consequences: readonly Consequence[] = [],
): Pick<SetPlan, 'unknownForData'> {
  if (old === undefined || !isWorkload(old)) return {};
  const isConfigured = consequences.some(({ rule, internal }) => rule === 'configuration' && !internal?.isKnown);
  if (!isConfigured && (asked === undefined || asked === before)) return {};
  const [from, to] = [before ?? old.raw, asked ?? old.raw].map((each) => sideOf(old.kind, each));
  if (from.writers.length === 0) return {};
  const names = new Set([...from.writers, ...to.writers].map((container) => text(container, 'name')));
  const changes = [...names].flatMap((name) => changesOf(name, from, to)).concat(isConfigured ? 'configuration' : []);
  return changes.length === 0 ? {} : { unknownForData: [...new Set(changes)] };
}

/** Without the variable of a database's record, which never changes what a server does with its data. */
function readField(container: JsonObject, field: string): Json | undefined {
  if (field !== 'env') return container[field];
  return list(container, 'env').filter(({ name }) => name !== FOUNDED_VARIABLE);
}

function changesOf(name: string, from: Side, to: Side): string[] {
  const [old, now] = [from, to].map(({ pod }) => containersOf(pod).find((each) => text(each, 'name') === name));
  if (old === undefined || now === undefined) return ['containers'];
  const identity = ({ pod }: Side, container: JsonObject): JsonObject => {
    const { runAsUser, runAsGroup, fsGroup } = {
      ...object(pod, 'securityContext'),
      ...object(container, 'securityContext'),
    };
    return { runAsUser, runAsGroup, fsGroup };
  };
  const [was, is] = [identity(from, old), identity(to, now)];
  const mayLackAccess = was.runAsUser !== is.runAsUser && is.runAsUser !== 0 && is.fsGroup === undefined;
  return [
    ...(isKnownUpgrade(text(old, 'image'), text(now, 'image')) ? [] : ['image']),
    ...Object.keys(FIELDS)
      .filter((field) => differ(readField(old, field), readField(now, field)))
      .map((field) => FIELDS[field]),
    ...(differ(mountsOf(old, from.sources), mountsOf(now, to.sources)) ? ['mounts'] : []),
    ...(differ(was, is) ? [mayLackAccess ? 'user, who may not own the files' : 'user'] : []),
  ];
}

/** The rule `engine-version` judges other versions of the same image, if the server has rules for upgrades. */
const isKnownUpgrade = (old: string, image: string): boolean =>
  old === image ||
  (engineOf({ name: '', image })?.upgrades !== undefined &&
    repositoryOf(old) === repositoryOf(image) &&
    [old, image].every((each) => versionOf(each) !== undefined));
