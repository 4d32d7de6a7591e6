/**
 * ConfigMaps and Secrets that kustomize names after their content (api/hasher): another content gives another name, and
 * with it another template.
 */
import type { Applied } from './apply';
import { changedKeys } from './configs';
import type { Difference } from './differences';
import type { WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';

const HASH = /-[24-9bcdfghkmt]{10}$/;

interface Renamed {
  readonly old: WrittenObject;
  readonly new: WrittenObject;
}

const identityOf = ({ kind, namespace, name }: WrittenObject): string =>
  JSON.stringify([kind, namespace, name.replace(HASH, '')]);

/** Each generated object that replaces another one. */
const renamedIn = perObject((results: readonly Applied[]): readonly Renamed[] => {
  const isGenerated = ({ kind, name }: WrittenObject): boolean =>
    /^(?:ConfigMap|Secret)$/.test(kind) && HASH.test(name);
  const created = new Map(
    results.flatMap(({ new: written, outcome }) =>
      outcome === 'created' && isGenerated(written!) ? [[identityOf(written!), written!] as const] : [],
    ),
  );
  return results.flatMap(({ old, outcome }) => {
    const written = outcome === 'left' && isGenerated(old!) ? created.get(identityOf(old!)) : undefined;
    return written === undefined ? [] : [{ old: old!, new: written }];
  });
});

/** Separates differences that are only new names of generated objects, and names what changed in these. */
export function withoutGenerated(
  differences: readonly Difference[],
  results: readonly Applied[],
): { readonly rest: readonly Difference[]; readonly files: readonly string[] } {
  const renamed = renamedIn(results);
  const used = new Set<Renamed>();
  const rest = differences.filter(({ from, to }) => {
    const before = JSON.stringify(from ?? null);
    const named = renamed.filter(({ old }) => before.includes(JSON.stringify(old.name)));
    const after = named.reduce(
      (text, { old, new: written }) => text.replaceAll(JSON.stringify(old.name), JSON.stringify(written.name)),
      before,
    );
    if (named.length === 0 || after !== JSON.stringify(to ?? null)) return true;
    for (const each of named) used.add(each);
    return false;
  });
  const files = [...used].map(
    ({ old, new: written }) => `${changedKeys(old, written).join(', ')} of ${old.kind} ${old.name.replace(HASH, '')}`,
  );
  return { rest, files };
}
