/** Marks the rows whose name alone does not say which object they mean. */
import type { ObjectPlan, SetPlan } from './report';

type Row = SetPlan | ObjectPlan;

const keyOf = (row: Row): string => `${'kind' in row ? row.kind : ''} ${row.name}`;

/** @param rows also the rows of unchanged objects */
export function markNamesakes<R extends Row>(rows: readonly R[]): R[] {
  const inNamespaces = new Map(
    [...Map.groupBy(rows, keyOf)].map(([key, same]) => [key, Map.groupBy(same, ({ namespace }) => namespace)]),
  );
  return rows.map((row) => {
    const namespaces = inNamespaces.get(keyOf(row))!;
    const marks = {
      ...(namespaces.size > 1 && { needsNamespace: true }),
      ...(namespaces.get(row.namespace)!.some(({ unit }) => unit !== row.unit) && { needsUnit: true }),
    };
    return Object.keys(marks).length === 0 ? row : { ...row, internal: { ...row.internal, ...marks } };
  });
}
