/** Gives the resolvers of an app the strings that an edit adds. cdk8s has shown them only the object before its edits. */
import { ApiObject, App, ImplicitTokenResolver, LazyResolver, NumberStringUnionResolver, resolve } from 'cdk8s';
import { originOf } from '../../manifest/scripts';

const BUILT_IN = [LazyResolver, ImplicitTokenResolver, NumberStringUnionResolver];

type Visitor = (text: string, path: string[], parent: any) => void;

function visitStrings(parent: object, visit: Visitor, path: readonly string[] = []): void {
  for (const [key, value] of Object.entries(parent)) {
    if (typeof value === 'string') visit(value, [...path, key], parent);
    else if (typeof value === 'object' && value !== null) visitStrings(value, visit, [...path, key]);
  }
}

/** Without indexes, because an edit can move the items of a list. */
const identityOf = (text: string, path: readonly string[]): string =>
  JSON.stringify([path.filter((key) => !/^\d+$/.test(key)), text]);

/** Runs the edit, and resolves its new strings in place. */
export function editAndResolve(object: ApiObject, json: object, edit: (json: any) => void): void {
  if (App.of(object).resolvers.every((resolver) => BUILT_IN.some((type) => resolver.constructor === type))) {
    edit(json);
    return;
  }
  const known = new Set<string>();
  visitStrings(json, (text, path) => known.add(identityOf(text, path)));
  edit(json);
  visitStrings(json, (text, path, parent) => {
    // The name of a Job has only got its checksum, and the `${name}` of a script is no token.
    if (known.has(identityOf(text, path)) || path.join('.') === 'metadata.name' || originOf(text) !== undefined) return;
    parent[path.at(-1)!] = resolve(path, text, object);
  });
}
