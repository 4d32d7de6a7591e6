/** Reads the dumps of `Backups.toBucket`, and the Job of `initialData`, from the variables and volumes of their pods. */
import type { PodGroup } from './pod-groups';
import { INITIAL_DATA_VARIABLE } from '../manifest/annotations';
import type { Container, PodSpec } from '../manifest/api/types';
import { allContainers } from '../manifest/workloads';

/** rclone reads the settings of the store from the variables with this prefix. */
export const STORE_PREFIX = 'RCLONE_CONFIG_STORE_';

export interface BucketDumps {
  readonly place: string;
  /** In days. */
  readonly retention?: string;
  /** The Secret with the passphrase. */
  readonly encryption?: string;
}

export interface InitialSource {
  readonly kind: 'backups' | 'archive' | 'dump' | 'server';
  /** Such as `shop.dump in s3://backups`. */
  readonly description: string;
  /** For an import, such as `shop from shop_production`. */
  readonly databases: readonly string[];
}

export const valueOf = ({ env = [] }: Container, variable: string): string | undefined =>
  env.filter(({ name }) => name === variable).pop()?.value;

const SCHEMES: { readonly [type: string]: string | undefined } = { s3: 's3', gcs: 'gs', azureblob: 'azure' };

/** Undefined for a CronJob from before 2.0.0 whose Secret has the kind of the store. */
export function bucketOf(container: Container | undefined): string | undefined {
  if (container === undefined || container.envFrom?.some(({ prefix }) => prefix === STORE_PREFIX)) return undefined;
  const scheme = SCHEMES[valueOf(container, `${STORE_PREFIX}TYPE`) ?? ''];
  if (scheme === undefined) return undefined;
  const host = valueOf(container, `${STORE_PREFIX}ENDPOINT`) ?? valueOf(container, `${STORE_PREFIX}ACCOUNT`);
  const url = `${scheme}://${valueOf(container, 'STORE')}`;
  return host === undefined ? url : `${url} at ${host}`;
}

const containerNamed = (pod: PodSpec, wanted: string): Container | undefined =>
  allContainers(pod).find(({ name }) => name === wanted);

const volumeNamed = ({ volumes = [] }: PodSpec, wanted: string) => volumes.find(({ name }) => name === wanted);

export const claimOfDumps = (pod: PodSpec): string | undefined =>
  volumeNamed(pod, 'backups')?.persistentVolumeClaim?.claimName;

export function readBucketDumps(helpers: readonly PodGroup[]): BucketDumps | undefined {
  const pod = helpers.find(({ role }) => role === 'backup')?.spec;
  const upload = pod && containerNamed(pod, 'upload');
  const place = bucketOf(upload);
  if (place === undefined) return undefined;
  const encryption = volumeNamed(pod!, 'bucket-encryption')?.secret?.secretName;
  return { place, retention: valueOf(upload!, 'RETENTION_DAYS'), encryption };
}

/** Undefined without a Job of `initialData`. */
export function readInitialSource(helpers: readonly PodGroup[]): InitialSource | undefined {
  const pod = helpers.find(({ role }) => role === 'restore')?.spec;
  const task = pod && containerNamed(pod, 'restore');
  const kind = task && valueOf(task, INITIAL_DATA_VARIABLE);
  if (kind !== 'backups' && kind !== 'archive' && kind !== 'dump' && kind !== 'server') return undefined;
  const rows = (valueOf(task!, 'TARGETS') ?? '').split('\n').map((line) => line.split('\t'));
  const databases = rows
    .filter(([type]) => type === 'database')
    .map(([, name, , source]) => (source === undefined ? name : `${name} from ${source}`));
  return { kind, description: describeSource(pod!, task!), databases };
}

function describeSource(pod: PodSpec, task: Container): string {
  const secret = volumeNamed(pod, 'source-url')?.secret?.secretName;
  if (secret !== undefined) return `the server in the Secret ${secret}`;
  const claim = volumeNamed(pod, 'wal')?.persistentVolumeClaim?.claimName ?? claimOfDumps(pod);
  const place = bucketOf(containerNamed(pod, 'download')) ?? `the claim ${claim}`;
  const isArchive = valueOf(task, INITIAL_DATA_VARIABLE) === 'archive';
  return `${(!isArchive && valueOf(task, 'FILE')) || describeChoice(task, isArchive)} in ${place}`;
}

function describeChoice(task: Container, isArchive: boolean): string {
  const [namespace, time] = [valueOf(task, 'FROM_NAMESPACE'), valueOf(task, 'UNTIL')];
  const name = [namespace, valueOf(task, 'FROM_NAME') ?? valueOf(task, 'NAME')].filter(Boolean).join('/');
  if (isArchive) return `the WAL archive of ${name} up to ${time ?? 'its end'}`;
  return time === undefined ? `the newest backup of ${name}` : `the last backup of ${name} up to ${time}`;
}
