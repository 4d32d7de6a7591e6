/** The one source of the generated types in types.ts, and of the check of shapes in typed.ts. */
import { PLAIN_STRUCTS, STRUCTS } from './admitted-structs';
import { READ_STRUCTS } from './read-structs';
import { type Field, StructTable } from './structs';
import { once } from '../once';

export const allStructs = once(() => new StructTable(STRUCTS + PLAIN_STRUCTS + READ_STRUCTS));

export type Scalar = 'string' | 'number' | 'boolean' | 'numberOrString' | 'version' | 'object' | 'any';

export type Shape =
  | { readonly kind: 'scalar'; readonly name: Scalar }
  | { readonly kind: 'struct'; readonly name: string }
  | { readonly kind: 'list' | 'map'; readonly item: Shape };

const SCALARS: { readonly [goType: string]: Scalar | undefined } = {
  string: 'string',
  bytes: 'string',
  time: 'string',
  int32: 'number',
  int64: 'number',
  bool: 'boolean',
  intOrString: 'numberOrString',
  quantity: 'numberOrString',
  version: 'version',
  object: 'object',
  any: 'any',
};

/** The shape in JSON of a Go type, such as `[]string=Capability`. */
export function parseShape(goType: string): Shape {
  if (goType.startsWith('*')) return parseShape(goType.slice(1));
  const itemType = goType.slice(goType.indexOf(']') + 1);
  if (goType.startsWith('[]')) return { kind: 'list', item: parseShape(itemType) };
  if (goType.startsWith('map[')) return { kind: 'map', item: parseShape(itemType) };
  const scalar = SCALARS[goType.split('=')[0]];
  return scalar === undefined ? { kind: 'struct', name: goType } : { kind: 'scalar', name: scalar };
}

/** Go always writes these fields, but valid manifests leave them out. */
const OFTEN_OMITTED = new Set([
  'StatefulSetSpec.serviceName',
  'StatefulSetOrdinals.start',
  'RoleRef.apiGroup',
  'Role.rules',
  'ClusterRole.rules',
]);

/** Whether a checked object always has the field: if it is missing, it gets the zero value of its type, as in Go. */
export function isRequired(struct: string, { name, type, optional }: Field): boolean {
  if (optional || type.startsWith('*') || type === 'time') return false;
  // Pasted output of kubectl has only a part of a status, and an unknown count is not 0.
  if (/Status$|^ContainerState/.test(struct)) return name === 'name';
  return !OFTEN_OMITTED.has(`${struct}.${name}`);
}
