import { createHash } from 'crypto';
import { Duration } from 'cdk8s';
import { configuration } from './configuration';
import { addZone } from './zone';
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { pinScripts } from '../../scripts/script';
import { UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { mountCertificates } from '../tls/certificates';

/** The folder with `tls.crt`, `tls.key` and `ca.crt`. */
export const CERTIFICATES = '/certificates';

/** A server that runs in one container with one claim. */
export interface Server extends Pick<
  kplus.ContainerProps,
  'command' | 'args' | 'startup' | 'readiness' | 'liveness' | 'lifecycle'
> {
  readonly name: string;
  readonly ports: { [name: string]: number };
  readonly environment?: { [name: string]: kplus.EnvValue };
  readonly dataPath: string;
  /** Scripts and the files that belong to them, by name. They are in the folder `PINNED`. */
  readonly scripts?: { [name: string]: string };
  /** Configuration files, by name. Running servers see a change of them. */
  readonly files?: { [name: string]: string };
  /** The folder of these files. Default: `/etc/` and the name. */
  readonly filesPath?: string;
  /** The folder of the certificates. Default: `CERTIFICATES`. */
  readonly certificatesPath?: string;
}

/** Adds the container and its claim. POD_NAME has the name of the pod, POD_HOST the DNS name for other members. */
export function addServer(workload: StatefulWorkload, request: DatabaseRequest, server: Server): kplus.Container {
  const { name, command, args, startup, readiness, liveness, lifecycle } = server;
  const container = workload.addContainer({
    name,
    command,
    args,
    startup,
    readiness,
    liveness,
    lifecycle,
    image: request.image,
    resources: request.resources,
    envVariables: {
      POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
      // Kubernetes expands $(POD_NAME), because that variable is defined before this one.
      ...values({ POD_HOST: `$(POD_NAME).${workload.serviceName}` }),
      ...server.environment,
    },
    ports: Object.entries(server.ports).map(([port, number]) => ({ name: port, number })),
    securityContext: UNPRIVILEGED,
  });
  const { storage, storageClassName } = request;
  container.mount(server.dataPath, workload.addClaim('data', { storage, storageClassName }));
  const { scripts, files, filesPath = `/etc/${name}` } = server;
  if (scripts ?? files) {
    const volume = configuration(workload, { ...scripts, ...files });
    if (files) container.mount(filesPath, volume, { readOnly: true });
    if (scripts) pinScripts(workload, [container], volume, scripts);
  }
  mountCertificates(container, workload, request, server.certificatesPath ?? CERTIFICATES);
  if (request.zones) addZone(workload, container, request);
  return container;
}

/** Formats each server by its DNS name and ordinal, for lists of members. */
export function members(
  workload: StatefulWorkload,
  { replicas }: DatabaseRequest,
  format: (host: string, ordinal: number) => string,
): string[] {
  return Array.from({ length: replicas }, (_, ordinal) => format(workload.podHost(ordinal), ordinal));
}

/** A recovery or a first copy takes as long as the data is large, and a restart would begin it again. */
const STARTUP_TIMEOUT = Duration.days(7);

/** The `failureThreshold` of a startup probe. The property `startupTimeout` overrides it. */
export const startupAttempts = (periodSeconds: number): number => STARTUP_TIMEOUT.toSeconds() / periodSeconds;

const VOTERS = 3;

/** The number of voting servers. It does not depend on the total, so that servers can be added and removed. */
export const voters = ({ replicas }: DatabaseRequest): number => (replicas < VOTERS ? 1 : VOTERS);

/** An id of a database: 16 bytes, derived from its namespace and name, so that it never changes. */
export function identityOf({ name, metadata }: StatefulWorkload): Buffer {
  return createHash('sha256')
    .update(`${metadata.namespace ?? ''}/${name}`)
    .digest()
    .subarray(0, 16);
}
