import { Adopted } from './afterwards';
import type { OwnerAt } from './owners';
import type { Secrets } from '../../nodes/cluster';
import { Image } from '../../nodes/image';

/** A release called `shop`, and an application that uses it. */
export interface Release {
  /** Its name in ../releases, unless it has `objects`. */
  readonly name: string;
  readonly objects?: readonly any[];
  /** The objects of a parent chart. Default: the release has only the database. */
  readonly application?: readonly any[];
  /** Default: Helm. */
  readonly owner?: OwnerAt;
  /** The command that prints the input of `adopt`. Default: the one that the guide names for the owner. */
  readonly input?: string;
  /** Whether the takeover keeps the images, and so must restart no pod. */
  readonly keepsPods?: boolean;
  /** Commands that have to succeed once the old owner has let go and all pods have restarted. */
  readonly atTheEnd?: string;
  /** The stand-ins for Bitnami's images, and for those that `adopt` writes. */
  readonly imageOf: (name: string) => Image;
  /** Secrets that exist before the release, such as certificates for names that end with `domain`. */
  readonly secrets?: (domain: string) => Secrets;
  readonly client: Client;
  /** Whether the rollback returns to the data as they were when the old servers stopped. */
  readonly backLoses?: boolean;
  /** Whether the rollback is also typed after each step between the stop of the old servers and the start of the new. The move of the data has to fail while the old servers run. */
  readonly givesUp?: boolean;
  /** States of the server at which the checks have to stop, each with scripts of the client that cause and remove it. */
  readonly obstacles?: readonly { readonly cause: string; readonly message: string; readonly remedy: string }[];
  /** Whether to try the rollback from new servers that do not start, too. */
  readonly failsOnce?: boolean;
  /** Tries what `adopt` advises for the time after its last step. Servers may crash meanwhile. */
  readonly afterwards?: (database: Adopted) => Promise<void>;
}

/** Bash scripts that run in a pod of their own. They know only the Services and the passwords of the release. */
export interface Client {
  readonly image: string;
  /** A Secret that is mounted at /certificates. */
  readonly certificates?: string;
  /** Creates tables, and users that the chart does not know. It is repeated until it succeeds. */
  readonly prepare: string;
  /** Writes one number after another, repeats each until it is acknowledged, and then prints it. See `repeatWrites`. */
  readonly writer: string;
  /** Each prints the written numbers that one server or Service returns, one on a line. */
  readonly readers: readonly string[];
  /**
   * Prints everything else that has to stay the same, such as users, rights and settings. It fails if a login fails, or
   * if a wrong password is accepted.
   */
  readonly facts: string;
}

/** A client whose facts also have a line of the metrics at a Service, such as `mysql_up 1`. */
export const withMetric = (client: Client, service: string, port: number, line: string): Client => ({
  ...client,
  facts: `${client.facts}
    exec 3<> /dev/tcp/${service}/${port}; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; grep -c '^${line}$' <&3`,
});
