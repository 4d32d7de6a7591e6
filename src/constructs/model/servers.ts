import { ApiObject, ApiObjectMetadata } from 'cdk8s';
import { Construct } from 'constructs';
import { Locale } from './contract/account-support';
import { SecretKey } from './contract/client';
import { DatabaseEngine } from './contract/database-engine';
import { EngineProfile } from './contract/engine-profile';
import { Issuance } from './contract/issuance';
import { DatabaseRequest } from './contract/request-and-tasks';
import { OFFERED_CA, POOLED_CA } from './names';
import { TrustBundle } from './options/add-on-options';
import { Pods } from './pods';
import { StatefulDatabaseProps } from './stateful-database-props';
import { metadataFor } from '../render/plain-object';
import { StatefulWorkload } from '../workload/stateful-workload';

/** A database of `addDatabase`, or of the engine's option. */
export interface OwnedDatabase {
  readonly name: string;
  readonly owner: { readonly name: string };
  readonly extensions: ReadonlyMap<string, unknown>;
  readonly locale?: Locale;
}

/** The context that all features of a StatefulDatabase share. */
export interface Servers {
  /** The StatefulDatabase. */
  readonly scope: Construct;
  readonly props: StatefulDatabaseProps;
  readonly backups?: { readonly method: 'dumps' | 'continuous' };
  readonly accounts: {
    readonly isDeployed: boolean;
    readonly isClient: boolean;
    readonly hasPooler: boolean;
    /** Undefined unless the database issues its certificate. */
    readonly issuance?: Issuance;
    readonly databases: readonly OwnedDatabase[];
    readonly currentJobs: ApiObject[];
    servePooler(): void;
    shareLogin(secretName: string, workload: ApiObject, authority: () => SecretKey | undefined): string;
    jobKeys(jobs: readonly ApiObject[]): { [key: string]: string };
  };
  readonly pods: Pods;
  readonly workload: StatefulWorkload;
  readonly engine: DatabaseEngine;
  readonly profile: EngineProfile;
  readonly request: DatabaseRequest;
  /** The names that the certificate of the servers needs. Clients add the names that they use. */
  readonly certificateNames: string[];
  /** The CAs for clients, if `addCertificate` names any. */
  trustBundle?: TrustBundle;
  /** Creates a Service that exists only if a client names it. */
  useService?(name: string | undefined): void;
}

/** The metadata of an object that has the name of the database. */
export function metadataOf({ workload, props }: Servers, labels?: { [key: string]: string }): ApiObjectMetadata {
  return metadataFor(workload, workload.name, { ...props.labels, ...labels });
}

/** A file of the servers' certificate, such as `ca.crt`. Undefined if they have none. */
export function certificateFile({ props }: Servers, file: string): SecretKey | undefined {
  const { tlsSecretName: secretName, tlsSecretKeys } = props;
  return secretName === undefined ? undefined : { secretName, key: tlsSecretKeys?.[file] ?? file };
}

/** The CA for clients. That of an issued certificate is only there once the servers, or the pooler, have the certificate. */
export function authorityForClients(servers: Servers, isPooled = false): SecretKey | undefined {
  const offered = isPooled ? POOLED_CA : OFFERED_CA;
  return certificateFile(servers, servers.request.generatedCertificate ? offered : 'ca.crt');
}

/** Whether the database is meant to take no writes. */
export const isFollowing = ({ follows, takeover }: Pick<DatabaseRequest, 'follows' | 'takeover'>): boolean =>
  follows !== undefined && takeover === undefined;
