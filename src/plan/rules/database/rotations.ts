/** A change of `passwordVersion` or `oldestPasswordVersion` that ends a login while pods still use it. */
import { kindAndName, type Manifests } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { configNamed, valuesOf } from '../../../subject/names/configs';
import { helperPods, isDatabase } from '../../../subject/pod-groups';
import { configReferences } from '../../../subject/names/references';
import type { Edit } from '../../changes/own-database';
import { afterPruning } from '../../changes/pod-change';
import type { Consequence, Detail } from '../../report';
import { detail, listed, warning } from '../details';
import { ruleFor } from '../rule';

interface Login {
  readonly user: string;
  readonly role: string;
  readonly version: number;
  /** Whether it is the highest version, which `connect` gives to workloads. */
  readonly isCurrent: boolean;
  readonly secret?: string;
}

/** The rows of a file that constructs/accounts/declarations.ts writes. */
function readRows(set: Subject, manifests: Manifests, file: 'declared' | 'sources'): string[][] {
  for (const { kind, name } of configReferences(set.manifest.object.spec.template.spec)) {
    const config = configNamed(manifests, set.namespace, kind, name);
    const values = config && valuesOf(config);
    if (values?.has('declared')) return (values.get(file) ?? '').split('\n').map((line) => line.split('\t'));
  }
  return [];
}

function readLogins(set: Subject, manifests: Manifests): Login[] {
  const secrets = new Map(readRows(set, manifests, 'sources').map(([key, secret]) => [key, secret]));
  const rows = readRows(set, manifests, 'declared').filter((row) => row[0] === 'login' && row.length > 3);
  const current = new Map(rows.map(([, user, role]) => [role, user]));
  return rows.map(([, user, role, key]) => ({
    user,
    role,
    version: user === role ? 1 : Number(user.slice(`${role}_v`.length)),
    isCurrent: current.get(role) === user,
    secret: secrets.get(key),
  }));
}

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
  const revocations: Detail[] = [];
  const reverts: Detail[] = [];
  for (const login of readLogins(change.before, change.surroundings.before)) {
    const versions = remaining.filter(({ role }) => role === login.role).map(({ version }) => version);
    if (versions.length === 0 || versions.includes(login.version)) continue;
    if (login.version < versions[0]) revocations.push(...describeRevocation(login, change));
    else if (login.isCurrent) reverts.push(...describeRevert(login));
  }
  if (revocations.length > 0) return { rule: 'rotation', headline: 'BREAKS', fails: true, details: revocations };
  if (reverts.length === 0) return undefined;
  const hasPooler = helperPods(change.before, change.surroundings.before).some(({ role }) => role === 'pooler');
  return hasPooler ? warning('rotation', reverts) : undefined;
});
