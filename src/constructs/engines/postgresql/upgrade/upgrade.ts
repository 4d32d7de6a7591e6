import { UPGRADE_ANNOTATION } from '../../../../manifest/annotations';
import * as kplus from '../../../kplus';
import { DatabaseRequest, DatabaseTask } from '../../../model/contract/request-and-tasks';
import { PINNED, script } from '../../../scripts/script';
import { refuse } from '../../../validation/refuse';
import { values } from '../../../pod-parts/container-parts';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { requireVersion } from '../base/checks';
import { dataDirectories } from '../base/volumes';
import { ContainerParts } from '../container-parts';
import { Patroni } from '../failover/patroni';
import { PostgresqlOptions } from '../options';
import { REPLICAS_FILE } from '../paths';
import { task } from '../task';

const OLD_PROGRAMS = '/old-programs';

const UPGRADE = ['sh', `${PINNED}/upgrade.sh`];

/** PostgreSQL that runs pg_upgrade on data of an earlier release. See `PostgresqlOptions.upgradeFrom`, and upgrade.py. */
export class UpgradingPatroni extends Patroni {
  public initialize(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return awaitUpgrade(workload, request, this.options);
  }

  protected addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    parts: ContainerParts,
  ): kplus.Container[] {
    const { environment, programs } = addOldPrograms(workload, this.options, parts);
    // The command no longer names Patroni, so `prove` and `plan` recognize it by this variable.
    const scope = values({ PATRONI_SCOPE: workload.name });
    const containers = super.addContainers(workload, request, { ...parts, environment: { ...environment, ...scope } });
    for (const container of containers) container.mount(OLD_PROGRAMS, programs);
    return containers;
  }

  protected prepareCommand(): string[] {
    return [...UPGRADE, 'set-up'];
  }

  protected startCommand(workload: StatefulWorkload, request: DatabaseRequest): string[] {
    return [...UPGRADE, 'start', ...this.commandOfServer(workload, request)];
  }

  protected scripts(): { [name: string]: string } {
    return {
      ...super.scripts(),
      'library.sh': upgradeLibrary(),
      'upgrade.sh': script('postgresql/upgrade/upgrade-patroni.sh', { old_programs: OLD_PROGRAMS }),
      'upgrade.py': script('postgresql/upgrade/upgrade.py', { REPLICAS_FILE }),
    };
  }
}

const upgradeLibrary = (): string =>
  script('postgresql/upgrade/upgrade-library.sh', { old_programs: OLD_PROGRAMS, replicas_file: REPLICAS_FILE });

/** A Job that ends with the upgrade, so that a failed one is seen although the old release goes on. */
function awaitUpgrade(workload: StatefulWorkload, request: DatabaseRequest, options: PostgresqlOptions): DatabaseTask {
  const { environment, mounts } = task(workload, request, 'replicator', 'replication-password');
  const release = values({ NEW_RELEASE: String(requireVersion(workload, options.version)) });
  const command = ['sh', '-c', script('postgresql/upgrade/await-upgrade.sh')];
  return { command, environment: { ...environment, ...release }, mounts };
}

/** Adds the init container that copies the old programs. Returns their volume, and the variables of its users. */
function addOldPrograms(
  workload: StatefulWorkload,
  options: PostgresqlOptions,
  { common, environment }: ContainerParts,
): { environment: ContainerParts['environment']; programs: kplus.Volume } {
  if (options.standalone) refuseStandalone(workload);
  const [from, to] = requireReleases(workload, options);
  const [before, after] = [from, to].map(dataDirectories);
  workload.metadata.addAnnotation(UPGRADE_ANNOTATION, String(from));
  const programs = kplus.Volume.fromEmptyDir(workload, 'OldPrograms', 'old-programs');
  workload.addInitContainer({
    ...common,
    name: 'old-programs',
    image: options.upgradeFrom!.image ?? oldImage(workload, common.image, from),
    command: ['sh', '-c', script('postgresql/upgrade/old-programs.sh', { old_programs: OLD_PROGRAMS })],
    volumeMounts: [{ path: OLD_PROGRAMS, volume: programs }],
  });
  const releases = values({
    OLD_RELEASE: String(from),
    NEW_RELEASE: String(to),
    OLD_PGDATA: after.mount + before.data.slice(before.mount.length),
    NEW_PGDATA: after.data,
    VOLUME: after.mount,
  });
  return { environment: { ...environment, ...releases }, programs };
}

function refuseStandalone(workload: StatefulWorkload): never {
  return refuse(
    workload,
    'PostgreSQL has upgradeFrom and standalone',
    'such a server has no code for an upgrade',
    'Leave standalone out in a merge of its own, and follow the steps of plan. Or restore a backup to a new database with the new version',
  );
}

function requireReleases(workload: StatefulWorkload, options: PostgresqlOptions): [from: number, to: number] {
  const from = requireVersion(workload, options.upgradeFrom!.version);
  const to = requireVersion(workload, options.version);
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
function oldImage(workload: StatefulWorkload, image: string, release: number): string {
  const [, name, system] = /^((?:docker\.io\/library\/)?postgres):[\d.]+(-[\w.]+)$/.exec(image) ?? [];
  if (system !== undefined) return `${name}:${release}${system}`;
  return refuse(
    workload,
    `the servers have the image '${image}', and upgradeFrom has no image`,
    'pg_upgrade needs the programs and extensions of the old release',
    `Write the image of release ${release} in upgradeFrom.image, of the same Debian release as the new one`,
  );
}
