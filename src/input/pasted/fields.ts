/** A field in the output of `kubectl describe`, with the lines that are indented below it. */
export interface Field {
  readonly key: string;
  readonly value: string;
  readonly below: readonly string[];
}

const indentOf = (line: string): number => line.length - line.trimStart().length;

export function fieldsIn(lines: readonly string[]): Field[] {
  const [first] = lines;
  const fields: (Field & { below: string[] })[] = [];
  for (const line of lines) {
    const [, key, value = ''] = /^([^:]+):(?:\s+(.*))?$/.exec(line.trim()) ?? [];
    if (indentOf(line) > indentOf(first)) fields.at(-1)?.below.push(line);
    else if (key !== undefined) fields.push({ key: key.trim(), value: value.trim(), below: [] });
  }
  return fields;
}

const NOTHING: Field = { key: '', value: '', below: [] };
const EMPTY = ['<none>', '<unset>', '<unknown>'];

/** The field with this key. Its value is empty if the field is absent, or has a placeholder such as `<none>`. */
export function fieldOf(fields: readonly Field[], key: string): Field {
  const found = fields.find((field) => field.key === key) ?? NOTHING;
  return EMPTY.includes(found.value) ? { ...found, value: '' } : found;
}

export const valueOf = (fields: readonly Field[], key: string): string => fieldOf(fields, key).value;

/** `app=db`, and more of that on the lines below, as a map. */
export const pairsIn = ({ value, below }: Field): { [key: string]: string } =>
  Object.fromEntries(
    [value, ...below]
      .map((line) => line.trim())
      .filter((line) => line.includes('='))
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );

/** The rows of a table, each as a map from headings to cells. Columns are at least two spaces apart. */
export function rowsIn(lines: readonly string[]): { readonly [heading: string]: string }[] {
  const [headings, ...rows] = lines
    .map((line) => line.trim().split(/\s{2,}/))
    .filter((cells) => !/^-+$/.test(cells[0]));
  return rows.map((cells) =>
    Object.fromEntries(
      headings.map((heading, at) => [
        heading,
        at === headings.length - 1 ? cells.slice(at).join('  ') : (cells[at] ?? ''),
      ]),
    ),
  );
}
