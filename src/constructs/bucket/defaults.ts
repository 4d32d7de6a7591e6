/** The timeout and the labels that the pods of all kinds of backups share. */
import { Duration } from 'cdk8s';
import { BucketSpec } from './bucket';

/** A daily backup that hangs ends before the next one. */
export const BACKUP_TIMEOUT = Duration.hours(23);

/** The webhook of AKS gives an identity only to pods with this label. */
export const identityLabels = ({ store, secretName }: BucketSpec): { [key: string]: string } | undefined =>
  store === 'azure' && secretName === undefined ? { 'azure.workload.identity/use': 'true' } : undefined;
