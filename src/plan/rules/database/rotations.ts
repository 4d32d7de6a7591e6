/** A change of `passwordVersion` or `oldestPasswordVersion` that locks pods out. */
import { describeFixedUsers } from './fixed-users';
import { kindAndName } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { helperPods } from '../../../subject/pod-groups';
import { configReferences } from '../../../subject/names/references';
import { type Login, readLogins } from '../../../subject/database/accounts';
import type { Edit } from '../../changes/own-database';
import { afterPruning } from '../../changes/pod-change';
import type { Consequence, Detail } from '../../report';
import { detail, listed, warning } from '../details';
import { ruleFor } from '../rule';
import { isDatabase } from '../../../subject/database';
import { changedProperties } from '../../changes/changed-properties';

/** The workloads that read the Secret of a login before the change. Jobs have ended by then. */
function clientsOf({ secret }: Login, { namespace, surroundings }: Edit): string[] {
  if (secret === undefined) return [];
  const kinds = WORKLOAD_KINDS.filter((kind) => kind !== 'Job');
  return surroundings.live.before
    .mentioning(kinds, namespace, secret)
    .filter(({ raw }) => configReferences(podSpec(raw)).some(({ kind, name }) => kind === 'Secret' && name === secret))
    .map(kindAndName);
}

function describeRevocation(login: Login, change: Edit): Detail[] {
  const clients = clientsOf(login, change);
  if (!login.isCurrent && clients.length === 0) return [];
  const who = clients.length > 0 ? `the running pods of ${listed(clients)}` : 'its clients';
  return [
    detail('login', `the login ${login.user} is revoked while ${who} still use it: they can open no new connection`),
    detail(
      'instead',
      `write oldestPasswordVersion: ${login.version} for the role ${login.role}, and raise it in a later merge, when` +
        ' all clients have the new login. If the password has leaked, accept the outage',
    ),
  ];
}

const describeRevert = ({ user, role, version }: Login): Detail[] => [
  detail(
    'login',
    `the pooler forgets the login ${user}, so running pods can open no connection until they are replaced`,
  ),
  detail('instead', `keep passwordVersion: ${version} for the role ${role}`),
];

export const rotations = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  if (!isDatabase(change.after) || change.before.replicas === 0) return undefined;
  const manifests = afterPruning(change.surroundings);
  const remaining = readLogins(change.after, manifests);
  const lockouts: Detail[] = [];
  const reverts: Detail[] = [];
  for (const login of readLogins(change.before, change.surroundings.before)) {
    const next = remaining.find(({ role, isCurrent }) => role === login.role && isCurrent);
    if (login.isCurrent && next && next.user !== login.user) lockouts.push(...describeFixedUsers(login, next, change));
    const versions = remaining.filter(({ role }) => role === login.role).map(({ version }) => version);
    if (versions.length === 0 || versions.includes(login.version)) continue;
    if (login.version < versions[0]) lockouts.push(...describeRevocation(login, change));
    else if (login.isCurrent) reverts.push(...describeRevert(login));
  }
  if (lockouts.length > 0) return { rule: 'rotation', headline: 'BREAKS', fails: true, details: lockouts };
  if (reverts.length === 0) return undefined;
  const hasPooler = helperPods(change.before, change.surroundings.before).some(({ role }) => role === 'pooler');
  return hasPooler ? warning('rotation', reverts) : undefined;
});

export const newPasswords = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  if (changedProperties(change).length === 0) return undefined;
  const remaining = readLogins(change.after, change.surroundings.after);
  const details = readLogins(change.before, change.surroundings.before).flatMap(({ user, role, isCurrent }) => {
    const next = remaining.find((login) => login.role === role && login.isCurrent);
    if (!isCurrent || !remaining.some((login) => login.user === user && login !== next)) return [];
    return detail('login', `${next!.user} gets a new password, and ${user} keeps working with the old one`);
  });
  return details.length === 0 ? undefined : { rule: 'rotation', headline: 'CHANGES', fails: false, details };
});
