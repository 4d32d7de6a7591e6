/** Kustomize's namePrefix and nameSuffix rename the Services of a database, and leave the variables that name them. */
import type { Finding } from './pods';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';
import { originalName, type PodGroup, podGroups, SERVERS } from '../../subject/pod-groups';

/** The names of the database's Services before the renaming, each with its present name. */
function formerNames(subject: Subject, manifests: Manifests): ReadonlyMap<string, string> {
  const original = originalName(subject);
  const at = subject.name.lastIndexOf(original);
  if (at < 0 || original === subject.name) return new Map();
  const [prefix, suffix] = [subject.name.slice(0, at), subject.name.slice(at + original.length)];
  const names = nearby(manifests, subject.namespace).services.map(({ name }) => name);
  const pairs = names
    .filter((name) => name.startsWith(`${prefix}${original}-`) && name.endsWith(suffix))
    .map((name): [string, string] => [name.slice(prefix.length, name.length - suffix.length), name]);
  return new Map(pairs.filter(([former]) => former !== original && !names.includes(former)));
}

const wordsInVariables = ({ spec }: PodGroup): string[] =>
  allContainers(spec).flatMap(({ env = [] }) => env.flatMap(({ value = '' }) => value.split(/[^a-z0-9-]+/)));

export function renamedDatabase(subject: Subject, manifests: Manifests): Finding | undefined {
  if (!isDatabase(subject)) return undefined;
  const presentNames = formerNames(subject, manifests);
  if (presentNames.size === 0) return undefined;
  const uses = podGroups(subject, manifests).flatMap((group) => {
    const former = wordsInVariables(group).find((word) => presentNames.has(word));
    return former === undefined ? [] : [{ group, former }];
  });
  if (uses.length === 0) return undefined;
  // A single server has no peer to look for.
  const certain = uses.find(({ group }) => group.role !== SERVERS || subject.replicas > 1);
  const { group, former } = certain ?? uses[0];
  return {
    severity: certain === undefined ? 'warning' : 'error',
    message: `${group.title} looks for ${former}, and the Service is called ${presentNames.get(former)}`,
    reason:
      "Kustomize's namePrefix and nameSuffix do not change the names in variables and scripts," +
      ' so servers, backups and applications do not find each other',
    advice: `write name: '${subject.name}' in the StatefulDatabase, and apply its objects without a prefix or suffix`,
  };
}
