/** The names by which the constructs and the checker know the backups of volumes. */

export const BACKUP_CONTAINER = 'volume-backup';
export const SNAPSHOT_CONTAINER = 'volume-snapshot';
export const SHELL_CONTAINER = 'volume-snapshot-shell';
export const RESTORE_CONTAINER = 'volume-restore';
export const VOLUME_CONTAINERS: readonly string[] = [
  BACKUP_CONTAINER,
  SNAPSHOT_CONTAINER,
  SHELL_CONTAINER,
  RESTORE_CONTAINER,
];

/** The names of the scripts by which the checker recognizes each part. */
export const VOLUME_SCRIPTS = {
  listen: 'volumes/listen.sh',
  command: 'volumes/run-command.sh',
  request: 'volumes/request-backups.sh',
  verify: 'volumes/verify.sh',
  restore: 'volumes/restore.sh',
} as const;

/** The port at which the container `volume-backup` takes the requests of the CronJob. */
export const BACKUP_PORT = 21770;

/** On the pods of the CronJobs: the name of their workload. */
export const BACKUPS_OF_LABEL = 'cdk8s-stateful/backups-of';

/** The two trees of a backup. Below each are the paths that the server knows. */
export const FILES_FOLDER = '/files';
export const SNAPSHOT_FOLDER = '/snapshot';

/** The value of MEMBERS if one backup serves all members. */
export const ALL_MEMBERS = 'all';

export const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);

/** Without a slash at the end, and without doubled slashes. */
export const plainPath = (path: string): string =>
  path
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .map((part) => `/${part}`)
    .join('');

/** The mount that has a path: the deepest one above it. */
export const mountWith = <M extends { readonly mountPath: string }>(
  mounts: readonly M[],
  path: string,
): M | undefined =>
  mounts
    .filter(({ mountPath }) => isWithin(path, plainPath(mountPath)))
    .sort((a, b) => plainPath(b.mountPath).length - plainPath(a.mountPath).length)[0];
