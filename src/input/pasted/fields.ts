import { linear } from '../../manifest/linear';

/** A field in the output of `kubectl describe`, with the lines that are indented below it. */
export interface Field {
  readonly key: string;
  readonly value: string;
  readonly below: readonly string[];
}

const indentOf = (line: string): number => line.length - line.trimStart().length;

export type Fields = readonly Field[];

/** The lines `Key: value` that are indented no deeper than the first line. */
export function parseFields(lines: readonly string[]): Field[] {
  const [first] = lines;
  const fields: (Field & { below: string[] })[] = [];
  for (const line of lines) {
    const { key, value = '' } = linear(/^(?<key>[^:]+):(?:\s+(?<value>.*))?$/).exec(line.trim())?.groups ?? {};
    if (indentOf(line) > indentOf(first)) fields.at(-1)?.below.push(line);
    else if (key !== undefined) fields.push({ key: key.trim(), value: value.trim(), below: [] });
  }
  return fields;
}

const NOTHING: Field = { key: '', value: '', below: [] };
const EMPTY = ['<none>', '<unset>', '<unknown>'];

/** The field with this key. Its value is empty if the field is absent, or has a placeholder such as `<none>`. */
export function findField(fields: Fields, key: string): Field {
  const found = fields.find((field) => field.key === key) ?? NOTHING;
  return EMPTY.includes(found.value) ? { ...found, value: '' } : found;
}

export const fieldValue = (fields: Fields, key: string): string => findField(fields, key).value;

export const subfields = (fields: Fields, key: string): Field[] => parseFields(findField(fields, key).below);

export const valuesByKey = (fields: Fields): { [key: string]: string } =>
  Object.fromEntries(fields.map(({ key, value }) => [key, value]));

/** `app=db`, and more of that on the lines below, as a map. */
export const parsePairs = ({ value, below }: Field): { [key: string]: string } =>
  Object.fromEntries(
    [value, ...below]
      .map((line) => line.trim())
      .filter((line) => line.includes('='))
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );

/** The rows of a table, each as a map from headings to cells. Columns are at least two spaces apart. */
export function parseTable(lines: readonly string[]): { readonly [heading: string]: string }[] {
  const [headings, ...rows] = lines
    .map((line) => line.trim().split(/\s{2,}/))
    .filter((cells) => !/^-+$/.test(cells[0]));
  return rows.map((cells) => {
    // The last column is a message, which can have two spaces in a row.
    const last = headings.length - 1;
    const cellAt = (column: number) => (column === last ? cells.slice(last).join('  ') : (cells[column] ?? ''));
    return Object.fromEntries(headings.map((heading, column) => [heading, cellAt(column)]));
  });
}
