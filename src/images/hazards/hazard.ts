import type { Assignment } from '../parameters/dialect';

/** The facts about a database that decide whether a parameter harms it. */
export interface Setup {
  /** Whether the scripts of a `StatefulDatabase` run the servers. The other facts are known only then. */
  readonly isOwn: boolean;
  readonly image?: string;
  readonly hasReplicas?: boolean;
  /** Whether it has Patroni, group replication, Galera or Sentinel, also with one server. */
  readonly hasFailover?: boolean;
  /** Whether PostgreSQL has continuous backups or an `archive`. */
  readonly archivesWal?: boolean;
}

/** Gets a value in lower case, and all parameters of the server. */
export type ValueTest = (value: string, given: ReadonlyMap<string, string>) => boolean;

/**
 * What a harmful value does to the guarantees about outages.
 *
 * - `corrupts`: a power cut can damage old data too.
 * - `unwritten`: a write is acknowledged while it is only in the server's memory.
 * - `unsynced`: it is acknowledged before it is on the disk.
 * - `unreplicated`: it is acknowledged before a second server has it.
 * - `needsAll`: some writes are refused while any one server is down.
 * - `noFailover`: no other server takes over.
 * - `noBackups`: the backups stop, or cannot be restored.
 * - `unknown`: the scripts of a `StatefulDatabase` may no longer do their work.
 */
export const RISKS = [
  'corrupts',
  'unwritten',
  'unsynced',
  'unreplicated',
  'needsAll',
  'noFailover',
  'noBackups',
  'unknown',
] as const;
export type Risk = (typeof RISKS)[number];

/** Values that a server accepts, and that harm its failover, its backups or its data. */
export interface Hazard {
  /** The alternatives of a regular expression, between spaces. */
  readonly names: string;
  /** By default, every value does harm. */
  readonly when?: ValueTest;
  /** The facts that all have to hold. */
  readonly needs?: readonly Exclude<keyof Setup, 'image'>[];
  /** The images in which it does harm. By default, all. */
  readonly images?: RegExp;
  /** A clause. */
  readonly harm: string;
  /** Absent if it changes no guarantee about outages. */
  readonly risks?: readonly Risk[];
  /** A clause. By default, the advice is to leave the parameter out. */
  readonly advice?: string;
}

export interface HazardTable {
  /** Turns any spelling that the server accepts into the names of `hazards`. */
  readonly normalize: (assignment: Assignment) => Assignment[];
  /** The first match of a parameter wins. */
  readonly hazards: readonly Hazard[];
}

export const matches =
  (pattern: RegExp): ValueTest =>
  (value) =>
    pattern.test(value);

export const unless =
  (pattern: RegExp): ValueTest =>
  (value) =>
    !pattern.test(value);

/** For a limit that 0 switches off. */
export const isLimitBelow =
  (least: number, parse: (value: string) => number = Number): ValueTest =>
  (value) =>
    parse(value) > 0 && parse(value) < least;

export const needing = (needs: Hazard['needs'], hazards: readonly Hazard[]): Hazard[] =>
  hazards.map((hazard) => ({ ...hazard, needs }));
