import * as kplus from '../../kplus';
import { SMALL, UNPRIVILEGED } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The id of the user `nobody` in Debian, Ubuntu, Alpine and Oracle Linux. */
const NOBODY = 65534;

/** A container that exports the metrics of the server in the same pod. */
export interface Exporter extends Pick<
  kplus.ContainerProps,
  'image' | 'command' | 'args' | 'envVariables' | 'resources'
> {
  readonly port: number;
  /** The folder of the server's socket, if the exporter logs in there as the system user `nobody`. */
  readonly socket?: string;
  /** Whether it runs as `nobody`. Default: only with `socket`. */
  readonly isNobody?: boolean;
}

/** Whether no container may name a user, because the platform chooses one for the whole pod, as OpenShift does. */
export function leavesIdsToPlatform(workload: StatefulWorkload): boolean {
  return workload.securityContext.user === undefined;
}

/** @returns the port that serves the metrics */
export function addExporter(workload: StatefulWorkload, props: Exporter): number {
  const { port, socket, isNobody = socket !== undefined, ...exporter } = props;
  const hasOwnUser = isNobody && !leavesIdsToPlatform(workload);
  workload.addContainer({
    name: 'metrics',
    resources: SMALL,
    ...exporter,
    ports: [{ number: port, name: 'metrics' }],
    // At its socket, a server takes its own system user for the administrator.
    securityContext: hasOwnUser ? { ...UNPRIVILEGED, user: NOBODY, group: NOBODY } : UNPRIVILEGED,
  });
  if (socket !== undefined) {
    const volume = kplus.Volume.fromEmptyDir(workload, 'Socket', 'socket');
    for (const container of workload.containers) {
      // A read-only mount lets the exporter connect, but not delete or replace the socket.
      container.mount(socket, volume, container.name === 'metrics' ? { readOnly: true } : {});
    }
  }
  return port;
}
