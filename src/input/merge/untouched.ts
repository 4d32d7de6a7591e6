import { unique } from '../../manifest/grouped';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import { type Group, inputsOf } from './groups';
import { type ClusterOf, groupsIn, type UnitPair } from './pairs';
import { allObjects, type WrittenObject } from '../../manifest/objects';
import { inNamespace } from '../units/read-unit';
import { cached } from '../units/reader';

/**
 * Finds the objects of a kind in the other units of the clusters that the change touches, or of all clusters. No
 * chart is fetched for it.
 */
export function untouchedIn(
  all: readonly UnitPair[],
  touched: readonly UnitPair[],
  clusterOf: ClusterOf,
): (kind: string, word?: string, inAllClusters?: boolean) => readonly WrittenObject[] {
  const planned = new Set(touched.flatMap(groupsIn));
  const clusters = new Set([...planned].flatMap((group) => clusterOf(group) ?? []));
  const groups = once(() =>
    all.flatMap(({ after: group }) => (group === undefined || planned.has(group) ? [] : [group])),
  );
  const isNear = (group: Group): boolean =>
    clusters.size === 0 || clusterOf(group) === undefined || clusters.has(clusterOf(group)!);
  const findAnywhere = searchIn(groups);
  const findNear = searchIn(once(() => groups().filter(isNear)));
  return (kind, word, inAllClusters) => (inAllClusters ? findAnywhere : findNear)(kind, word);
}

function searchIn(groups: () => readonly Group[]): (kind: string, word?: string) => readonly WrittenObject[] {
  const filesWithKind = cached((kind) => {
    const declares = new RegExp(`\\bkind["']?: *["']?${kind.replace(/\W/g, '')}\\b`);
    return groups().flatMap((group) =>
      textsOf(group)
        .filter((text) => declares.test(text))
        .map((text) => ({ group, text })),
    );
  });
  // A name can have dots, or be a part of a host name.
  const wordsIn = cached((text) => new Set(text.match(/[\w.-]+/g)?.flatMap((word) => [word, ...word.split('.')])));
  return (kind, word = '') => {
    const files = filesWithKind(kind).filter(({ text }) => word === '' || wordsIn(text).has(word));
    return unique(files.map(({ group }) => group)).flatMap((group) => objectsByKind(group).get(kind) ?? []);
  };
}

const textsOf = perObject((group: Group) => inputsOf(group).map((path) => group.side.units.reader.textAt(path) ?? ''));

const objectsByKind = perObject(({ units, side }: Group) => {
  const objects = units
    .filter((unit) => unit.kind !== 'remote')
    .flatMap((unit) => {
      const { read } = side.units.read(unit);
      return read === undefined ? [] : allObjects(inNamespace(read, unit.declared?.namespace).manifests);
    });
  return Map.groupBy(objects, ({ kind }) => kind);
});
