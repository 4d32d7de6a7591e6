import { Driver } from '../options/connect-options';

/** A role, and the database that it uses. */
export interface Login {
  readonly database: string;
  readonly user: string;
  /** The Secret with the `LOGIN_KEYS`, in the namespace of the servers. */
  readonly secretName: string;
  /** Whether that Secret has a client certificate with its CA instead. Such a login has no database and no user. */
  readonly isCertificate?: boolean;
}

/** A login, and the way from the pods of one workload to the servers. */
export interface Client {
  readonly database: string;
  readonly user: string;
  readonly password: SecretKey;
  /** The host name of a Service of the engine, such as `read-write`, for these pods. */
  readonly host: (service: string) => string;
  /** The path of the certificate of the servers' authority, if the pods mount it. */
  readonly authority?: string;
  /** Whether the pods can get `caVariables`. The users of a connection Secret cannot. */
  readonly takesVariables?: boolean;
  readonly driver?: Driver;
  /** The Service that the user has chosen. */
  readonly service?: string;
}

/** The parts of a connection URL. User and password come from the login. */
export interface UrlParts {
  readonly scheme: string;
  readonly path?: readonly string[];
  readonly parameters?: { readonly [name: string]: string | undefined };
  /** Whether the driver decodes neither the login nor the parameters. */
  readonly isVerbatim?: boolean;
  /** For a driver that cannot verify the servers with this URL: the parameters that it needs, as TypeScript. */
  readonly toVerify?: string;
}

/** The settings of a client, as the drivers of an engine expect them. */
export interface ClientSettings {
  readonly host: string;
  readonly port: number;
  /** The `sslmode` of libpq, for an engine whose drivers have one. */
  readonly sslMode?: string;
  /** The user for whom the servers take a client that sends only a password. */
  readonly defaultUser?: string;
  /**
   * The names to which the servers send a client, if these resolve only in their namespace. A certificate has to name
   * each, because Node and OpenSSL match no wildcard with a single dot, such as `*.events-headless`.
   */
  readonly advertisedHosts?: readonly string[];
  /** Environment variables. Those without a value are left out. A new order would restart users' applications. */
  readonly variables: { readonly [name: string]: string | SecretKey | undefined };
  /** Variables that drivers also read beside those with the application's own names. A container's own value wins. */
  readonly driverDefaults?: { readonly [name: string]: string | undefined };
  /** Variables for drivers that ignore the login in a URL. A container's own value wins. */
  readonly besideUrl?: ClientSettings['variables'];
  /** The variables from which drivers read the path of the CA, beside a URL, the application's own names or `variables`. */
  readonly caVariables?: (form: 'url' | 'names' | 'variables') => readonly string[];
  /** Whether this Service lacks the TLS that others of the database offer. */
  readonly hasNoTls?: boolean;
  /** The forms with which the driver verifies the servers, without any code of the application. */
  readonly verifiedBy?: readonly ('url' | 'variables')[];
  /** Undefined if the drivers of the engine take no URL with a password. */
  readonly url?: UrlParts;
}

/** A value in a Secret. */
export interface SecretKey {
  readonly secretName: string;
  readonly key: string;
}
