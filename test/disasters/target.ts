import { DatabaseEngine, Engine, StatefulDatabaseProps } from '../../src';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';

/** The name of the set, in every suite. */
export const SET = 'shop';

/** What differs between two syntheses of an engine. */
export interface Release {
  /** Of the present library, or of a release. */
  readonly Engine: typeof Engine;
  readonly version: string;
  /** Whether the cluster has run before: some engines want to be told. */
  readonly isFormed: boolean;
  /** Whether the next merge goes back to release 1.0.0 of the library. */
  readonly isBeforeRevert?: boolean;
}

/** A database, as the steps of the documentation use it. */
export interface Running {
  readonly cluster: Cluster;
  readonly props: { readonly isEncrypted: boolean };
  readonly ask: (pod: string, command: string) => Promise<string>;
  readonly settled: () => Promise<void>;
}

/** An engine under test: how it is synthesized, how clients reach it, what it promises, and what its page asks for. */
export interface Target {
  /** The name of its driver in the client. */
  readonly name: string;
  /** The engine with the version that runs: 'etcd 3.7.1'. */
  readonly server: string;
  /** The versions that an upgrade goes through. The last is the present one. */
  readonly versions: readonly string[];
  readonly engine: (release: Release) => DatabaseEngine;
  readonly props?: Partial<StatefulDatabaseProps>;
  readonly imageOf: (name: string) => Image;

  /** The Service for writes, without the name of the set. */
  readonly service: string;
  readonly port: number;
  /** The port with certificates, if it is another one. */
  readonly tlsPort?: number;
  readonly user?: string;
  /** Whether that is the user of the database `orders`, and not an administrator. */
  readonly isApplication?: true;
  /** The keys of the Secret. Clients log in with `password`. */
  readonly secretKeys: readonly string[];
  /** Whether it has passwords only together with certificates. */
  readonly logsInOnlyWithTls?: true;
  /** Whether the library refuses it without certificates, unless its security is turned off. */
  readonly needsTls?: true;

  /**
   * What Porcupine has to find linearizable during faults. Without a fault, that is always `all`. Undefined if the engine
   * has no registers.
   */
  readonly linearizable?: 'all' | 'swaps';
  /** Whether a server other than the leader answers reads with old data. Only reads through the Service are judged then. */
  readonly hasStandbys?: true;
  /** Whether its elements are messages. All servers then forward to one, which is enough to read. */
  readonly isQueue?: true;
  /** Whether everybody who reaches the port for clients may use it, also with certificates. */
  readonly asksNoClient?: true;
  /** Whether servers keep strangers out without certificates, too. */
  readonly guardsWithoutTls?: true;

  /** Steps of the documentation, which a person has to take. */
  readonly afterUpgrade?: (database: Running) => Promise<unknown>;
  readonly afterFullVolumes?: (database: Running) => Promise<unknown>;
  readonly afterLostVolume?: (database: Running, pod: string) => Promise<unknown>;
  /** Returns whether the servers had the symptom that the steps are for. */
  readonly afterLostMajority?: (database: Running) => Promise<boolean>;

  /** Whether the update from release 1.0.0 of the library is also reverted. */
  readonly revertsToRelease1?: true;
  /** Why a disaster is left out, by its name. */
  readonly without?: { readonly [disaster: string]: string };
}
