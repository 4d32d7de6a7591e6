/** Edits of a StatefulDatabase after which an application lacks its data or its login. */
import { databaseOf } from '../../../subject/database';
import { ruleFor } from '../rule';
import type { Subject } from '../../../subject';
import { databaseFacts, type Edit } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail, listed } from '../details';

function renamedDatabase(change: Edit): Detail[] {
  const facts = databaseFacts(change);
  const before = new Set(facts.before.databases);
  const after = new Set(facts.after.databases);
  const gone = listed([...before].filter((name) => !after.has(name)));
  const added = listed([...after].filter((name) => !before.has(name)));
  if (gone === '' || added === '') return [];
  return [
    detail('data', `the database ${added} starts empty, and the data stay in ${gone}: nothing is renamed`),
    detail('instead', `keep the name ${gone}. For a new, empty database, add it in a merge of its own`),
  ];
}

function lostSuperuser(change: Edit): Detail[] {
  const { before, after } = databaseFacts(change);
  const superuser = after.localSuperuser;
  if (superuser === undefined || before.localSuperuser !== undefined) return [];
  // Clients with a declared database have a role of their own.
  if (before.databases.length > 0) return [];
  return [
    detail('login', `${superuser} can no longer log in over the network, and so far no other role was declared`),
    detail('instead', 'add superuserAccess: true to the options of the engine, until all clients have their own role'),
  ];
}

/** The option `databases` of earlier releases implied `superuserAccess: false`, and `addDatabase` does not. */
function reopenedSuperuser(change: Edit): Detail[] {
  const { before, after } = databaseFacts(change);
  const [old, present] = [change.before, change.after].map((set) => [...(databaseOf(set)?.properties?.keys() ?? [])]);
  const wasImplied = old.some((key) => /^databases\b/.test(key)) && !present.includes('superuserAccess');
  if (!wasImplied || before.localSuperuser === undefined || after.localSuperuser !== undefined) return [];
  return [
    detail(
      'login',
      `${before.localSuperuser} can log in over the network again, which the option databases had closed`,
    ),
    detail('instead', 'add superuserAccess: false to the options of the engine'),
  ];
}

/** The keys of Secrets that the containers read, as `SECRET/KEY`, by `CONTAINER/VARIABLE`. */
function secretKeysOf({ manifest }: Subject, secret?: string): Map<string, string> {
  const { initContainers = [], containers } = manifest.object.spec.template.spec;
  const keys = new Map<string, string>();
  for (const container of [...initContainers, ...containers]) {
    for (const { name, valueFrom } of container.env ?? []) {
      const source = valueFrom?.secretKeyRef;
      if (source?.name === undefined || (secret !== undefined && source.name !== secret)) continue;
      keys.set(`${container.name}/${name}`, `${source.name}/${source.key}`);
    }
  }
  return keys;
}

/** The servers log in to each other, and some read the passwords for an empty volume only. */
function otherSecret(change: Edit): Detail[] {
  const facts = databaseFacts(change);
  if (facts.after.credentials === undefined) return [];
  const before = secretKeysOf(change.before, facts.before.credentials);
  const after = secretKeysOf(change.after, facts.after.credentials);
  // A key that stays in use must not be overwritten: a side-car that turns to it logs in as another user.
  const kept = new Set([...after].filter(([variable, key]) => before.get(variable) === key).map(([, key]) => key));
  const server = `${change.after.container}/`;
  const isOtherLogin = (variable: string, key: string): boolean => kept.has(key) && !variable.startsWith(server);
  const moved: string[] = [];
  for (const [variable, to] of after) {
    const from = before.get(variable);
    if (from !== undefined && from !== to && !isOtherLogin(variable, to)) moved.push(`${from} to ${to}`);
  }
  if (moved.length === 0 || change.before.replicas === 0) return [];
  return [
    detail('login', 'the servers get their own passwords from another place, and refuse other ones than they have'),
    detail('first', `copy these keys of Secrets, and then accept the change: ${[...new Set(moved)].join(', ')}`),
  ];
}

export const logins = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const details = [renamedDatabase, lostSuperuser, reopenedSuperuser, otherSecret].flatMap((check) => check(change));
  return details.length === 0 ? undefined : { rule: 'accounts', headline: 'BREAKS', fails: true, details };
});
