/** The declared accounts, as files for pods. Each line has fields with tabs between them, and none is empty. */
import { BoundSecret } from './credentials';
import { DatabaseRole } from './database-role';
import { Login } from './login';
import { accountsName } from './names';
import * as kplus from '../kplus';

export interface DeclaredDatabase {
  readonly name: string;
  readonly owner: DatabaseRole;
  readonly extensions: Set<string>;
  /** Whether it is an entry of the engine's option `databases`. */
  readonly isOfEngine: boolean;
}

/** The accounts of a StatefulDatabase. They can grow until synthesis. */
export interface Declarations {
  readonly setName: string;
  readonly databases: readonly DeclaredDatabase[];
  readonly roles: readonly DatabaseRole[];
  /** The Secret with the passwords of the servers themselves. */
  readonly credentials?: BoundSecret;
  readonly hasPooler: boolean;
  readonly hasRestore: boolean;
  /** The keys of that Secret that the engine requires. */
  readonly credentialKeys: ReadonlySet<string>;
}

const lines = (rows: readonly (readonly string[])[]): string => rows.map((row) => `${row.join('\t')}\n`).join('');

/** The file that the servers apply. engines/shared/accounts.sh describes it. */
export function declared({ databases, roles, hasRestore }: Declarations): string {
  return lines([
    ...(hasRestore ? [['restore', 'yes']] : []),
    ...databases.flatMap(({ name, owner, extensions }) => [
      ['database', name, owner.name],
      ...[...extensions].map((extension) => ['extension', name, extension]),
    ]),
    ...roles.flatMap(({ name, _logins, _grants, _revoked }) => [
      ..._logins.flatMap(({ user, key }) => [
        ['login', user, name, key],
        ...[..._grants].map(([database, access]) => ['grant', user, database, access]),
      ]),
      ..._revoked.map((user) => ['revoked', user]),
    ]),
  ]);
}

/** The file that says where each password comes from. engines/shared/copy-passwords.sh describes it. */
export function sources({ credentials, credentialKeys, roles }: Declarations): string {
  return lines([
    ...(credentials?.isGenerated
      ? [...credentialKeys].map((key) => [`admin.${key}`, credentials.secretName, key])
      : []),
    ...roles
      .flatMap(({ _logins }) => _logins)
      .map(({ key, secretName, user, source }) => [
        key,
        secretName,
        'password',
        user,
        ...(source ? [source.secretName, source.key] : []),
      ]),
  ]);
}

export const loginsOf = ({ roles }: Declarations): Login[] => roles.flatMap(({ _logins }) => _logins);

/**
 * The passwords from the user's Secrets, as the files KEY. kustomize knows these fields, and adds the hash of a
 * generated Secret. They are optional, so that a missing Secret stops only its own role.
 */
export function userPasswords(accounts: Declarations): kplus.k8s.VolumeProjection[] {
  return loginsOf(accounts).flatMap(({ key, source }) =>
    source ? { secret: { name: source.secretName, optional: true, items: [{ key: source.key, path: key }] } } : [],
  );
}

/** The name of the Secret with a copy of each password. It gives way to a Secret of the user. */
export function copiesSecretName(accounts: Declarations): string {
  const name = accountsName(accounts.setName);
  const userSecrets = [accounts.credentials, ...loginsOf(accounts).map(({ source }) => source)];
  return userSecrets.some((secret) => secret?.secretName === name) ? `${name}-copies` : name;
}
