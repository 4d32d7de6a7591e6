import { REPLICAS_FILE } from './paths';
import { ContainerParts, dataDirectories, Postgresql, requireVersion, task } from './postgresql';
import { UPGRADE_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { refuse } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { DatabaseRequest } from '../database-request';
import { DatabaseTask } from '../database-task';
import { PINNED } from '../shared/pinned-scripts';
import { script } from '../shared/script';
import { values } from '../shared/values';

const OLD_PROGRAMS = '/old-programs';

/** PostgreSQL that runs pg_upgrade on data of an earlier release. See `PostgresqlOptions.upgradeFrom`. */
export class UpgradingPostgresql extends Postgresql {
  /** A Job that ends with the upgrade, so that a failed one is seen although the old release goes on. */
  public initialize(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const { environment, mounts } = task(workload, request, 'replicator', 'replication-password');
    const release = values({ NEW_RELEASE: String(requireVersion(workload, this.options.version)) });
    const command = ['sh', '-c', script('postgresql/await-upgrade.sh')];
    return { command, environment: { ...environment, ...release }, mounts };
  }

  protected addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    { common, environment, preparation }: ContainerParts,
  ): kplus.Container[] {
    const [from, to] = this.releases(workload);
    const [old, written] = [from, to].map(dataDirectories);
    workload.metadata.addAnnotation(UPGRADE_ANNOTATION, String(from));
    const releases = values({
      OLD_RELEASE: String(from),
      NEW_RELEASE: String(to),
      OLD_PGDATA: written.mount + old.data.slice(old.mount.length),
      NEW_PGDATA: written.data,
      VOLUME: written.mount,
    });
    const parts = { common, environment: { ...environment, ...releases }, preparation };
    const copying = workload.addInitContainer({
      ...common,
      name: 'old-programs',
      image: this.oldImage(workload, request, from),
      command: ['sh', '-c', script('postgresql/old-programs.sh', { old_programs: OLD_PROGRAMS })],
    });
    const upgrading = workload.addInitContainer({
      ...common,
      name: 'upgrade',
      command: ['sh', `${PINNED}/upgrade.sh`, 'prepare'],
      args: this.commandOfServer(workload, request, {}),
      envVariables: { ...parts.environment, ...preparation },
    });
    const containers = [upgrading, ...super.addContainers(workload, request, parts)];
    const programs = kplus.Volume.fromEmptyDir(workload, 'OldPrograms', 'old-programs');
    for (const container of [copying, ...containers]) container.mount(OLD_PROGRAMS, programs);
    return containers;
  }

  protected startCommand(): string[] {
    return ['sh', `${PINNED}/upgrade.sh`, 'start'];
  }

  protected scripts(): { [name: string]: string } {
    const paths = { old_programs: OLD_PROGRAMS, replicas_file: REPLICAS_FILE };
    return {
      ...super.scripts(),
      'library.sh': script('postgresql/upgrade-library.sh', paths),
      'upgrade.sh': script('postgresql/upgrade.sh', { old_programs: OLD_PROGRAMS }),
    };
  }

  private releases(workload: StatefulWorkload): [from: number, to: number] {
    const { upgradeFrom, version, failover, standalone } = this.options;
    const [from, to] = [upgradeFrom!.version, version].map((each) => requireVersion(workload, each));
    if (failover || standalone) {
      refuse(
        workload,
        `PostgreSQL has upgradeFrom and ${failover ? 'failover' : 'standalone'}`,
        'such a server has no code for an upgrade',
        failover
          ? 'Stop the writers, and restore a backup into a new database of the new version'
          : 'Leave standalone out until the upgrade is done. The server keeps its data',
      );
    }
    if (from >= to) {
      refuse(
        workload,
        `PostgreSQL ${to} has upgradeFrom ${from}`,
        'pg_upgrade leads only to a later major release',
        'Write the release that the data have in upgradeFrom, and the new one in version',
      );
    }
    return [from, to];
  }

  /** The old programs run with the locales of the new image, so both are of the same system. */
  private oldImage(workload: StatefulWorkload, { image }: DatabaseRequest, release: number): string {
    const [, system] = /^postgres:[\d.]+(-[\w.]+)$/.exec(image) ?? [];
    return (
      this.options.upgradeFrom!.image ??
      (system !== undefined
        ? `postgres:${release}${system}`
        : refuse(
            workload,
            `the servers have the image '${image}', and upgradeFrom has no image`,
            'pg_upgrade needs the programs and extensions of the old release',
            `Write the image of release ${release} in upgradeFrom.image, of the same Debian release as the new one`,
          ))
    );
  }
}
