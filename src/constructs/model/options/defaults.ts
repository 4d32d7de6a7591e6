import { IConstruct } from 'constructs';
import { refuse, warn } from '../../validation/refuse';

/**
 * A version of the defaults of a StatefulDatabase. A program keeps its version when the library is updated, and gets
 * better defaults only when it names a later one. `plan` says what that changes.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/stateful-database.md
 */
export enum Defaults {
  /** The defaults of all releases up to 1.2. */
  V1_2 = '1.2',

  /**
   * Servers request CPU and memory. The other pods of the database follow the servers' nodes, pull secrets, user and
   * kinds of limits. All pods ask Istio and Linkerd for native sidecars. A Job records that the database exists, so
   * that it does not start empty after the loss of its volumes. Migrations wait for their turn. Valkey has a plain
   * address, and `addDatabase` gives all of its keys. Owners can do what applications expect, and no role of
   * PostgreSQL enters a database without a grant.
   */
  V1_3 = '1.3',

  /**
   * Passwords are generated, and a NetworkPolicy admits only connected workloads and `clients`. PostgreSQL has failover
   * from its first server on, unless it is `standalone`. Servers fit their memory and their volume while they are busy:
   * caches and heaps leave room for copies and backups, and logs are limited by the storage.
   */
  V1_4 = '1.4',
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
    'the database keeps those of release 1.2, which let every pod connect and let it start empty after a loss',
    'Write defaults: Defaults.V1_4, and run plan if the database exists. Defaults.V1_2 changes nothing',
  );
}
