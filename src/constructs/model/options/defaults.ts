import { IConstruct } from 'constructs';
import { NEWEST_DEFAULTS } from '../../../defaults/features';
import { refuse, warn } from '../../validation/refuse';

/**
 * A version of the defaults of a StatefulDatabase. A program keeps its version when the library is updated, and gets
 * better defaults only when it names a later one. `plan` says what that changes.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/earlier-defaults.md
 */
export enum Defaults {
  /** The defaults of all releases up to 1.2. */
  V1_2 = '1.2',

  /**
   * Servers request CPU and memory. The other pods of the database follow the servers' nodes, pull secrets, user and
   * kinds of limits. All pods ask Istio and Linkerd for native sidecars. A Job records that the database exists, so
   * that it does not start empty after the loss of its volumes. Backups time out after 23 hours, and migrations wait
   * for their turn. Connected clients of Valkey need no support for Sentinel, and `addDatabase` gives them all keys. In
   * MySQL and MariaDB, owners can create triggers and functions. In PostgreSQL, a role needs a grant to connect to a
   * database.
   */
  V1_3 = '1.3',

  /**
   * Passwords are generated, and a NetworkPolicy admits only connected workloads and `clients`. PostgreSQL has
   * failover, even with one server, unless it is `standalone`. RabbitMQ, NATS and Kafka support `addDatabase`. Caches
   * and heaps leave memory for replication and backups, and the size of logs follows `storage`.
   */
  V1_4 = '1.4',

  /**
   * Each image that the library chooses is named with its registry, and servers prefer different zones. A migration
   * that waits for a lock gives up after a few seconds, and tries again. With the order guard, a waiting drain goes
   * before the next step of an update. A MySQL group gives each new table a primary key if it has none.
   */
  V1_7 = '1.7',
}

/**
 * @throws if a program without types names a version that this release does not have
 * @internal
 */
export function requireDefaults(where: IConstruct, defaults: Defaults | undefined): void {
  if (defaults === undefined || Object.values(Defaults).includes(defaults)) return;
  const names = Object.keys(Defaults).map((name) => `Defaults.${name}`);
  refuse(where, `defaults is '${defaults}'`, 'this release has no such defaults', `Write ${names.join(' or ')}`);
}

const remindedApps = new WeakSet<IConstruct>();

/**
 * Prints one line for each app, at its first database without `defaults`.
 *
 * @internal
 */
export function remindOfDefaults(where: IConstruct, defaults: Defaults | undefined): void {
  const app = where.node.root;
  if (defaults !== undefined || remindedApps.has(app)) return;
  remindedApps.add(app);
  warn(
    where,
    'defaults is not set',
    'the database keeps the defaults of release 1.2, which let every pod connect and let it start empty after a loss',
    `Write ${NEWEST_DEFAULTS}, and run plan if the database exists. Defaults.V1_2 changes nothing`,
  );
}
