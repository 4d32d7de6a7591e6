import { Duration } from 'cdk8s';
import { UNPRIVILEGED } from '../pod-parts/container-parts';
import * as kplus from '../kplus';

/**
 * cdk8s-plus fills in missing fields for stateless services: a limit of 2 GiB and one CPU, a read-only root file
 * system, and a startup probe that kills a server after 30 seconds, even during its recovery. Here missing fields keep
 * the defaults of Kubernetes. The security context always comes back complete from a container; pod-spec.ts reduces it
 * to the fields that were written.
 */
export function withoutStatelessDefaults(props: kplus.ContainerProps, ensureNonRoot: boolean): kplus.ContainerProps {
  return {
    ...props,
    resources: props.resources ?? {},
    imagePullPolicy: props.imagePullPolicy ?? pullPolicy(props.image),
    securityContext: { ensureNonRoot, readOnlyRootFilesystem: false, ...props.securityContext },
  };
}

/**
 * The fields that the restricted Pod Security Standard requires of a container. They are left out for a container that
 * may run as root, because images that start as root need the capabilities to change owners and users.
 */
export function restrictedContext(
  written: kplus.ContainerSecurityContextProps = {},
  ensureNonRoot: boolean,
  podHasProfile: boolean,
): kplus.ContainerSecurityContextProps {
  if (!ensureNonRoot || written.ensureNonRoot === false || written.privileged || written.capabilities?.add?.length) {
    return written;
  }
  const { seccompProfile, ...rest } = UNPRIVILEGED;
  return { ...rest, ...(podHasProfile ? {} : { seccompProfile }), ...written };
}

/**
 * A startup probe that allows an hour for the first start or a recovery; the probe of cdk8s-plus allows 30 seconds.
 * Without a port there is no probe.
 */
export function patientStartup(props: kplus.ContainerProps): kplus.Probe | undefined {
  const port = props.portNumber ?? props.port;
  if (props.startup || port === undefined) return props.startup;
  return kplus.Probe.fromTcpSocket({ port, periodSeconds: Duration.seconds(10), failureThreshold: 360 });
}

/** Whether this is a sidecar: an init container that runs as long as the pod. */
export function isSidecar(props: kplus.ContainerProps): boolean {
  return props.restartPolicy === kplus.ContainerRestartPolicy.ALWAYS;
}

/**
 * The default of the API server, also for images that contain a placeholder to be filled in later:
 * https://kubernetes.io/docs/concepts/containers/images/#imagepullpolicy-defaulting
 */
function pullPolicy(image: string): kplus.ImagePullPolicy {
  // The value of a Lazy is known only at synthesis.
  if (typeof image !== 'string' || image.includes('@')) return kplus.ImagePullPolicy.IF_NOT_PRESENT;
  const tag = image.slice(image.lastIndexOf('/') + 1).split(':')[1] ?? 'latest';
  return tag === 'latest' ? kplus.ImagePullPolicy.ALWAYS : kplus.ImagePullPolicy.IF_NOT_PRESENT;
}
