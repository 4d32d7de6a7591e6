/** Gives the resolvers of an app what cdk8s does not: the strings that an edit adds, and tokens within our texts. */
import {
  ApiObject,
  App,
  ImplicitTokenResolver,
  IResolver,
  LazyResolver,
  NumberStringUnionResolver,
  resolve,
} from 'cdk8s';
import { IConstruct } from 'constructs';
import { prependResolver } from './overrides';
import { originOf } from '../../manifest/scripts';
import { linear } from '../../manifest/linear';

const BUILT_IN = [LazyResolver, ImplicitTokenResolver, NumberStringUnionResolver];

function hasOwnResolvers(construct: IConstruct): boolean {
  // The root of a tree need not be an app.
  const { resolvers = [] }: Partial<App> = App.of(construct);
  return resolvers.some((resolver) => BUILT_IN.every((type) => resolver.constructor !== type));
}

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
  if (!hasOwnResolvers(object)) {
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

/** A string token of the AWS CDK or of the CDK for Terraform. */
const TOKEN = linear(/\$\{(?:Tf)?Token\[[^\]]+\]\}/g);
export const hasToken = (text: string): boolean => text.search(TOKEN) >= 0;

const DATABASES = new WeakSet<IConstruct>();

const EMBEDDED_TOKENS: IResolver = {
  resolve(context) {
    const { key, obj, value } = context;
    if (typeof value !== 'string' || (value.match(TOKEN)?.[0] ?? value) === value) return;
    if (!obj.node.scopes.some((scope) => DATABASES.has(scope))) return;
    try {
      const resolved = value.replace(TOKEN, (token) => String(resolve(key, token, obj)));
      if (resolved !== value) context.replaceValue(resolved);
    } catch {
      // The user's output may be this whole text. If not, the next resolver throws again.
    }
  },
};

/** The resolvers of both kits know only whole values, and a database writes names into files, URLs and JSON. */
export function resolveEmbeddedTokens(database: IConstruct): void {
  if (!hasOwnResolvers(database)) return;
  DATABASES.add(database);
  prependResolver(App.of(database), EMBEDDED_TOKENS);
}
