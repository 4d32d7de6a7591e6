/** The interface that each chart in engines/ implements. database.ts and migration.ts have the shared parts. */
import type { Step } from '../../advice/step';
import type { JsonObject } from '../../manifest/json';
import type { Code, Props } from '../program/code';
import type { SecretKey, ChartWorkload } from '../release/chart-workload';

/** A chart of Bitnami whose data an official image can take over. */
export interface Adopter {
  /** The names of the image below `bitnami/`, such as `postgresql`. */
  readonly images: readonly string[];
  /** Whether the chart may run its server as a Deployment. The result is then an AsWorkload that is not rolling. */
  readonly hasDeployments?: boolean;
  /**
   * @param servers the sets of one release that run this image, in the order of their names
   * @throws CannotAdopt if no safe migration is known
   */
  takeOver(servers: readonly ChartWorkload[]): AsDatabase | AsWorkload | AsEmptyDatabase;
}

/** Ends the command without a file. The message names the obstacle, and what to do instead. */
export class CannotAdopt extends Error {}

/** Each set becomes a StatefulWorkload with other pods. Fields that stay as they are need no mark in the ledger. */
export interface AsWorkload extends Pick<AsDatabase, 'dataPath' | 'steps' | 'notTried'> {
  /** The whole new StatefulSets, in the order in which they replace the old ones. */
  readonly sets: readonly { readonly server: ChartWorkload; readonly set: JsonObject }[];
  /** New objects that the pods need, such as ConfigMaps. */
  readonly added?: readonly JsonObject[];
  /** Whether the sets are updated while they run. Otherwise they are deleted and created, with `move` in between. */
  readonly isRolling: boolean;
}

/** The fallback without a tested migration: an empty database with the old settings. The user copies the data. */
export interface AsEmptyDatabase extends Pick<AsDatabase, 'primary' | 'dataPath' | 'engine' | 'replicas' | 'props'> {
  /** The means of the engine to copy the data, in whole sentences. */
  readonly manualCopyAdvice: string;
}

/** The sets become one StatefulDatabase. */
export interface AsDatabase {
  /** The set whose name, selector, governing Service, claims, placement and resources the database gets. */
  readonly primary: ChartWorkload;
  /** A path in the container of `primary` that lies on the claim with the data. */
  readonly dataPath: string;
  /** Such as `call('Engine.postgresql', { version })`. */
  readonly engine: Code;
  readonly replicas: number;
  /** For each key that the engine expects in its `credentials`, its place. All have to be in one Secret. */
  readonly credentials?: { readonly [key: string]: SecretKey };
  /** The keys of `credentials` that may not exist yet. The migration fills them with random passwords. */
  readonly generated?: readonly string[];
  /** The same for `tlsSecretName`: `tls.crt`, `tls.key` and `ca.crt`. */
  readonly certificate?: { readonly [key: string]: SecretKey };
  /** More properties of the StatefulDatabase, such as `metrics`. They override the properties that database.ts sets. */
  readonly props?: Props;
  /**
   * By the name of an old set: the Service of the engine, such as `read-write`, whose pods take its place in the
   * Services of the release. @default - all servers
   */
  readonly roles?: { readonly [set: string]: string };
  /** By the name of a container port of the old pods: the port of the new pods. Other ports of Services stay open. */
  readonly ports: { readonly [name: string]: number };
  readonly steps: EngineSteps;
  /** Set if the migration has not been run for a release of this kind: says for which, such as `MySQL 5.7`. */
  readonly notTried?: string;
}

/** The steps that the migration or the rollback adds to stopping one set and starting the other. */
export interface Hooks {
  /** While the servers still run, and change nothing that clients notice. */
  readonly checks?: readonly Step[];
  /**
   * Commands that refuse writes and flush the data, before the sets are deleted. They must pass if the pods are gone.
   */
  readonly beforeStop?: readonly string[];
  /** Commands that hurry the servers while their pods terminate. They must pass if the pods are gone. */
  readonly whileStopping?: readonly string[];
  /** Absent if the servers can start on the volumes as they are. */
  readonly move?: Move;
  /** After the first pods are started, such as a restore. */
  readonly afterStart?: readonly Step[];
  /** Shows that the data are whole, once all pods are ready. */
  readonly proof?: Step;
}

export interface EngineSteps {
  readonly forth: Hooks;
  readonly back: Hooks;
  /** Files that the commands use, by name, such as a script for `kubectl exec -i POD -- sh < check.sh`. */
  readonly files?: { readonly [name: string]: string };
  /** The command that shows that the new image runs, if it has no shell. */
  readonly trial?: readonly string[];
  /** The objects that the new servers create, such as `configmap/db-leader`. A rollback deletes them. */
  readonly created?: readonly string[];
  /** The data that a rollback loses. @default - nothing: the old servers start on the data of the new ones */
  readonly backLoses?: string;
}

/**
 * A script that runs as root in a pod of its own, once for each claim of `primary`, while no server runs. The claim is
 * mounted at `/volume`, with the subPath of the server; DATA has the place of `dataPath` there, and ORDINAL the
 * ordinal. It runs with `sh -eu` in the image of the new servers, and must pass when it runs again.
 */
export interface Move {
  readonly words: string;
  readonly script: string;
  /** The user and group that get the files, such as `999:999`. */
  readonly owner: string;
  /** A script that runs in the same way after the checks, beside the first server. It must not touch the data. */
  readonly trial?: { readonly words: string; readonly script: string };
}
