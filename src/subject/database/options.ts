import { ownEngineOf } from '.';
import type { Container } from '../../manifest/api/types';
import type { WrittenObject } from '../../manifest/objects';

/**
 * The settings that the scripts of a database pass on to its server, in forms that are no options of a command line.
 * Galera and Kafka get arguments `name=value`, Cassandra `name: value`, and ZooKeeper the words of a variable.
 */
export function ownOptions(manifest: WrittenObject, { name, args = [], env = [] }: Container): [string, string][] {
  if (name !== ownEngineOf({ manifest })) return [];
  const words = env.find((variable) => variable.name === 'ZOO_CFG_EXTRA')?.value?.split(' ') ?? args;
  return words.flatMap((word): [string, string][] => {
    const [, key, value] = /^([A-Za-z][\w.-]*)(?:=|: )"?(.*?)"?$/.exec(word) ?? [];
    return key === undefined ? [] : [[key, value]];
  });
}
