import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/database-request';
import { DatabaseTask } from '../../model/contract/database-task';
import { addedLater, values } from '../../workload/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { CERTIFICATES } from '../server/server';
import { authority } from '../tls/certificates';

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

/** For select-owner.sh. The namespace comes from the pod, because kubectl, kustomize or Flux may choose it after the synthesis. */
export function ownerVariable(): { [name: string]: kplus.EnvValue } {
  return { POD_NAMESPACE: addedLater(kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE)) };
}
