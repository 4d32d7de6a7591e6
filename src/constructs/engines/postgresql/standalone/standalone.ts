import { Duration } from 'cdk8s';
import { logSizes, settingsFile } from '../parameters';
import { ReadinessModel } from '../../../workload/options/readiness-model';
import { formatParameters } from '../../../../manifest/parameters-file';
import * as kplus from '../../../kplus';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { PINNED, script } from '../../../scripts/script';
import { refuse } from '../../../validation/refuse';
import { AntiAffinity } from '../../../workload/options/anti-affinity';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { Postgresql } from '../base/postgresql';
import { ContainerParts } from '../container-parts';
import { PORT, SLOT_REPORT_FILE, SLOT_LIMIT_FILE } from '../paths';
import { PARAMETER_FILES, SplitParameters, splitParameters } from '../server/reload';

/** One PostgreSQL server in one container, without the code for standbys. See `PostgresqlOptions.standalone`. */
export class StandalonePostgresql extends Postgresql {
  public readonly antiAffinity: AntiAffinity = AntiAffinity.NONE;
  public readonly readinessModel = ReadinessModel.ORDINAL_0;

  protected readonly hasStandbys = false;
  protected readonly primary = { onlyOrdinal0: true };

  protected addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    { common, environment: { PGDATA }, preparation: { VOLUME } }: ContainerParts,
  ): kplus.Container[] {
    this.requireAlone(workload, request);
    return [
      workload.addContainer({
        ...common,
        name: 'postgresql',
        command: ['sh', `${PINNED}/standalone.sh`],
        args: this.commandOfServer(workload, request),
        envVariables: { PGDATA, VOLUME },
        ports: [{ number: PORT, name: 'postgresql' }],
        // No liveness probe: no other server could take over, and a restart would only add a recovery.
        readiness: kplus.Probe.fromCommand(readinessCommand(), {
          periodSeconds: Duration.seconds(5),
          timeoutSeconds: Duration.seconds(15),
        }),
      }),
    ];
  }

  protected scripts(): { [name: string]: string } {
    return { 'standalone.sh': script('postgresql/standalone/standalone.sh', PARAMETER_FILES) };
  }

  /** The library's own parameters are arguments, which no file can override. */
  protected userParameters(request: DatabaseRequest): SplitParameters {
    // Only the postgresql.conf of the data directory includes the reloaded file. Running pods still mount its key.
    const { parameters = {} } = this.options;
    if (Object.keys(parameters).some((name) => /^config[-_]file$/i.test(name))) {
      return { atStart: parameters, file: formatParameters([]) };
    }
    return splitParameters(this.options, ['listen_addresses', ...Object.keys(this.parameters(request, {}))]);
  }

  protected sizesFile(request: DatabaseRequest): string {
    const sizes = { ...logSizes(request), include_if_exists: `'${SLOT_LIMIT_FILE}'` };
    return `${settingsFile(sizes, this.options.parameters)}include_if_exists = '${PARAMETER_FILES.accepted_file}'\n`;
  }

  private requireAlone(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { replicas } = request;
    const other = replicas > 1 ? `${replicas} replicas` : this.options.failover && 'failover';
    if (!other) return;
    refuse(
      workload,
      `PostgreSQL is standalone, and has ${other}`,
      'a standalone server has no code for that',
      'Leave standalone out, which adds failover. If the server runs, plan prints the steps that keep its data',
    );
  }
}

function readinessCommand(): string[] {
  const files = { rejection_file: PARAMETER_FILES.rejection_file, slot_report_file: SLOT_REPORT_FILE };
  return ['sh', '-c', script('postgresql/standalone/standalone-ready.sh', files)];
}
