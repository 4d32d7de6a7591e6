import * as kplus from '../../kplus';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { CERTIFICATES } from '../server/server';
import { keepReferences, referencedNames } from '../server/user-variables';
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
  return { POD_NAMESPACE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE) };
}

/**
 * Options `--name=value` for a scratch server, from those settings of the user whose names match. A setting that names
 * a variable is left out, because only the servers have that.
 */
export function scratchOptions(settings: { readonly [name: string]: string } = {}, needed: RegExp): string[] {
  return Object.entries(settings)
    .filter(([name]) => needed.test(name))
    .map(([name, value]) => `--${name}=${value}`)
    .filter((option) => referencedNames(option).length === 0)
    .map((option) => keepReferences(option));
}
