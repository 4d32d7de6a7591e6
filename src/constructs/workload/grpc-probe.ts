import { Duration } from 'cdk8s';
import { portNumber } from '../../admission/names';
import * as kplus from '../kplus';
import { overrideRendering } from '../render/overrides';

/**
 * Options of a gRPC health check.
 */
export interface GrpcProbeOptions extends kplus.ProbeOptions {
  /**
   * The service to check, in the request of the health checking protocol.
   *
   * @default - the server as a whole
   */
  readonly service?: string;
}

/**
 * A probe that uses the gRPC health checking protocol, which cdk8s-plus-28 lacks. Kubernetes supports it since 1.27,
 * without a client binary in the image.
 *
 * @see
 * https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-a-grpc-liveness-probe
 */
export class GrpcProbe {
  /**
   * Creates a probe for `readiness`, `liveness` or `startup` of a container.
   *
   * @param port the port of the server, from 1 to 65535
   * @param options the same as for other probes
   * @throws if the port is not such a number
   */
  public static onPort(port: number, options: GrpcProbeOptions = {}): kplus.Probe {
    if (!Number.isInteger(port) || portNumber(port).length > 0) {
      throw new Error(`the port of a gRPC probe is ${port}: the API server accepts whole numbers from 1 to 65535.`);
    }
    const probe = kplus.Probe.fromCommand([]);
    overrideRendering(probe, () => render(port, options));
    return probe;
  }

  private constructor() {}
}

function render(port: number, { service, ...options }: GrpcProbeOptions): kplus.k8s.Probe {
  const seconds = (duration?: Duration) => duration?.toSeconds();
  return {
    grpc: { port, service },
    failureThreshold: options.failureThreshold,
    successThreshold: options.successThreshold,
    initialDelaySeconds: seconds(options.initialDelaySeconds),
    periodSeconds: seconds(options.periodSeconds),
    timeoutSeconds: seconds(options.timeoutSeconds),
  };
}
