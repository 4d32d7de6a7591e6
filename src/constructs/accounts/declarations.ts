/** The declared accounts, as files for pods. Each line has fields with tabs between them, and none is empty. */
import { ApiObject } from 'cdk8s';
import { Issuance } from '../model/contract/issuance';
import { DatabaseRole } from './database-role';
import { Login } from './login';
import { SharedLogins } from './shared-logins';
import { ConnectionSecret } from '../connections/connection-secret';
import * as kplus from '../kplus';
import { Locale } from '../model/contract/account-support';
import { accountsName } from '../model/names';
import { BoundSecret } from '../model/options/credentials';
import { LOCK_SECONDS } from '../toolkit/logins/lock-timeout';

export interface DeclaredDatabase {
  readonly name: string;
  readonly owner: DatabaseRole;
  /** The lowest version of each extension, if one is declared. */
  readonly extensions: Map<string, string | undefined>;
  readonly locale?: Locale;
  readonly publications?: readonly string[];
  /** Whether it has all keys of a Valkey, and not only those with its prefix. */
  readonly isWholeServer?: boolean;
}

/** The accounts of a StatefulDatabase. They can grow until synthesis. */
export interface Declarations {
  readonly setName: string;
  readonly databases: readonly DeclaredDatabase[];
  readonly roles: readonly DatabaseRole[];
  /** The Secret with the passwords of the servers themselves. */
  readonly credentials?: BoundSecret;
  /** With it, the Deployment issues the certificate of the servers, for these names. */
  readonly issuance?: Issuance;
  readonly issuedNames: readonly string[];
  readonly hasPooler: boolean;
  readonly hasRestore: boolean;
  /** Whether the roles of migrations give up a wait for a lock. */
  readonly limitsLockWaits: boolean;
  readonly migrators: ReadonlySet<DatabaseRole>;
  readonly connections: { readonly secrets: readonly ConnectionSecret[] };
  readonly sharedLogins: SharedLogins;
  /** The Jobs of migrations that run only while the manifests have them. */
  readonly currentJobs: readonly ApiObject[];
  /** The keys of that Secret that the engine requires. */
  readonly credentialKeys: ReadonlySet<string>;
  /** For a follower of a database: the Secret with the passwords of that database, in place of generated ones. */
  readonly followedSecret?: string;
  /** Whether the passwords of the roles are unknown until a takeover, because the database follows a bucket. */
  readonly followsBucket: boolean;
}

const lines = (rows: readonly (readonly string[])[]): string => rows.map((row) => `${row.join('\t')}\n`).join('');

/** The file that the servers apply. toolkit/logins/accounts.sh describes it. */
export function declared(accounts: Declarations): string {
  const { databases, roles, hasRestore, limitsLockWaits, migrators } = accounts;
  const rows = [];
  if (hasRestore) rows.push(['restore', 'yes']);
  for (const { name } of migrators) rows.push(['migrator', name]);
  if (limitsLockWaits) for (const { name } of migrators) rows.push(['lock-timeout', name, `${LOCK_SECONDS}s`]);
  return lines([...rows, ...databases.flatMap(rowsOfDatabase), ...roles.flatMap(rowsOfRole)]);
}

function rowsOfDatabase({
  name,
  owner,
  extensions,
  locale,
  publications = [],
  isWholeServer,
}: DeclaredDatabase): string[][] {
  const rows = [['database', name, owner.name]];
  if (isWholeServer) rows.push(['all-keys', name]);
  if (locale) rows.push(['locale', name, locale.provider, locale.name]);
  for (const publication of publications) rows.push(['publication', name, publication]);
  for (const [extension, version] of extensions) {
    rows.push(['extension', name, extension]);
    if (version !== undefined) rows.push(['version', name, extension, version]);
  }
  return rows;
}

function rowsOfRole({ name, _logins, _grants, _revoked, _attributes }: DatabaseRole): string[][] {
  const rows = [];
  for (const { user, key } of _logins) {
    rows.push(['login', user, name, key]);
    for (const [database, access] of _grants) rows.push(['grant', user, database, access]);
  }
  for (const user of _revoked) rows.push(['revoked', user]);
  for (const attribute of _attributes) rows.push(['attribute', name, attribute]);
  return rows;
}

/** The file with the connection Secrets. accounts/copy-passwords.sh describes it. */
export function connectionSecrets({ connections }: Declarations): string {
  return lines(connections.secrets.map((secret) => secret.fields()));
}

/** The file with their further keys. accounts/copy-passwords.sh describes it. */
export function connectionKeys({ connections }: Declarations): string {
  return lines(connections.secrets.flatMap((secret) => secret.keyRows()));
}

/** The file with the copies in other namespaces. accounts/share-logins.sh describes it. */
export function sharedLogins(accounts: Declarations): string {
  return lines(accounts.sharedLogins.all.map(({ source, namespace, name }) => [source, namespace, name]));
}

/** The file that says where each password comes from. accounts/copy-passwords.sh describes it. */
export function sources({ credentials, credentialKeys, followedSecret, roles }: Declarations): string {
  const followed = (key: string, ...user: string[]): string[] => (followedSecret ? [...user, followedSecret, key] : []);
  return lines([
    ...(credentials?.isGenerated
      ? [...credentialKeys].map((key) => [
          `admin.${key}`,
          credentials.secretName,
          key,
          ...followed(`admin.${key}`, '-'),
        ])
      : []),
    ...roles
      .flatMap(({ _logins }) => _logins)
      .map(({ key, secretName, user, source }) => [
        key,
        secretName,
        'password',
        user,
        ...(source ? [source.secretName, source.key] : followed(key)),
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
