/** The `locale` of a declared database changes. PostgreSQL sets it only when it creates the database. */
import type { Manifests } from '../../../manifest/objects';
import { readRows } from '../../../subject/database/accounts';
import type { Pods } from '../../../subject/pods';
import type { Consequence, Detail } from '../../report';
import { breaks, detail } from '../details';
import { ruleFor } from '../rule';

/** Each declared database, with its locale if it names one. */
function readLocales(set: Pods, manifests: Manifests): Map<string, string | undefined> {
  const locales = new Map<string, string | undefined>();
  for (const [kind, database, , locale] of readRows(set, manifests, 'declared')) {
    if (kind === 'database') locales.set(database, undefined);
    if (kind === 'locale') locales.set(database, locale);
  }
  return locales;
}

const normalized = (locale: string | undefined): string | undefined => locale?.replace(/utf-?8/i, 'utf8');

function describeChange(database: string, old: string | undefined, next: string | undefined): Detail[] {
  const kept = `the database ${database} keeps ${old ?? 'the locale with which it was created'}`;
  const effect =
    next === undefined
      ? 'new servers would create it with another'
      : `cannot change to ${next}: new logins and migrations wait forever`;
  const revert =
    old === undefined ? `leave locale out, or accept this if it has ${next} already` : `keep locale: '${old}'`;
  return [
    detail('locale', `${kept}, and ${effect}`),
    detail('instead', `${revert}. For another locale, declare a further database, and copy the data into it`),
  ];
}

export const changedLocales = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const before = readLocales(change.before, change.surroundings.before);
  const details = [...readLocales(change.after, change.surroundings.after)]
    .filter(([database, locale]) => before.has(database) && normalized(before.get(database)) !== normalized(locale))
    .flatMap(([database, locale]) => describeChange(database, before.get(database), locale));
  return details.length === 0 ? undefined : breaks('accounts', details);
});
