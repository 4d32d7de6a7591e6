/** A role leaves the program, and the servers lock its logins. */
import { writtenHelpers } from './dumps';
import { kindAndName, type Manifests, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { type Login, readLogins, readRows } from '../../../subject/database/accounts';
import { configReferences, isKeyRead } from '../../../subject/names/references';
import { configNamed, valuesOf } from '../../../subject/names/configs';
import { helperPods, type PodGroup } from '../../../subject/pod-groups';
import { unique } from '../../../manifest/grouped';
import { findResult } from '../../apply/neighbours';
import type { Edit } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, listed } from '../details';
import { ruleFor } from '../rule';

/** Whether the accounts Deployment runs constructs/accounts/known-logins.sh. That of releases up to 1.7.0 does not. */
function remembersLogins(helpers: readonly PodGroup[], manifests: Manifests): boolean {
  const accounts = helpers.find(({ role }) => role === 'accounts');
  if (accounts === undefined) return false;
  return configReferences(accounts.spec).some(({ kind, name }) => {
    const config = configNamed(manifests, accounts.written.namespace, kind, name);
    return (
      config !== undefined &&
      valuesOf(config)
        .values()
        .some((text) => text.includes('update_known_logins'))
    );
  });
}

/** A Secret from which a workload can have the password of a login. Without a key, any key counts. */
interface Holder {
  readonly namespace: string;
  readonly name: string;
  readonly key?: string;
}

function holdersOf({ secret, connectionSecrets, source }: Login, kept: readonly Login[], change: Edit): Holder[] {
  const { namespace, surroundings } = change;
  const names = [...(secret === undefined ? [] : [secret]), ...connectionSecrets];
  const copies = readRows(change.before, surroundings.before, 'shared-logins').filter(([from]) => names.includes(from));
  // The user's Secret can have the password of several roles.
  const isOwnSource =
    source && !kept.some((each) => each.source?.name === source.name && each.source.key === source.key);
  // A connection Secret can go on with another role, but running pods keep the values that they have read.
  return [
    ...names.map((name) => ({ namespace, name })),
    ...copies.map(([, other, name]) => ({ namespace: other, name })),
    ...(isOwnSource ? [{ namespace, ...source }] : []),
  ];
}

function reads({ raw }: WrittenObject, { name, key }: Holder): boolean {
  const references = configReferences(podSpec(raw)).filter((each) => each.kind === 'Secret' && each.name === name);
  return key === undefined ? references.length > 0 : isKeyRead(key, references);
}

/** The workloads with running pods that have the login, and those whose next pods get it. */
function clientsOf(holder: Holder, change: Edit): string[] {
  const { live, results, pruned } = change.surroundings;
  const own = [change.before.manifest, change.after.manifest, ...helpersOf(change)].map(kindAndName);
  const readers = (among: typeof live.before, kinds: readonly string[]): WrittenObject[] =>
    among.mentioning(kinds, holder.namespace, holder.name).filter((workload) => reads(workload, holder));
  function stays({ kind, namespace, name }: WrittenObject): boolean {
    const applied = findResult(results, kind, namespace, name);
    return applied?.outcome !== 'left' || !pruned.isPruned(applied);
  }
  const lasting = WORKLOAD_KINDS.filter((kind) => kind !== 'Job' && kind !== 'CronJob');
  const scheduled = readers(live.after, ['CronJob']);
  const titles = [...readers(live.before, lasting), ...readers(live.after, lasting), ...scheduled]
    .filter(stays)
    .map(kindAndName);
  return titles.filter((title) => holder.namespace !== change.namespace || !own.includes(title));
}

const helpersOf = ({ before, surroundings }: Edit): WrittenObject[] =>
  helperPods(before, surroundings.before).map(({ written }) => written);

function describeOpenLogins(roles: string, hasRemembered: boolean, { name }: Edit): Detail[] {
  const why = hasRemembered
    ? `the servers learn of a removal from the Deployment ${name}-accounts, which goes too`
    : 'the earlier release has not recorded which roles the program declares';
  const instead = hasRemembered
    ? 'lock the login on the servers yourself, and accept the change'
    : 'update the library first, and remove the role in a later merge';
  return [detail('login', `the removed role ${roles} may still log in, because ${why}`), detail('instead', instead)];
}

export const removedRoles = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { before, after, surroundings } = change;
  const logins = readLogins(before, surroundings.before);
  if (logins.length === 0) return undefined;
  const helpers = writtenHelpers(change);
  const hasRemembered = remembersLogins(helperPods(before, surroundings.before), surroundings.before);
  const remembers = remembersLogins(helpers, surroundings.after);
  // The declarations of a Deployment that has left the manifests can stay in the cluster.
  const kept = helpers.some(({ role }) => role === 'accounts') ? readLogins(after, surroundings.after) : [];
  const removed = logins.filter(({ role, user }) => !kept.some((each) => each.role === role || each.user === user));
  if (removed.length === 0 || (!hasRemembered && !remembers)) return undefined;
  const roles = listed(unique(removed.map(({ role }) => role)));
  if (!hasRemembered || !remembers) return breaks('accounts', describeOpenLogins(roles, hasRemembered, change));

  const lockouts = removed.flatMap((login) => {
    const clients = unique(holdersOf(login, kept, change).flatMap((holder) => clientsOf(holder, change)));
    if (clients.length === 0) return [];
    const who = `the pods of ${listed(clients)} still use its login ${login.user}`;
    return detail('login', `the role ${login.role} is removed while ${who}: they can open no new connection`);
  });
  if (lockouts.length > 0) {
    const instead = detail('instead', 'keep the role, and remove it in a later merge, when no workload has its login');
    return breaks('accounts', [...lockouts, instead]);
  }
  const details = [detail('login', `the removed role ${roles} can no longer log in. Its data stay`)];
  return { rule: 'accounts', headline: 'CHANGES', fails: false, details };
});
