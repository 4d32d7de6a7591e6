import {
  ApplicationDatabase,
  DatabaseEngine,
  Engine,
  StatefulDatabaseProps,
  Credentials,
  LogicalDatabase,
  StatefulDatabase,
} from '../../../src';

/** The facts about an engine that tests of all engines need. Each engine has one, in its descriptor.ts. */
export interface Descriptor {
  /** The method of `Engine`, and the folder in test/engines. */
  readonly name: Exclude<keyof typeof Engine, 'prototype' | 'custom'>;
  /** The name in messages. */
  readonly title: string;
  readonly version: string;
  /** The first release of this library with the engine. */
  readonly since: string;
  /** The database whose manifests are stored for each release. Never change it, or its version: those files stay. */
  readonly sample: Partial<StatefulDatabaseProps> & { readonly name: string; readonly version?: string };
  /** @default true */
  readonly needsSecret?: boolean;
  /** Whether passwords need a certificate. */
  readonly needsTls?: boolean;
  /** The options of the engine that the manual has users of the sample add when they update the library. */
  readonly sampleUpdate?: object;
  /** @default true */
  readonly hasBackups?: boolean;
  /** Options that lead to other scripts than the defaults do. */
  readonly modes?: { readonly [name: string]: Mode };
  /** For proved.test.ts, if the servers need each other to become ready. */
  readonly voting?: true;
  /** For replicated.test.ts, if all servers have the same configuration. */
  readonly replicated?: Replicated;
  /** For application-databases.test.ts. */
  readonly applications?: Applications;
}

export interface Mode {
  readonly options: object;
  /** The first release with this mode, if its manifests are stored, too. */
  readonly since?: string;
  /** Whether the mode refuses Secrets, certificates and databases. */
  readonly isOpen?: boolean;
  /** The only number of servers that the mode accepts. */
  readonly replicas?: number;
}

interface Replicated {
  /** Versions. */
  readonly accepted: readonly string[];
  readonly refused: readonly string[];
  /** A setting, its value, and the text by which the server receives it. */
  readonly setting: readonly [string, string, string];
  /** Required keys of the Secret, as the error message lists them. */
  readonly keys?: string;
  /** The port with metrics. */
  readonly metrics?: number;
}

interface Applications {
  /** Variables in an application that uses the database `stock`, except for its password. */
  readonly environment: { readonly [name: string]: string };
  /** The variable with the password. */
  readonly password: string;
  /** Names that the server or this library uses itself. */
  readonly reserved: readonly Partial<ApplicationDatabase>[];
  /** Names that the server does not accept. */
  readonly invalid?: readonly Partial<ApplicationDatabase>[];
  /** The maximum length of a name in bytes. */
  readonly longest?: number;
}

export const engineOf = ({ name, version }: Descriptor, options: object = {}, engines = Engine): DatabaseEngine =>
  engines[name]({ version, ...options });

/** Whether the engine has the option `databases` in place of `addDatabase`. */
export const hasDatabasesOption = ({ name }: Descriptor): boolean =>
  ['cassandra', 'clickhouse', 'elasticsearch', 'opensearch'].includes(name);

/** Whether applications can get a database, in either way. */
export const hasLogins = ({ name }: Descriptor): boolean => !['etcd', 'zookeeper'].includes(name);

/** The options that `declare` needs. */
export const optionsFor = (descriptor: Descriptor, ...databases: ApplicationDatabase[]): object =>
  hasDatabasesOption(descriptor) ? { databases } : {};

/** Declares a database in the way of its engine, with the password from a Secret of the user. */
export function declare(
  descriptor: Descriptor,
  servers: StatefulDatabase,
  { name, user, credentialsSecretName }: ApplicationDatabase,
  credentials = Credentials,
): LogicalDatabase {
  if (hasDatabasesOption(descriptor)) return servers.database(name);
  return servers.addDatabase(name, { user, credentials: credentials.fromSecretName(credentialsSecretName) });
}

/** The Secrets without which the engine has no passwords. */
export const secretsOf = (
  { needsSecret = true, needsTls }: Descriptor,
  name = 'passwords',
  credentials = Credentials,
): Partial<StatefulDatabaseProps> => ({
  credentials: needsSecret ? credentials.fromSecretName(name) : undefined,
  tlsSecretName: needsTls ? 'certificate' : undefined,
});

/** @param server as the results name it, such as `etcd 3.7.1` or `MySQL 8.4, asynchronous` */
export const isServerOf = ({ name }: Descriptor, server: string): boolean =>
  server.toLowerCase().startsWith(`${name} `);
