import { ApiObject } from 'cdk8s';
import { ScriptsConfigMap } from '../workload/scripts-config-map';

/** Synthesis does not know the addresses of a destination, so the rules name only its ports. */
export interface Outside {
  readonly ports: readonly number[];
  /** Whether the pod also asks its node for a cloud identity. */
  readonly hasIdentity?: boolean;
}

export type Destination = 'api-server' | Outside;

/** A pod that a database brings beside its servers: accounts, migration, pooler, backup, restore or maintenance. */
export interface SupportingPod {
  /** The role in its `taskLabels`. */
  readonly role: string;
  /** The destination that its egress policy allows, besides the servers and DNS. */
  readonly destination?: Destination;
  /** Whether it runs the image of an application, with the nodes and the ids of that application. */
  readonly followsApplication?: boolean;
  /** Whether it is a Job that only waits, and so needs no more than a helper. */
  readonly isIdle?: boolean;
  /** The ConfigMap for its scripts, if it is in another namespace than the servers. */
  readonly scripts?: ScriptsConfigMap;
}

/** The registry of a database's pods, which pods/database-pods.ts implements. */
export interface Pods {
  /** Undefined without `defaultDeny`. */
  readonly egress?: { allowClient(client: ApiObject, targets: () => { [key: string]: string }[]): void };
  add(object: ApiObject, pod: SupportingPod): void;
}
