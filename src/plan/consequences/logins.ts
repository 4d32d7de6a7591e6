/** Edits of a StatefulDatabase after which an application lacks its data or its login. */
import { detail, listed, ruleFor } from './rule';
import type { JsonObject } from '../../manifest/objects';
import { object, text } from '../../manifest/values';
import { type Edit, fileOf, ownEngineOf, variablesOf } from '../own-database';
import type { Consequence, Detail } from '../report';

/** Engines that do not apply accounts while they run have their databases in variables. */
const namesIn = (variables: ReadonlyMap<string, JsonObject>): string[] =>
  [...variables].filter(([name]) => /^DATABASE_\d+_NAME$/.test(name)).map(([, variable]) => text(variable, 'value'));

/** The format is that of constructs/accounts/declarations.ts. */
const databasesIn = (declared: string): string[] =>
  declared.split('\n').map((line) => line.split('\t')).filter(([kind]) => kind === 'database').map(([, name]) => name);

function declaredIn(change: Edit): string[][] {
  const variables = variablesOf(change);
  return fileOf(change, 'accounts', 'declared')
    .map((file, side) => [...databasesIn(file), ...namesIn(variables[side])]);
}

function renamedDatabase(change: Edit): Detail[] {
  const [before, after] = declaredIn(change);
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
function lostSuperuser(change: Edit): Detail[] {
  const [before, after] = fileOf(change, 'configuration', 'pg_hba.conf');
  const [declared] = declaredIn(change);
  return before === '' || SHUTS_OUT.test(before) || !SHUTS_OUT.test(after) || declared.length > 0 ? [] : [
    detail('login', 'postgres can no longer log in over the network, and so far no other role was declared'),
    detail('instead', 'add superuserAccess: true to the options of the engine, until all clients have their own role'),
  ];
}

/** The servers log in to each other, and some read the passwords for an empty volume only. */
function otherSecret(change: Edit): Detail[] {
  const sourceOf = (variable?: JsonObject): JsonObject => object(object(variable ?? {}, 'valueFrom'), 'secretKeyRef');
  const [before, after] = variablesOf(change);
  const moved = [...after.keys()].filter((name) => !name.startsWith('DATABASE_')).flatMap((name) => {
    const [from, to] = [before, after].map((side) => sourceOf(side.get(name)))
      .map((source) => source.name === undefined ? undefined : `${text(source, 'name')}/${text(source, 'key')}`);
    return from === undefined || to === undefined || from === to ? [] : [`${from} to ${to}`];
  });
  return moved.length === 0 || change.old.replicas === 0 ? [] : [
    detail('login', 'the servers get their own passwords from another place, and refuse other ones than they have'),
    detail('first', `copy these keys of Secrets, and then accept the change: ${[...new Set(moved)].join(', ')}`),
  ];
}

export const logins = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  if (ownEngineOf(change.new) === undefined) return undefined;
  const details = [renamedDatabase, lostSuperuser, otherSecret].flatMap((check) => check(change));
  return details.length === 0 ? undefined : { rule: 'accounts', headline: 'BREAKS', fails: true, details };
});
