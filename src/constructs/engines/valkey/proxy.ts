import { Duration } from 'cdk8s';
import * as kplus from '../../kplus';
import { script } from '../../scripts/script';
import { SMALL, UNPRIVILEGED } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

export const PROXY_PORT = 6380;
const FOLDER = '/proxy';

/** Adds HAProxy beside each Sentinel, for drivers that cannot ask one for the primary. It has no password. */
export function addProxy(workload: StatefulWorkload, image: string): void {
  const volume = kplus.Volume.fromEmptyDir(workload, 'Proxy', 'proxy', { medium: kplus.EmptyDirMedium.MEMORY });
  const sentinel = workload.containers.find(({ name }) => name === 'sentinel')!;
  sentinel.mount(FOLDER, volume);
  sentinel.env.addVariable('PRIMARY_FILE', kplus.EnvValue.fromValue(`${FOLDER}/primary`));
  workload.addContainer({
    name: 'proxy',
    image,
    command: ['sh', '-c', script('valkey/proxy.sh', { folder: FOLDER, port: PROXY_PORT })],
    ports: [{ number: PROXY_PORT, name: 'proxy' }],
    resources: SMALL,
    // A probe of the port would reach the primary, which logs each one as a failed TLS handshake.
    readiness: kplus.Probe.fromCommand(['test', '-s', `${FOLDER}/primary`], {
      periodSeconds: Duration.seconds(5),
      timeoutSeconds: Duration.seconds(5),
    }),
    securityContext: UNPRIVILEGED,
    volumeMounts: [{ path: FOLDER, volume }],
  });
}
