import { inputsOf } from './groups';
import { type ClusterOf, groupsIn, type UnitPair } from './pairs';
import { allObjects, type WrittenObject } from '../../manifest/objects';
import { inNamespace } from '../units/read-unit';
import { cached } from '../units/reader';

/**
 * Finds the objects of a kind in the other units of the clusters that the change touches. No chart is fetched for it.
 */
export function untouchedIn(
  all: readonly UnitPair[],
  touched: readonly UnitPair[],
  clusterOf: ClusterOf,
): (kind: string) => readonly WrittenObject[] {
  const planned = new Set(touched.flatMap(groupsIn));
  const clusters = new Set([...planned].flatMap((group) => clusterOf(group) ?? []));
  return cached((kind) => {
    const mentions = new RegExp(`\\bkind["']?: *["']?${kind.replace(/\W/g, '')}\\b`);
    return all
      .flatMap(({ after: group }) => (group === undefined || planned.has(group) ? [] : [group]))
      .filter((group) => clusters.size === 0 || clusterOf(group) === undefined || clusters.has(clusterOf(group)!))
      .filter((group) => inputsOf(group).some((path) => mentions.test(group.side.units.reader.textAt(path) ?? '')))
      .flatMap(({ units, side }) =>
        units
          .filter((unit) => unit.kind !== 'remote')
          .flatMap((unit) => {
            const { read } = side.units.read(unit);
            return read === undefined ? [] : allObjects(inNamespace(read, unit.declared?.namespace).manifests);
          }),
      )
      .filter((object) => object.kind === kind);
  });
}
