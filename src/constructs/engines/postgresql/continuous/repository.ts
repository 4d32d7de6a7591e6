/** The places in buckets that a database with failover writes and reads. */
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { Bucket } from '../../../bucket/bucket';
import { FromBackupsOptions } from '../../../bucket/initial-data';

/** The backups of one database in a bucket. */
export interface Repository {
  readonly bucket: Bucket;
  /** The name of the database that writes the backups. */
  readonly name: string;
  readonly encryptionSecretName?: string;
}

export type Source = Repository & Pick<FromBackupsOptions, 'history' | 'time'>;

/** Undefined without `backups`. */
export function ownRepository(name: string, { backups }: Pick<DatabaseRequest, 'backups'>): Repository | undefined {
  return backups && { bucket: backups._bucket, name, encryptionSecretName: backups._options.encryptionSecretName };
}

/** The backups that the database restores or follows. Undefined if a Job loads `initialData`. */
export function sourceRepository(
  name: string,
  { follows, initialData, restore }: Pick<DatabaseRequest, 'follows' | 'initialData' | 'restore'>,
): Source | undefined {
  if (follows?._backups) return { ...follows._backups, name: follows._backups.name ?? name };
  const spec = initialData?._spec;
  if (spec?.source !== 'backups' || restore) return undefined;
  return { ...spec, name: spec.name ?? name };
}

export function repositoriesOf(
  name: string,
  request: Pick<DatabaseRequest, 'backups' | 'follows' | 'initialData' | 'restore'>,
): Repository[] {
  return [ownRepository(name, request), sourceRepository(name, request)].filter((each) => each !== undefined);
}

/** The name of a database has no dot, so no other database's files begin like this. */
export const folderOf = ({ bucket, name }: Repository): string =>
  [bucket._spec.path, `${name}.pgbackrest`].filter(Boolean).join('/');

/** Such as `s3://backups/production/orders.pgbackrest`. It differs for any two repositories. */
export function placeOf(repository: Repository): string {
  const spec = repository.bucket._spec;
  const account = spec.store === 'azure' ? `${spec.account}/` : '';
  const store = spec.endpoint === undefined ? `${spec.store}://` : `${spec.endpoint}/`;
  return `${store}${account}${spec.name}/${folderOf(repository)}`;
}
