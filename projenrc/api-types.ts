/** Writes src/manifest/api/types.ts from the tables of structs beside it. */
import { allStructs, isRequired, parseShape, type Scalar, type Shape } from '../src/manifest/api/schema';

const SCALAR_TYPES: { readonly [scalar in Scalar]: string } = {
  string: 'string',
  version: 'string',
  number: 'number',
  boolean: 'boolean',
  numberOrString: 'NumberOrString',
  object: 'JsonObject',
  any: 'Json',
};

const HEADER = `// Generated from admitted-structs.ts and read-structs.ts by \`npm run generate -- types\`. Do not edit.
import type { Checked, Json, JsonObject } from '../json';

export type NumberOrString = number | string;
export type StringMap = { readonly [key: string]: string };
export type ResourceList = { readonly [name: string]: NumberOrString };
`;

function typeCode(shape: Shape): string {
  if (shape.kind === 'scalar') return SCALAR_TYPES[shape.name];
  if (shape.kind === 'struct') return shape.name;
  const item = typeCode(shape.item);
  if (shape.kind === 'list') return `${item}[]`;
  if (item === 'string') return 'StringMap';
  return item === 'NumberOrString' ? 'ResourceList' : `{ readonly [key: string]: ${item} }`;
}

/** An alias and no interface, because only an alias is assignable to JsonObject. */
function structCode(name: string): string {
  const lines = [...allStructs().get(name)!.values()].map((field) => {
    const mark = isRequired(name, field) ? '' : '?';
    return `  readonly ${field.name}${mark}: ${typeCode(parseShape(field.type))};\n`;
  });
  return `export type ${name} = Checked & {\n${lines.join('')}};\n`;
}

export function apiTypesCode(): string {
  // Only admission reads the older version of a struct, such as `HorizontalPodAutoscaler/v1`.
  const names = allStructs().names.filter((name) => !name.includes('/'));
  const index = `export interface Structs {\n${names.map((name) => `  ${name}: ${name};\n`).join('')}}\n`;
  return [HEADER, ...names.map(structCode), index].join('\n');
}
