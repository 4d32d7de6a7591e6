import * as kplus from '../../kplus';

/**
 * A Service through which clients connect to a database. Its endpoints are the servers that are ready.
 */
export interface ClientService {
  /** Suffix of the Service name: `read-write` gives `orders-read-write`. At most 10 characters. */
  readonly name: string;

  /** The port of the Service. */
  readonly port: number;

  /**
   * The port of the pods.
   *
   * @default - the same as `port`
   */
  readonly targetPort?: number;

  /**
   * A second port of the Service, for servers that take TLS at another port than connections without it.
   *
   * @default - none
   */
  readonly tlsPort?: number;

  /**
   * The port of the pods for `tlsPort`.
   *
   * @default - the same as `tlsPort`
   */
  readonly tlsTargetPort?: number;

  /**
   * The name of the port.
   *
   * @default - the name of the Service
   */
  readonly portName?: string;

  /**
   * Whether the Service selects only the pod with ordinal 0, for an engine where only that server accepts writes.
   *
   * @default false
   */
  readonly onlyOrdinal0?: boolean;

  /**
   * More labels that the Service selects, for an engine whose servers write their role on their pods.
   *
   * @default - none
   */
  readonly roleLabels?: { [key: string]: string };
}

/** The way of a connection from outside of the cluster to a server. */
export enum ExternalTrafficPolicy {
  /** Only the node of the server accepts it. The NetworkPolicy sees the address of the client. */
  LOCAL = 'Local',
  /** Any node accepts it, and forwards it. The NetworkPolicy sees an address of that node. */
  CLUSTER = 'Cluster',
}

/**
 * How clients reach the Services of a database.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/connect-from-outside.md
 */
export interface ClientServiceOptions {
  /**
   * The type of the Services. Clients of Kafka, MongoDB, Cassandra and Sentinel go on to the names of single servers,
   * which resolve only within the cluster.
   *
   * @default kplus.ServiceType.CLUSTER_IP
   */
  readonly type?: kplus.ServiceType;

  /**
   * Annotations of the Services, such as those that ask a cloud for an internal load balancer.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };

  /**
   * The addresses that may connect to a load balancer, such as `10.0.0.0/8`.
   *
   * @default - all
   */
  readonly loadBalancerSourceRanges?: string[];

  /**
   * For a load balancer or a node port. Write `LOCAL` so that the address blocks in `clients` match the clients.
   *
   * @default - left to the API server: `CLUSTER`
   */
  readonly externalTrafficPolicy?: ExternalTrafficPolicy;

  /**
   * Further host names under which clients reach the Services, such as `orders.example.com`. They are added to
   * `certificateNames`, and so to the Certificate of `addCertificate`. No DNS record is created.
   *
   * @default - none
   */
  readonly dnsNames?: string[];
}

/**
 * A Service of a database under a name of your choice.
 */
export interface NamedServiceOptions extends ClientServiceOptions {
  /** The ports. `targetPort` is the port of the servers, if it differs from `port`. */
  readonly ports: kplus.ServicePort[];

  /**
   * The Service of the engine that leads to the same servers, such as `read-write`.
   *
   * @default - all servers that are ready
   */
  readonly like?: string;

  /**
   * Labels of the Service, beside the labels of the database.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };
}
