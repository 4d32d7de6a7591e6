/** Finds an object of the user by its name. The program may create it after the construct that needs it. */
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

export interface Wanted {
  readonly kind: 'Namespace' | 'PersistentVolumeClaim';
  readonly name: string;
  readonly namespace?: string;
}

interface Search extends Wanted {
  readonly use: (object: ApiObject) => void;
}

/** The searches of each app that have found nothing yet. One walk of the app serves them all. */
const OPEN = new WeakMap<IConstruct, Set<Search>>();

const keyOf = (kind: string, name: string, namespace: string | undefined): string =>
  kind === 'Namespace' ? name : `${namespace ?? ''}/${name}`;

/** cdk8s has no hook before a synthesis but the validation. */
export function beforeSynthesis({ node }: IConstruct, act: () => void): void {
  function validate(): string[] {
    act();
    return [];
  }
  node.addValidation({ validate });
}

/** Calls `use` before the synthesis, once for each such object in the app. */
export function whenFound({ node: { root } }: IConstruct, wanted: Wanted, use: Search['use']): void {
  if (!OPEN.has(root)) {
    OPEN.set(root, new Set());
    beforeSynthesis(root, () => search(root, OPEN.get(root)!));
  }
  OPEN.get(root)!.add({ ...wanted, use });
}

function search(root: IConstruct, open: Set<Search>): void {
  if (open.size === 0) return;
  const objects = root.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter(({ apiVersion, kind }) => apiVersion === 'v1' && ['Namespace', 'PersistentVolumeClaim'].includes(kind));
  const byKey = Map.groupBy(objects, ({ kind, name, metadata }) => keyOf(kind, name, metadata.namespace));
  for (const each of open) {
    const found = byKey.get(keyOf(each.kind, each.name, each.namespace)) ?? [];
    if (found.length > 0) open.delete(each);
    for (const object of found) each.use(object);
  }
}
