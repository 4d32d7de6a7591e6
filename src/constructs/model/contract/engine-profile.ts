import type { Alert } from '../../alerts/alerts';
import { Driver } from '../options/connect-options';

/** The facts that the features need of an engine. All fields are required, so that a new engine has to answer each. */
export interface EngineProfile {
  /** Whether it refuses a database without `credentials`. */
  readonly requiresCredentials: boolean;
  /** The Service at which clients only learn the names of the members, to which they then connect. */
  readonly discoveryService: string | undefined;
  readonly server: {
    /** The default request, in MiB. */
    readonly memory: number;
    /** Whether state outside of the volumes keeps it from starting empty, as Patroni's ConfigMaps do. */
    readonly awaitsLostData: boolean;
    /** Whether it restarts itself for a renewed certificate, and may put that off. */
    readonly restartsForCertificate: boolean;
  };
  /** `drivers` are those that have run against it: test/application/drivers.suite.ts, and test/applications. */
  readonly clients: { readonly drivers: readonly Driver[]; readonly hasPooler: boolean; readonly hasNoRoles?: true };
  readonly backups: {
    /** For a bucket. The servers themselves write `snapshots` to a shared PVC, and `continuous` backups to the bucket. */
    readonly method: 'none' | 'dumps' | 'snapshots' | 'continuous';
    /** Whether a migration would wait for a dump. */
    readonly locksTables: boolean;
  };
  readonly restore: {
    /** Whether its script follows toolkit/dumps/restore-steps.sh, and so can look at the database without a file. */
    readonly checksFirst: boolean;
    /** Whether it loads all data into its own pod. */
    readonly isInMemory: boolean;
    /** The script that imports a dump or a server, the default port of such a server, and whether it can exclude schemas. */
    readonly importer: { readonly text: () => string; readonly port: number; readonly hasSchemas: boolean } | undefined;
  };
  readonly exporter: {
    readonly signals: (series: Series, replicas: number) => Signals;
  };
}

/** Selects a series of all servers of the database. */
export type Series = (name: string, matchers?: string) => string;

/** What the alerts and the dashboard read in the metrics, as PromQL. An engine lacks those that it has no series for. */
export interface Signals {
  /** Has a sample while the database can take writes. */
  readonly primary?: string;
  /** Has a sample while a replica lags, or does not replicate. */
  readonly lag?: string;
  /** The share of its connections that each server uses. */
  readonly connections?: string;
  /** Has a sample while continuous backups could not be restored. */
  readonly unrestorable?: string;
  /** Has a sample while a logical slot is lost, or has used half of the WAL that it may keep. */
  readonly endangeredSlot?: string;
  /** Have a sample while a follower does not follow, and while it is behind. */
  readonly follower?: { readonly stopped: string; readonly behind: string };
  /** An alert for a failure that leaves all pods ready. */
  readonly failure?: Omit<Alert, 'for'>;
  /** The counters that add up to the writes of a server, and what they count. */
  readonly writes?: { readonly of: string; readonly counters: readonly string[] };
  /** How far the replicas are behind. */
  readonly delay?: Graph;
}

export interface Graph {
  readonly title: string;
  /** Grafana's name of the unit. */
  readonly unit: 'none' | 'short' | 'bytes' | 's' | 'ms' | 'percentunit';
  /** Its series have at most one label. */
  readonly expr: string;
}

export const MAX_LAG_SECONDS = 60;
export const BY_POD = 'by (namespace, pod)';

/** @param label the one that names the replica */
export const delayGraph = (what: string, unit: Graph['unit'], values: string, label: string = 'pod'): Graph => ({
  title: `Lag: ${what}`,
  unit,
  expr: `max by (${label}) (${values})`,
});
