/**
 * ConfigMaps and Secrets that kustomize names after their content (api/hasher): another content gives another name, and
 * with it another template.
 */
import { type Applied, latestOf } from '../apply/applied';
import { changedKeys } from '../../subject/names/configs';
import { changesInWords } from './difference-words';
import type { Difference } from './differences';
import type { Outcome } from '../report';
import { unique } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';

const HASH = /-[24-9bcdfghkmt]{10}$/;

interface Renamed {
  readonly before: WrittenObject;
  readonly after: WrittenObject;
}

const keyWithoutHash = ({ kind, namespace, name }: WrittenObject): string =>
  JSON.stringify([kind, namespace, name.replace(HASH, '')]);

const isGenerated = ({ kind, name }: WrittenObject): boolean => /^(?:ConfigMap|Secret)$/.test(kind) && HASH.test(name);

/** Each generated object that replaces another one. */
const findRenamed = perObject((results: readonly Applied[]): readonly Renamed[] => {
  const generated = (outcome: Outcome) =>
    results
      .filter((result) => result.outcome === outcome)
      .map(latestOf)
      .filter(isGenerated);
  const created = new Map(generated('created').map((object) => [keyWithoutHash(object), object]));
  return generated('left').flatMap((before) => {
    const after = created.get(keyWithoutHash(before));
    return after === undefined ? [] : [{ before, after }];
  });
});

/** The renamed objects that explain a difference in full. Empty if anything else differs. */
function explaining(difference: Difference, renamed: readonly Renamed[]): Renamed[] {
  let text = JSON.stringify(difference.before ?? null);
  const mentioned = renamed.filter(({ before }) => text.includes(JSON.stringify(before.name)));
  for (const { before, after } of mentioned) {
    text = text.replaceAll(JSON.stringify(before.name), JSON.stringify(after.name));
  }
  return text === JSON.stringify(difference.after ?? null) ? mentioned : [];
}

/** The changes in words. In place of the new name of a generated object, they name the keys that changed in it. */
export function describeChanges(differences: readonly Difference[], results: readonly Applied[]): string[] {
  const renamed = findRenamed(results);
  const mentioned: Renamed[] = [];
  const others: Difference[] = [];
  for (const difference of differences) {
    const causes = explaining(difference, renamed);
    mentioned.push(...causes);
    if (causes.length === 0) others.push(difference);
  }
  const keys = unique(mentioned).map(
    ({ before, after }) =>
      `${changedKeys(before, after).join(', ')} of ${before.kind} ${before.name.replace(HASH, '')}`,
  );
  return [...changesInWords(others), ...keys];
}
