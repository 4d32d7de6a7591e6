import { PORT } from './containers';
import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { addExporter } from '../../toolkit/metrics/exporter';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

const METRICS_PORT = 9121;
const USER = 'cdk8s-stateful-exporter';
const FOLDER = '/run/exporter';

/** https://github.com/oliver006/redis_exporter#command-line-flags */
const SWITCHES = {
  // That path sends the password to any address that a caller names.
  REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT: 'true',
  // See exporter-user.sh.
  REDIS_EXPORTER_CONFIG_COMMAND: '-',
  REDIS_EXPORTER_EXCLUDE_SLOWLOG_METRICS: 'true',
};

/** Adds an exporter with a user of its own. The password of that user never leaves its pod. */
export function addValkeyExporter(workload: StatefulWorkload, request: DatabaseRequest, image?: string): number {
  const file = { EXPORTER_PASSWORD_FILE: `${FOLDER}/password` };
  const address = {
    REDIS_ADDR: `${request.tls ? 'rediss' : 'redis'}://127.0.0.1:${PORT}`,
    // The server is in the same pod.
    ...(request.tls && { REDIS_EXPORTER_SKIP_TLS_VERIFICATION: 'true' }),
  };
  addExporter(workload, {
    image: image ?? HELPERS.valkeyExporter.image,
    command: ['sh', '-c', script('valkey/exporter.sh')],
    envVariables: values({ ...address, REDIS_USER: USER, ...file, ...SWITCHES }),
    port: METRICS_PORT,
  });
  const [server] = workload.containers;
  for (const [name, value] of Object.entries(values({ EXPORTER_USER: USER, ...file }))) {
    server.env.addVariable(name, value);
  }
  const volume = kplus.Volume.fromEmptyDir(workload, 'Exporter', 'exporter', { medium: kplus.EmptyDirMedium.MEMORY });
  server.mount(FOLDER, volume);
  workload.containers.at(-1)!.mount(FOLDER, volume, { readOnly: true });
  return METRICS_PORT;
}
