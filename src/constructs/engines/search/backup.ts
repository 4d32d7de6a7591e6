import * as kplus from '../../kplus';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { script, ScriptPath } from '../../scripts/script';
import { copyShell, SHELL } from '../../toolkit/images/shell';
import { CERTIFICATES } from '../../toolkit/server/server';
import { authority } from '../../toolkit/tls/certificates';
import { refuse } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** Each database has a folder within the claim, in which its servers read and write snapshots. */
const SNAPSHOTS_PREFIX = '.snapshots-of-';

/** The parts of a backup or restore that depend on the product and its options. */
interface SnapshotScript {
  readonly path: ScriptPath;
  readonly claim: kplus.IPersistentVolumeClaim;
  readonly user: string;
  readonly password?: kplus.EnvValue;
  readonly restoresGlobalState: boolean;
  readonly shellImage?: string;
}

/** The claims of backup and restore. A pod that has one claim in two volumes does not start, so each is named once. */
function claimsOf({ backupClaim, restoreClaim }: DatabaseRequest): kplus.IPersistentVolumeClaim[] {
  return [backupClaim, restoreClaim?.name === backupClaim?.name ? undefined : restoreClaim].filter(
    (claim): claim is kplus.IPersistentVolumeClaim => claim !== undefined,
  );
}

const folderOf = ({ name }: kplus.IPersistentVolumeClaim): string => `/claims/${name}`;

const repositoryIn = (workload: StatefulWorkload, claim: kplus.IPersistentVolumeClaim): string =>
  `${folderOf(claim)}/${SNAPSHOTS_PREFIX}${workload.name}`;

/** The setting that lets servers use their folders in these claims, beside those that the user has in it. */
export function repositorySetting(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  own: string | undefined,
): { [name: string]: string } {
  const paths = claimsOf(request).map((claim) => repositoryIn(workload, claim));
  return paths.length === 0 ? {} : { 'path.repo': [...(own ? [own] : []), ...paths].join() };
}

/**
 * Each server writes and reads the snapshots of its own shards, so all of them mount the claims.
 *
 * @throws if a claim is known to allow only one node
 */
export function mountRepositories(workload: StatefulWorkload, request: DatabaseRequest, server: kplus.Container): void {
  claimsOf(request).forEach((claim, index) => {
    const { accessModes } = claim as Partial<kplus.PersistentVolumeClaim>;
    if (accessModes && !accessModes.includes(kplus.PersistentVolumeAccessMode.READ_WRITE_MANY)) {
      refuse(
        workload,
        `the PVC '${claim.name}' for backups has the access modes ${accessModes.join(', ')}`,
        'all servers mount it to write their snapshots, and those on other nodes would not start',
        'Give it accessModes: [PersistentVolumeAccessMode.READ_WRITE_MANY]',
      );
    }
    const name = `backups-${index + 1}`;
    server.mount(folderOf(claim), kplus.Volume.fromPersistentVolumeClaim(workload, `Volume-${name}`, claim, { name }));
  });
}

/** Runs a script of search-backup-scripts.ts. */
export function snapshotTask(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  { path, claim, user, password, restoresGlobalState, shellImage }: SnapshotScript,
): DatabaseTask {
  const { copy, mount } = copyShell(workload, shellImage);
  return {
    prepare: copy,
    command: ['bash', '-c', script(path, { shell_folder: SHELL, snapshots_prefix: SNAPSHOTS_PREFIX })],
    environment: {
      ...values({
        NAME: workload.name,
        HOST: `${workload.name}-client`,
        REPOSITORY: repositoryIn(workload, claim),
        TEMPLATES: restoresGlobalState ? '' : 'yes',
        CERTIFICATES: request.tls ? CERTIFICATES : '',
      }),
      ...(password && { ...values({ LOGIN: user }), PASSWORD: password }),
    },
    mounts: [mount, ...authority(workload, request, CERTIFICATES)],
  };
}
