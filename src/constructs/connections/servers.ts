import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { SecretKey } from '../accounts/login';
import { StatefulDatabaseProps } from '../database/stateful-database-props';
import { DatabaseEngine } from '../engines/database-engine';
import { DatabaseRequest } from '../engines/database-request';
import type { DatabasePods } from '../pods/database-pods';
import { StatefulWorkload } from '../workload/stateful-workload';

/** The facts about a StatefulDatabase that its clients need. */
export interface Servers {
  /** The StatefulDatabase. */
  readonly scope: Construct;
  readonly props: StatefulDatabaseProps;
  readonly accounts: {
    readonly isDeployed: boolean;
    readonly currentJobs: ApiObject[];
    servePooler(): void;
  };
  readonly pods: DatabasePods;
  readonly workload: StatefulWorkload;
  readonly engine: DatabaseEngine;
  readonly request: DatabaseRequest;
  /** The names that the certificate of the servers needs. Clients add the names that they use. */
  readonly certificateNames: string[];
}

/** A file of the servers' certificate, such as `ca.crt`. Undefined if they have none. */
export function certificateFile({ props }: Servers, file: string): SecretKey | undefined {
  const { tlsSecretName: secretName, tlsSecretKeys } = props;
  return secretName === undefined ? undefined : { secretName, key: tlsSecretKeys?.[file] ?? file };
}
