/** Edits of a StatefulDatabase after which an application lacks its data or its login. */
import { detail, listed, ruleFor } from './rule';
import { CREDENTIALS_ANNOTATION, DATABASES_ANNOTATION, LOCAL_SUPERUSER_ANNOTATION } from '../../manifest/annotations';
import { asJson } from '../../manifest/objects';
import { object, text } from '../../manifest/values';
import type { Subject } from '../../subject';
import { type Edit, stated } from '../own-database';
import type { Consequence, Detail } from '../report';

function renamedDatabase(change: Edit): Detail[] {
  const [before, after] = stated(change, DATABASES_ANNOTATION);
  const [gone, added] = [[before, after], [after, before]].map(([all, others]) => {
    const known = new Set(others);
    return listed(all.filter((name) => !known.has(name)));
  });
  return gone === '' || added === '' ? [] : [
    detail('data', `the database ${added} starts empty, and the data stay in ${gone}: nothing is renamed`),
    detail('instead', `keep the name ${gone}. For a new, empty database, add it in a merge of its own`),
  ];
}

/** While no other role is declared, every client is the superuser. */
function lostSuperuser(change: Edit): Detail[] {
  const [[before], [after]] = stated(change, LOCAL_SUPERUSER_ANNOTATION);
  const [declared] = stated(change, DATABASES_ANNOTATION);
  return before !== undefined || after === undefined || declared.length > 0 ? [] : [
    detail('login', `${after} can no longer log in over the network, and so far no other role was declared`),
    detail('instead', 'add superuserAccess: true to the options of the engine, until all clients have their own role'),
  ];
}

/** The keys of Secrets that the containers read, as `SECRET/KEY`, by the names of their variables. */
function secretKeysOf({ manifest }: Subject, secret?: string): Map<string, string> {
  const { initContainers = [], containers } = manifest.object.spec.template.spec;
  return new Map([...initContainers, ...containers].flatMap(({ env = [] }) => env).flatMap(({ name, valueFrom }) => {
    const source = object(asJson(valueFrom ?? {}), 'secretKeyRef');
    const isRead = source.name !== undefined && (secret === undefined || source.name === secret);
    return isRead ? [[name, `${text(source, 'name')}/${text(source, 'key')}`] as const] : [];
  }));
}

/** The servers log in to each other, and some read the passwords for an empty volume only. */
function otherSecret(change: Edit): Detail[] {
  const [[oldSecret], [secret]] = stated(change, CREDENTIALS_ANNOTATION);
  if (secret === undefined) return [];
  const before = secretKeysOf(change.old, oldSecret);
  const moved = [...secretKeysOf(change.new, secret)]
    .flatMap(([name, to]) => (before.get(name) ?? to) === to ? [] : `${before.get(name)} to ${to}`);
  return moved.length === 0 || change.old.replicas === 0 ? [] : [
    detail('login', 'the servers get their own passwords from another place, and refuse other ones than they have'),
    detail('first', `copy these keys of Secrets, and then accept the change: ${[...new Set(moved)].join(', ')}`),
  ];
}

export const logins = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const details = [renamedDatabase, lostSuperuser, otherSecret].flatMap((check) => check(change));
  return details.length === 0 ? undefined : { rule: 'accounts', headline: 'BREAKS', fails: true, details };
});
