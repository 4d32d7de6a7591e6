import { ClientConfig, Recording } from './client';
import { Database } from './database';
import type { VERSIONS } from './released-library';

/** What a disaster works with. Clients call the database from before it begins until after it has recovered. */
export interface Scene {
  readonly database: Database;
  readonly recording: Recording;
  /** Waits for a time between two numbers of seconds, which the seed chooses. */
  readonly wait: (least: number, most: number) => Promise<void>;
  /** Records that the database needed a step of its documentation. */
  readonly byHand: () => void;
}

export interface Disaster {
  /** Its row in test/engines/README.md. */
  readonly name: string;
  readonly cause: (scene: Scene) => Promise<void>;
  /** Whether it needs a new database, as it is now or with the first of `target.versions`. */
  readonly startsWith?: 'present' | 'earliest';
  /** The release of this library from which it needs a new database. */
  readonly release?: (typeof VERSIONS)[number];
  /** Whether its database has no certificates, unless the engine needs them. */
  readonly isUnencrypted?: true;
  readonly workers?: Partial<ClientConfig>;
}
