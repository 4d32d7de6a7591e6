import { Duration } from 'cdk8s';
import { replicationBuffer } from './memory';
import { AUTHENTICATION_ANNOTATION, FIXED_OPTIONS_ANNOTATION, LEAVING_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { PINNED, pinScripts, REPLICAS_FILE, script, SCRIPTS } from '../../scripts/script';
import { clientPorts, officialImage } from '../../toolkit/images/official-image';
import { ACCOUNTS, accountsVolume } from '../../toolkit/logins/credentials';
import { configuration } from '../../toolkit/server/configuration';
import { CERTIFICATES, startupAttempts } from '../../toolkit/server/server';
import { userText } from '../../toolkit/server/user-variables';
import { mountCertificates } from '../../toolkit/tls/certificates';
import { SMALL, UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

export const { client: PORT, sentinel: SENTINEL_PORT } = clientPorts('valkey/valkey');
export const IMAGE = officialImage('valkey/valkey');
const DATA = IMAGE.dataPath;
const LINES = 'more.conf';
export const LINES_FILE = `${SCRIPTS}/${LINES}`;

/** A server of Valkey or Redis, with the options of the user that reach its containers. */
interface Server {
  /** The name of its container and of its port. */
  readonly name: string;
  readonly args: string[];
  readonly password: kplus.EnvValue;
  readonly authentication?: boolean;
  readonly hasSentinel: boolean;
  readonly configurationLines?: readonly string[];
  readonly primaryName?: string;
  readonly domain?: string;
}

/** Adds a server that can have replicas. No variable depends on their number, so that scaling restarts no server. */
export function addMember(workload: StatefulWorkload, request: DatabaseRequest, server: Server): void {
  const { authentication = true, hasSentinel, primaryName, domain = '' } = server;
  const fixed = `domain=${domain}\nprimaryName=${primaryName || workload.name}`;
  workload.metadata.addAnnotation(FIXED_OPTIONS_ANNOTATION, fixed);
  if (hasSentinel) workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'minority');
  else workload.metadata.addAnnotation(AUTHENTICATION_ANNOTATION, String(authentication));
  const envVariables = {
    POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
    ...values({
      SERVICE: serviceOf(workload, server),
      DATABASE: workload.name,
      DATA,
      CERTIFICATES: request.tls ? CERTIFICATES : '',
      ...(primaryName && { PRIMARY_NAME: userText(workload, primaryName) }),
    }),
    PASSWORD: server.password,
  };
  const probe = (name: string, options: kplus.CommandProbeOptions) => probeOf(['sh', `${PINNED}/${name}`], options);
  const containers = addContainers(
    workload,
    request,
    [
      {
        ...serverContainer(request, server),
        envVariables,
        command: ['sh', `${PINNED}/start.sh`],
        startup: probe('alive.sh', { failureThreshold: startupAttempts(10) }),
        liveness: probe('alive.sh', { failureThreshold: 6 }),
        readiness: probe('ready.sh', { periodSeconds: Duration.seconds(5) }),
        lifecycle: hasSentinel ? leave('server') : undefined,
      },
      ...(hasSentinel ? [{ ...sentinelContainer(), envVariables }] : []),
    ],
    ['replicas'],
  );
  const scripts = {
    'library.sh': script('valkey/library.sh', { replicas_file: REPLICAS_FILE }),
    'start.sh': script(hasSentinel ? 'valkey/start.sh' : 'valkey/start-fixed.sh', {
      lines_file: LINES_FILE,
      buffer_mib: Math.ceil(replicationBuffer(request)),
    }),
    ...(hasSentinel && {
      'sentinel.sh': script('valkey/sentinel.sh'),
      'leave.sh': script('valkey/leave.sh'),
    }),
    'take-over.sh': script(hasSentinel ? 'valkey/take-over.sh' : 'valkey/take-over-fixed.sh'),
    'alive.sh': script('valkey/alive.sh'),
    'ready.sh': script(hasSentinel ? 'valkey/ready.sh' : 'valkey/ready-fixed.sh'),
  };
  const files = configuration(workload, { ...scripts, ...linesOf(server), replicas: String(request.replicas) });
  for (const container of containers) container.mount(SCRIPTS, files, { readOnly: true });
  pinScripts(workload, containers, files, scripts);
}

/** Adds a server without peers. Nothing could take its place, so no liveness probe restarts it. */
export function addStandalone(workload: StatefulWorkload, request: DatabaseRequest, server: Server): void {
  const [container] = addContainers(workload, request, [
    {
      ...serverContainer(request, server),
      envVariables: {
        ...values({
          PRIMARY: `${workload.name}-0.${serviceOf(workload, server)}`,
          DATA,
          CERTIFICATES: request.tls ? CERTIFICATES : '',
        }),
        PASSWORD: server.password,
      },
      command: ['sh', '-c', script('valkey/standalone.sh', { lines_file: LINES_FILE }), server.name],
      readiness: probeOf(['sh', '-c', script('valkey/standalone-ready.sh')], { periodSeconds: Duration.seconds(5) }),
    },
  ]);
  const lines = linesOf(server);
  if (lines) container.mount(SCRIPTS, workload.addConfigurationFiles('settings', lines), { readOnly: true });
}

/** @param live see `accountsVolume` */
function addContainers(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  all: readonly kplus.ContainerOpts[],
  live: string[] = [],
): kplus.Container[] {
  const data = workload.addClaim('data', { storage: request.storage, storageClassName: request.storageClassName });
  return all.map((options) => {
    const container = workload.addContainer({ ...options, image: request.image, securityContext: UNPRIVILEGED });
    container.mount(DATA, data);
    container.mount(ACCOUNTS, accountsVolume(workload, request, ['password'], live), { readOnly: true });
    mountCertificates(container, workload, request, CERTIFICATES);
    return container;
  });
}

const serverContainer = ({ resources }: DatabaseRequest, { name, args }: Server): kplus.ContainerOpts => ({
  name,
  args,
  ports: [{ number: PORT, name }],
  resources,
});

const sentinelContainer = (): kplus.ContainerOpts => ({
  name: 'sentinel',
  command: ['sh', `${PINNED}/sentinel.sh`],
  ports: [{ number: SENTINEL_PORT, name: 'sentinel' }],
  resources: SMALL,
  readiness: kplus.Probe.fromTcpSocket({ port: SENTINEL_PORT, periodSeconds: Duration.seconds(5) }),
  lifecycle: leave('sentinel'),
});

const leave = (container: string): kplus.ContainerLifecycle => ({
  preStop: kplus.Handler.fromCommand(['sh', `${PINNED}/leave.sh`, container]),
});

const serviceOf = ({ serviceName }: StatefulWorkload, { domain }: Server): string =>
  domain ? `${serviceName}.${domain}` : serviceName;

const linesOf = ({ configurationLines }: Server): { [name: string]: string } | undefined =>
  configurationLines && { [LINES]: configurationLines.map((line) => `${line}\n`).join('') };

const probeOf = (command: string[], options: kplus.CommandProbeOptions): kplus.Probe =>
  kplus.Probe.fromCommand(command, {
    periodSeconds: Duration.seconds(10),
    timeoutSeconds: Duration.seconds(5),
    ...options,
  });
