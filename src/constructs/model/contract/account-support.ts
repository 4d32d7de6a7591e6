import { DatabaseTask } from './request-and-tasks';
import { Access, RoleAttribute } from '../options/accounts-options';

/**
 * The facts of an engine whose servers apply declared databases and roles while they run. Such an engine mounts
 * `accountsVolume`, and its start script uses toolkit/logins/accounts.sh.
 */
export interface AccountSupport {
  readonly naming: Naming;
  /** The levels that the engine can grant. */
  readonly access: readonly Access[];
  readonly hasExtensions?: boolean;
  readonly hasAttributes?: boolean;
  readonly hasLocales?: boolean;
  readonly hasPublications?: boolean;
  /** Whether a database is a prefix of keys, unless it has the whole server. */
  readonly hasPrefixes?: boolean;
  /** Whether a login leads to its database, and so to only one. */
  readonly hasOneDatabasePerRole?: boolean;
  /** The script that runs `run_files` of toolkit/logins/run-files.sh, for an engine with SQL. */
  readonly sqlRunner?: SqlRunner;
  /** How the servers know the sessions of a migration, to limit their waits for locks: by a declared line, or by the name. */
  readonly knowsMigratorsBy?: 'declaration' | 'name';
  /** Further files in /accounts. They are there only while databases are declared, and change in running pods. */
  readonly files?: { readonly [name: string]: string };
  /** Runs `check_logins` of toolkit/logins/check-logins.sh. It gets no password of the administrator. */
  readonly check: Pick<DatabaseTask, 'command' | 'environment' | 'image' | 'mounts'>;
}

/** The locale of a database, and the library that has it. */
export interface Locale {
  readonly provider: 'libc' | 'icu';
  readonly name: string;
}

/** The extensions, locales and publications of all databases, and the attributes of all roles. */
export interface Declared {
  readonly extensions: readonly string[];
  readonly locales: readonly Locale[];
  readonly publications: readonly string[];
  readonly attributes: readonly RoleAttribute[];
}

/** The parts of a warning about an option that needs another one. */
export type UnmetNeed = readonly [wrong: string, why: string, instead: string];

/** A database for an application, and the role that the application logs in with. */
export interface ApplicationDatabase {
  /** The name of the database. */
  readonly name: string;

  /**
   * The name of an existing Secret in the namespace of the chart. Its key `password` has the password of the role,
   * which a server reads when it starts.
   */
  readonly credentialsSecretName: string;

  /**
   * The role that the application logs in with.
   *
   * @default - the name of the database
   */
  readonly user?: string;
}

/** The names that an engine allows for databases and roles. */
export interface Naming {
  readonly engine: string;
  readonly databases: Names;
  readonly roles: Names;
}

export interface Names {
  /** Reserved names. */
  readonly reserved?: RegExp;
  /** In bytes. */
  readonly maxLength?: number;
  /** Forbidden characters. */
  readonly without?: string;
  /** The allowed pattern, and its description for the error message. */
  readonly only?: { readonly pattern: RegExp; readonly description: string };
}

/** How the client of an engine reads a file. The patterns are sticky. */
export interface SqlDialect {
  readonly lineComment: RegExp;
  /** An open quote reaches to the end of the file. */
  readonly quoted: RegExp;
  readonly nestsComments: boolean;
  readonly hasBackslashCommands: boolean;
  /** Whether a change of the schema can be rolled back. */
  readonly hasTransactionalDdl: boolean;
  /** Whether the body of a procedure stands outside of quotes, so that its statements look like statements of the file. */
  readonly hasUnquotedBodies: boolean;
}

export interface SqlRunner {
  readonly script: string;
  readonly dialect: SqlDialect;
}
