/** Edits of a StatefulDatabase after which an application lacks its data or its login. */
import { detail, listed, ruleFor } from './rule';
import { CREDENTIALS_ANNOTATION, DATABASES_ANNOTATION, LOCAL_SUPERUSER_ANNOTATION } from '../../manifest/annotations';
import { object, text } from '../../manifest/values';
import type { Subject } from '../../subject';
import { type Edit, stated } from '../own-database';
import type { Consequence, Detail } from '../report';

function renamedDatabase(change: Edit): Detail[] {
  const [before, after] = stated(change, DATABASES_ANNOTATION);
  const [gone, added] = [
    [before, after],
    [after, before],
  ].map(([all, others]) => {
    const known = new Set(others);
    return listed(all.filter((name) => !known.has(name)));
  });
  return gone === '' || added === ''
    ? []
    : [
        detail('data', `the database ${added} starts empty, and the data stay in ${gone}: nothing is renamed`),
        detail('instead', `keep the name ${gone}. For a new, empty database, add it in a merge of its own`),
      ];
}

/** While no other role is declared, every client is the superuser. */
function lostSuperuser(change: Edit): Detail[] {
  const [[before], [after]] = stated(change, LOCAL_SUPERUSER_ANNOTATION);
  const [declared] = stated(change, DATABASES_ANNOTATION);
  return before !== undefined || after === undefined || declared.length > 0
    ? []
    : [
        detail('login', `${after} can no longer log in over the network, and so far no other role was declared`),
        detail(
          'instead',
          'add superuserAccess: true to the options of the engine, until all clients have their own role',
        ),
      ];
}

/** The keys of Secrets that the containers read, as `SECRET/KEY`, by `CONTAINER/VARIABLE`. */
function secretKeysOf({ manifest }: Subject, secret?: string): Map<string, string> {
  const { initContainers = [], containers } = manifest.object.spec.template.spec;
  const keys = new Map<string, string>();
  for (const container of [...initContainers, ...containers]) {
    for (const { name, valueFrom = {} } of container.env ?? []) {
      const source = object(valueFrom, 'secretKeyRef');
      if (source.name === undefined || (secret !== undefined && source.name !== secret)) continue;
      keys.set(`${container.name}/${name}`, `${text(source, 'name')}/${text(source, 'key')}`);
    }
  }
  return keys;
}

/** The servers log in to each other, and some read the passwords for an empty volume only. */
function otherSecret(change: Edit): Detail[] {
  const [[oldSecret], [secret]] = stated(change, CREDENTIALS_ANNOTATION);
  if (secret === undefined) return [];
  const before = secretKeysOf(change.old, oldSecret);
  const after = secretKeysOf(change.new, secret);
  // A key that stays in use must not be overwritten: a side-car that turns to it logs in as another user.
  const kept = new Set([...after].filter(([variable, key]) => before.get(variable) === key).map(([, key]) => key));
  const server = `${change.new.container}/`;
  const isOtherLogin = (variable: string, key: string): boolean => kept.has(key) && !variable.startsWith(server);
  const moved: string[] = [];
  for (const [variable, to] of after) {
    const from = before.get(variable);
    if (from !== undefined && from !== to && !isOtherLogin(variable, to)) moved.push(`${from} to ${to}`);
  }
  return moved.length === 0 || change.old.replicas === 0
    ? []
    : [
        detail('login', 'the servers get their own passwords from another place, and refuse other ones than they have'),
        detail('first', `copy these keys of Secrets, and then accept the change: ${[...new Set(moved)].join(', ')}`),
      ];
}

export const logins = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const details = [renamedDatabase, lostSuperuser, otherSecret].flatMap((check) => check(change));
  return details.length === 0 ? undefined : { rule: 'accounts', headline: 'BREAKS', fails: true, details };
});
