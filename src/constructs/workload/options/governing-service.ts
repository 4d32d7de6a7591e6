import { madeBy } from '../../validation/factory-call';

/**
 * Options of the governing Service.
 */
export interface GoverningServiceOptions {
  /**
   * The name of the Service. It is part of the DNS name of every pod and cannot be changed later.
   *
   * @default - the name of the StatefulSet followed by `-headless`
   */
  readonly name?: string;

  /**
   * Whether DNS has the addresses of pods that are not ready. Members of a cluster need this in order to find each
   * other and become ready. Clients should use another Service, which has only ready pods.
   *
   * @default true
   */
  readonly publishNotReadyAddresses?: boolean;
}

/**
 * The headless Service that gives the pods of a StatefulSet their DNS names.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id
 */
export class GoverningService {
  /** Creates a headless Service for the pods of the StatefulSet, with all ports that their containers declare. */
  public static create(options: GoverningServiceOptions = {}): GoverningService {
    return madeBy(
      'create',
      options,
      new GoverningService(true, options.name, options.publishNotReadyAddresses ?? true),
    );
  }

  /**
   * A Service that is created elsewhere. It must be headless and select the pods, or their names do not resolve.
   *
   * @param name the name of the Service, in the namespace of the StatefulSet
   */
  public static existing(name: string): GoverningService {
    return madeBy('existing', { name }, new GoverningService(false, name, true));
  }

  /**
   * No Service, and no DNS names for the pods. For a StatefulSet whose replicas are never reached by name, such as
   * consumers of a queue.
   */
  public static none(): GoverningService {
    return madeBy('none', {}, new GoverningService(false, '', true));
  }

  private constructor(
    /** Whether the construct creates the Service. */
    public readonly created: boolean,
    /** The name of the Service, unless it is the default. Empty for `none()`. */
    public readonly name: string | undefined,
    /** Whether DNS has the addresses of pods that are not ready. */
    public readonly publishNotReadyAddresses: boolean,
  ) {}
}
