/** The files of the ConfigMap `<name>-accounts`. Each line has fields with tabs between them, and none is empty. */
import { BoundSecret } from './credentials';
import { DatabaseRole } from './database-role';

export interface DeclaredDatabase {
  readonly name: string;
  readonly owner: DatabaseRole;
  readonly extensions: Set<string>;
  /** Whether it is an entry of the engine's option `databases`. */
  readonly isOfEngine: boolean;
}

/** The accounts of a StatefulDatabase. They can grow until synthesis. */
export interface Declarations {
  readonly databases: readonly DeclaredDatabase[];
  readonly roles: readonly DatabaseRole[];
  /** The Secret with the passwords of the servers themselves. */
  readonly credentials?: BoundSecret;
  /** The keys of that Secret that the engine requires. */
  readonly credentialKeys: ReadonlySet<string>;
}

const lines = (rows: readonly (readonly string[])[]): string => rows.map((row) => `${row.join('\t')}\n`).join('');

/** The file that the servers apply. engines/shared/accounts.sh describes it. */
export function declared({ databases, roles }: Declarations): string {
  return lines([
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
    ...credentials?.isGenerated ? [...credentialKeys].map((key) => [`admin.${key}`, credentials.secretName, key]) : [],
    ...roles.flatMap(({ _logins }) => _logins).map(({ key, secretName, user, source }) =>
      [key, secretName, 'password', user, ...source ? [source.secretName, source.key] : []]),
  ]);
}
