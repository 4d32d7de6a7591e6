import { Duration } from 'cdk8s';
import { ROLLING_CERTIFICATES_ANNOTATION } from '../../../../manifest/annotations';
import * as kplus from '../../../kplus';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { PINNED, script } from '../../../scripts/script';
import { ownerVariable } from '../../../toolkit/dumps/backup-task';
import { startupAttempts } from '../../../toolkit/server/server';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { primaryConnection } from '../base/addresses';
import { Postgresql } from '../base/postgresql';
import { ContainerParts } from '../container-parts';
import { PORT, REPLICAS_FILE, SLOT_REPORT_FILE } from '../paths';
import { serverScripts } from '../server/scripts';

/** PostgreSQL whose primary is always ordinal 0: the form without `failover`, before `Defaults.V1_4`. */
export class FixedPrimaryPostgresql extends Postgresql {
  /** Adds the container that prepares the data, and the server. */
  protected addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    { common, environment, preparation }: ContainerParts,
  ): kplus.Container[] {
    // On the command line, because the value in a data folder that was copied long ago may be outdated. A primary
    // ignores it.
    // DNS keeps the address of a deleted pod for half a minute. The address of the Service stays the same, but leads
    // only to a primary that is ready.
    const hosts = `${workload.podHost(0)},${workload.name}-read-write`;
    const following = { primary_conninfo: `${primaryConnection(hosts, request)} application_name=$(POD_NAME)` };
    const args = this.commandOfServer(workload, request, following);
    // See ready.sh. A standby without a certificate uses encryption if the primary has it.
    workload.metadata.addAnnotation(ROLLING_CERTIFICATES_ANNOTATION, 'true');
    return [
      workload.addInitContainer({
        ...common,
        args,
        name: 'prepare',
        command: this.prepareCommand(),
        envVariables: { ...environment, ...preparation },
      }),
      workload.addContainer({
        ...common,
        args,
        name: 'postgresql',
        command: this.startCommand(workload, request),
        envVariables: { ...environment, ...(this.options.archive && ownerVariable()) },
        ports: [{ number: PORT, name: 'postgresql' }],
        ...probes(),
      }),
    ];
  }

  protected prepareCommand(): string[] {
    return ['sh', `${PINNED}/prepare.sh`];
  }

  protected startCommand(_workload: StatefulWorkload, _request: DatabaseRequest): string[] {
    return ['sh', `${PINNED}/start.sh`];
  }

  protected scripts(): { [name: string]: string } {
    return {
      'library.sh': script('postgresql/fixed-primary/library.sh', { replicas_file: REPLICAS_FILE }),
      'prepare.sh': script('postgresql/fixed-primary/prepare.sh'),
      ...serverScripts(this.options),
      'start.sh': script('postgresql/fixed-primary/start.sh'),
      'alive.sh': script('postgresql/fixed-primary/alive.sh'),
      'ready.sh': script('postgresql/fixed-primary/ready.sh', { slot_report_file: SLOT_REPORT_FILE }),
      'take-over.sh': script('postgresql/fixed-primary/take-over.sh'),
      ...(this.options.archive && { 'recover.sh': script('postgresql/archive/recover.sh') }),
    };
  }
}

function probes(): kplus.ContainerOpts {
  const probe = (name: string, options: kplus.CommandProbeOptions) =>
    kplus.Probe.fromCommand(['sh', `${PINNED}/${name}`], options);
  // A probe shares the container's CPU limit with every busy session, and may then take many seconds.
  const timing = (period: number, timeout: number): kplus.ProbeOptions => ({
    periodSeconds: Duration.seconds(period),
    timeoutSeconds: Duration.seconds(timeout),
  });
  return {
    startup: probe('alive.sh', { ...timing(2, 10), failureThreshold: startupAttempts(2) }),
    liveness: probe('alive.sh', { ...timing(10, 30), failureThreshold: 6 }),
    readiness: probe('ready.sh', timing(5, 15)),
  };
}
