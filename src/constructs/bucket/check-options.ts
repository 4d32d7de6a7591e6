/** The checks of `backups` and `initialData` that databases and volumes share. */
import { Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { Backups, VerifyOptions } from './backups';
import { Bucket } from './bucket';
import { checkBucket } from './check-bucket';
import { FromBackupsOptions, InitialData } from './initial-data';
import { dnsLabel, dnsSubdomain } from '../../admission/names';
import { fillPlaceholders, hasPlaceholder } from '../validation/placeholders';
import { refuse } from '../validation/refuse';
import { requireName, requireSeconds, requireWhole } from '../validation/require';

const VOLUME_OPTIONS = ['command', 'immutablePaths', 'dataPath', 'members', 'snapshotStorage', 'shellImage'] as const;

/** The first option that is only for the backups of volumes. */
export const volumeOptionOf = ({ _options }: Backups): string | undefined =>
  VOLUME_OPTIONS.find((option) => _options?.[option] !== undefined);

export function checkBackupOptions(where: Construct, backups: Backups): void {
  if (backups._options === undefined) {
    refuse(where, 'backups is no Backups', 'nothing would be backed up', 'Write backups: Backups.toBucket(bucket)');
  }
  const { encryptionSecretName, retention, timeout, verify } = backups._options;
  checkVerifyKey(where, verify, backups._bucket);
  requireSeconds(where, 'the timeout of backups', timeout);
  requireWhole(where, 'the timeout of backups', timeout?.toSeconds(), 1);
  if (backups._inClaim !== undefined) return;
  checkBucket(where, 'backups', backups._bucket);
  requireName(where, 'the encryptionSecretName of backups', encryptionSecretName, dnsSubdomain);
  if (retention !== undefined) checkRetention(where, retention);
}

function checkVerifyKey(where: Construct, verify: VerifyOptions | undefined, bucket?: Bucket): void {
  requireName(where, 'the secretName of verify', verify?.secretName, dnsSubdomain);
  if (verify?.secretName === undefined || bucket?._spec?.secretName !== undefined) return;
  refuse(
    where,
    'verify has a secretName, and the backups go to no Bucket with a secretName',
    'there is no key that it could replace',
    'Leave the secretName of verify out',
  );
}

function checkRetention(where: Construct, retention: Duration): void {
  const days = retention.toDays({ integral: false });
  if (Number.isInteger(days) && days >= 1) return;
  refuse(
    where,
    `the retention of backups is ${retention.toHumanString()}`,
    'backups expire by whole days',
    'Write at least Duration.days(1)',
  );
}

export function requireInitialData(where: Construct, initialData: InitialData): void {
  if (initialData._spec?.source === undefined) {
    refuse(
      where,
      'initialData is no InitialData',
      'the database would start empty',
      'Write one such as InitialData.fromBackups(bucket)',
    );
  }
}

/** @throws if an option cannot name a backup */
export function checkChoice(where: Construct, { file, history, name, namespace, time }: FromBackupsOptions): void {
  requireName(where, 'the name in initialData', name, dnsLabel);
  requireName(where, 'the namespace in initialData', namespace, dnsLabel);
  requireWord(where, 'history', history, 'Write one that the log of the restore lists, or leave it out');
  requireWord(where, 'file', file, "Write one without a directory, such as 'orders-20260102T030000Z.sql.gz'");
  if (time === undefined || hasPlaceholder(time) || isUtcTime(time)) return;
  refuse(
    where,
    `the time in initialData is '${time}'`,
    'the restore needs a time in UTC',
    "Write one such as '2026-01-02T03:04:05Z', or leave it out for the latest",
  );
}

export function requireWord(where: Construct, option: string, value: string | undefined, instead: string): void {
  if (value === undefined || /^\w[\w.-]*$/.test(fillPlaceholders(value))) return;
  refuse(where, `the ${option} in initialData is '${value}'`, `no ${option} can have that name`, instead);
}

/** `Date.parse` alone takes the 30th of February. */
function isUtcTime(time: string): boolean {
  if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(time) || Number.isNaN(Date.parse(time))) return false;
  return new Date(time).toISOString().startsWith(time.slice(0, 19));
}
