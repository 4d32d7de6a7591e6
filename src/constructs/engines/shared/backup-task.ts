import { authority } from './certificates';
import { CERTIFICATES } from './server';
import { values } from './values';
import * as kplus from '../../kplus';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { DatabaseRequest } from '../database-request';
import { DatabaseTask } from '../database-task';

interface Script {
  readonly script: string;
  /** Suffix of the Service that it connects to, such as `client`. */
  readonly service: string;
  readonly password: kplus.EnvValue;
}

/** Runs a script as a client of the servers, with the variables NAME, HOST and CERTIFICATES. */
export const clientTask = (
  workload: StatefulWorkload,
  request: DatabaseRequest,
  script: string,
  service: string,
): DatabaseTask => ({
  command: ['bash', '-c', script],
  environment: values({
    NAME: workload.name,
    HOST: `${workload.name}-${service}`,
    CERTIFICATES: request.tls ? CERTIFICATES : '',
  }),
  mounts: authority(workload, request, CERTIFICATES),
});

/** Runs a script that writes or restores a backup as a client of the servers. */
export function backupTask(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  { script, service, password }: Script,
): DatabaseTask {
  const task = clientTask(workload, request, script, service);
  return { ...task, environment: { ...task.environment, PASSWORD: password } };
}
