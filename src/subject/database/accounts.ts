/** The databases, roles and logins that a StatefulDatabase declares. */
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../pods';
import { configNamed, valuesOf } from '../names/configs';
import { configReferences } from '../names/references';

export interface Login {
  readonly user: string;
  readonly role: string;
  readonly version: number;
  /** Whether it is the highest version, which `connect` gives to workloads. */
  readonly isCurrent: boolean;
  readonly secret?: string;
  /** The user's Secret that has its password. */
  readonly source?: { readonly name: string; readonly key: string };
  /** The Secrets of `addConnectionSecret` that have its password. */
  readonly connectionSecrets: readonly string[];
}

/** The rows of a file that constructs/accounts/declarations.ts writes. */
export function readRows(
  set: Pods,
  manifests: Manifests,
  file: 'declared' | 'sources' | 'connection-secrets' | 'connection-keys' | 'shared-logins',
): string[][] {
  for (const { kind, name } of configReferences(set.manifest.object.spec.template.spec)) {
    const config = configNamed(manifests, set.namespace, kind, name);
    const values = config && valuesOf(config);
    if (values?.has('declared')) return (values.get(file) ?? '').split('\n').map((line) => line.split('\t'));
  }
  return [];
}

export function readLogins(set: Pods, manifests: Manifests): Login[] {
  const secrets = new Map(
    readRows(set, manifests, 'sources').map(([login, secret, , , name, key]) => [
      login,
      // A follower takes the password from its source, under the key of the login.
      { secret, ...(name !== undefined && key !== login && { source: { name, key } }) },
    ]),
  );
  const rows = readRows(set, manifests, 'declared').filter((row) => row[0] === 'login' && row.length > 3);
  const connections = readRows(set, manifests, 'connection-secrets');
  const current = new Map(rows.map(([, user, role]) => [role, user]));
  return rows.map(([, user, role, key]) => ({
    user,
    role,
    version: user === role ? 1 : Number(user.slice(`${role}_v`.length)),
    isCurrent: current.get(role) === user,
    ...secrets.get(key),
    connectionSecrets: connections.filter((row) => row[1] === user).map(([name]) => name),
  }));
}
