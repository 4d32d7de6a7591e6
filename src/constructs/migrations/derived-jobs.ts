/**
 * The Jobs that are derived from a workload. Each needs the workload's connections to other databases, and a program
 * may add both in any order.
 */
import { ApiObject } from 'cdk8s';
import type { Migration } from './migration';

type Listener = (migration: Migration) => void;

interface Entry {
  readonly migrations: Migration[];
  readonly listeners: Listener[];
}

const ENTRIES = new WeakMap<ApiObject, Entry>();

export function registerDerived(workload: ApiObject, migration: Migration): void {
  const { migrations, listeners } = entryOf(workload);
  migrations.push(migration);
  for (const listener of listeners) listener(migration);
}

/** Calls the listener for each migration that is derived from the workload, now or later. */
export function forEachDerived(workload: ApiObject, listener: Listener): void {
  const { migrations, listeners } = entryOf(workload);
  listeners.push(listener);
  for (const migration of migrations) listener(migration);
}

function entryOf(workload: ApiObject): Entry {
  const entry = ENTRIES.get(workload) ?? { migrations: [], listeners: [] };
  ENTRIES.set(workload, entry);
  return entry;
}
