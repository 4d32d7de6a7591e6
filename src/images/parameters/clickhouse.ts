/** The XML files of ClickHouse as the library writes them: https://clickhouse.com/docs/operations/configuration-files */
import type { Assignment } from './dialect';

/** The value of an element that the server fills in from a variable, from Keeper or from another file. */
const FILLED_IN = '$(UNKNOWN)';

/**
 * The elements with a text, by their names with dots between them, such as `merge_tree.fsync_after_insert`.
 *
 * @param files in the order in which the server merges them
 */
export function readElements(files: readonly string[]): Assignment[] {
  const values = new Map<string, string>();
  for (const file of files) {
    const path: string[] = [];
    for (const part of file.split('<').slice(1)) {
      const [tag, text = ''] = part.split('>');
      if (tag.startsWith('/')) path.pop();
      if (!/^\w/.test(tag)) continue;
      const name = [...path, tag.split(/[\s/]/)[0]].slice(1).join('.');
      const has = (...attributes: string[]): boolean => attributes.some((each) => tag.includes(` ${each}=`));
      if (has('remove', 'replace'))
        for (const inner of values.keys()) if (`${inner}.`.startsWith(`${name}.`)) values.delete(inner);
      if (has('from_env', 'from_zk', 'incl')) values.set(name, FILLED_IN);
      else if (text.trim() !== '' && !has('remove') && !tag.endsWith('/')) values.set(name, text);
      if (!tag.endsWith('/')) path.push(tag.split(/\s/)[0]);
    }
  }
  return [...values];
}
