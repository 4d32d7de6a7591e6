import { HELPERS } from '../../../images/helpers';
import { madeBy } from '../../validation/factory-call';

/** Options of `Zones.fromNode`. */
export interface NodeZonesOptions {
  /**
   * The image of the init container. It needs `sh`, `sed` and `curl`.
   *
   * @default 'docker.io/curlimages/curl:8.23.0'
   */
  readonly image?: string;
}

/** The way in which a server learns its zone: the label `topology.kubernetes.io/zone` of its node. */
export class Zones {
  /**
   * From the label of the pod, to which Kubernetes 1.35 and later copies the label of the node. Needs no RBAC
   * permissions.
   *
   * @see https://www.kubernetes.dev/resources/keps/4742/
   */
  public static fromPodLabel(): Zones {
    return madeBy('fromPodLabel', {}, new Zones(undefined, false));
  }

  /**
   * From the node, with every version of Kubernetes. An init container asks the API server, so the chart needs a
   * namespace, and gets a ClusterRole to read nodes. Only the init container has the token, except in PostgreSQL, where
   * Patroni needs it too.
   */
  public static fromNode(options: NodeZonesOptions = {}): Zones {
    return madeBy('fromNode', options, new Zones(options.image ?? HELPERS.curl.image, options.image === undefined));
  }

  /** The image of the init container that reads the node. Undefined with `fromPodLabel`. */
  public readonly image?: string;

  /** @internal */
  public readonly _hasDefaultImage: boolean;

  private constructor(image: string | undefined, hasDefaultImage: boolean) {
    this.image = image;
    this._hasDefaultImage = hasDefaultImage;
  }
}
