/** Edits of a StatefulDatabase after which an application lacks its data or its login. */
import { detail, listed, ruleFor } from './rule';
import type { WrittenObject } from '../../manifest/objects';
import { valuesOf } from '../../subject/names/configs';
import { named } from '../neighbours';
import { ownEngineOf } from '../own-database';
import type { Consequence, Detail } from '../report';
import type { UnchangedSet, UpdatedSet } from '../set-change';

/** One file of a ConfigMap of the set, before and after. */
function fileOf({ name, namespace, surroundings }: UpdatedSet | UnchangedSet, suffix: string, key: string): string[] {
  const applied = named(surroundings.results, 'ConfigMap', namespace, `${name}-${suffix}`);
  return [applied?.old, applied?.new].map((map?: WrittenObject) => map && valuesOf(map).get(key) || '');
}

/** The format is that of constructs/accounts/declarations.ts. */
const databasesIn = (declared: string): string[] =>
  declared.split('\n').map((line) => line.split('\t')).filter(([kind]) => kind === 'database').map(([, name]) => name);

function renamedDatabase(change: UpdatedSet | UnchangedSet): Detail[] {
  const [before, after] = fileOf(change, 'accounts', 'declared').map(databasesIn);
  const [gone, added] = [[before, after], [after, before]].map(([all, others]) => {
    const known = new Set(others);
    return listed(all.filter((name) => !known.has(name)));
  });
  return gone === '' || added === '' ? [] : [
    detail('data', `the database ${added} starts empty, and the data stay in ${gone}: nothing is renamed`),
    detail('instead', `keep the name ${gone}. For a new, empty database, add it in a merge of its own`),
  ];
}

/** The rule of constructs/engines/postgresql/authentication.ts. */
const SHUTS_OUT = /^host\w*\s+all\s+postgres\s+all\s+reject$/m;

/** While no other role is declared, every client is the superuser. */
function lostSuperuser(change: UpdatedSet | UnchangedSet): Detail[] {
  const [before, after] = fileOf(change, 'configuration', 'pg_hba.conf');
  const [declared] = fileOf(change, 'accounts', 'declared');
  return before === '' || SHUTS_OUT.test(before) || !SHUTS_OUT.test(after) || declared.trim() !== '' ? [] : [
    detail('login', 'postgres can no longer log in over the network, and so far no other role was declared'),
    detail('instead', 'add superuserAccess: true to the options of the engine, until all clients have their own role'),
  ];
}

export const logins = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const details = ownEngineOf(change.new) === undefined ? [] : [...renamedDatabase(change), ...lostSuperuser(change)];
  return details.length === 0 ? undefined : { rule: 'accounts', headline: 'BREAKS', fails: true, details };
});
