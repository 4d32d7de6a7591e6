/** A role leaves the program, and the servers lock its logins. */
import { kindAndName, type Manifests, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { type Login, readLogins, readRows } from '../../../subject/database/accounts';
import { configReferences, isKeyRead } from '../../../subject/names/references';
import { configNamed, valuesOf } from '../../../subject/names/configs';
import type { Subject } from '../../../subject';
import { helperPods, helperTemplates, type PodTemplate } from '../../../subject/pod-groups';
import { unique } from '../../../manifest/grouped';
import { findResult } from '../../apply/neighbours';
import type { Edit } from '../../changes/own-database';
import type { Consequence } from '../../report';
import { breaks, detail, listed } from '../details';
import { ruleFor } from '../rule';

const accountsOf = (set: Subject, manifests: Manifests): PodTemplate | undefined =>
  helperTemplates(set, manifests).find(({ role }) => role === 'accounts');

/** Whether an accounts Deployment runs constructs/accounts/known-logins.sh. That of releases up to 1.7.0 does not. */
function remembersLogins(accounts: PodTemplate | undefined, manifests: Manifests): boolean {
  if (accounts === undefined) return false;
  return configReferences(accounts.rawSpec).some(({ kind, name }) => {
    const config = configNamed(manifests, accounts.written.namespace, kind, name);
    return config !== undefined && [...valuesOf(config).values()].some((text) => text.includes('update_known_logins'));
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

/** Argo Rollouts and OpenShift have kinds of their own. */
const CLIENT_KINDS = [...WORKLOAD_KINDS, 'Rollout', 'DeploymentConfig'];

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
  const lasting = CLIENT_KINDS.filter((kind) => kind !== 'Job' && kind !== 'CronJob');
  const titles = [...readers(live.before, lasting), ...readers(live.after, CLIENT_KINDS)]
    .filter(stays)
    .map(kindAndName);
  return titles.filter((title) => holder.namespace !== change.namespace || !own.includes(title));
}

const helpersOf = ({ before, surroundings }: Edit): WrittenObject[] =>
  helperTemplates(before, surroundings.before).map(({ written }) => written);

/** Why the servers do not learn of a removal, and what to do instead. */
function obstacleOf(
  change: Edit,
  accounts: PodTemplate | undefined,
  bothRemember: boolean,
): [why: string, instead: string] | undefined {
  const { name, after, surroundings } = change;
  const byHand = 'lock the login on the servers yourself, and accept the change';
  const source = `the servers learn of a removal from the Deployment ${name}-accounts`;
  if (accounts === undefined) return [`${source}, which goes too`, byHand];
  if (!bothRemember)
    return ['releases up to 1.7.0 record no roles', 'update the library first, and remove the role in a later merge'];
  const runs = helperPods(after, surroundings.after).some(({ role, replicas }) => role === 'accounts' && replicas > 0);
  return runs || after.replicas === 0 ? undefined : [`${source}, which has no pod`, 'give that Deployment one replica'];
}

export const removedRoles = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { before, after, namespace, surroundings } = change;
  const logins = readLogins(before, surroundings.before);
  if (logins.length === 0) return undefined;
  // A Deployment that has left the manifests can stay in the cluster, with its declarations.
  const present = accountsOf(after, surroundings.after);
  const isWritten = findResult(surroundings.results, 'Deployment', namespace, present?.written.name ?? '')?.after;
  const accounts = isWritten && present;
  const kept = accounts ? readLogins(after, surroundings.after) : [];
  const removed = logins.filter(({ role, user }) => !kept.some((each) => each.role === role || each.user === user));
  if (removed.length === 0) return undefined;
  const hasRemembered = remembersLogins(accountsOf(before, surroundings.before), surroundings.before);
  const remembers = remembersLogins(accounts, surroundings.after);
  if (!hasRemembered && !remembers) return undefined;
  const roles = listed(unique(removed.map(({ role }) => role)));
  const obstacle = obstacleOf(change, accounts, hasRemembered && remembers);
  if (obstacle !== undefined) {
    const [why, way] = obstacle;
    return breaks('accounts', [
      detail('login', `the removed role ${roles} may still log in, because ${why}`),
      detail('instead', way),
    ]);
  }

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
