/** The checks of `backups` and `initialData` of volumes that need no pod. */
import { Construct } from 'constructs';
import { azureSuffix } from './restic';
import { dnsSubdomain } from '../../admission/names';
import { Backups, MemberData } from '../bucket/backups';
import { Bucket } from '../bucket/bucket';
import { checkBucket } from '../bucket/check-bucket';
import { checkBackupOptions, checkChoice, requireInitialData } from '../bucket/check-options';
import { FromBackupsOptions, InitialData } from '../bucket/initial-data';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';
import { requireWholeSize } from '../validation/whole-size';

export type Source = FromBackupsOptions & { readonly bucket: Bucket };

const isTexts = (value: unknown): boolean => Array.isArray(value) && value.every((each) => typeof each === 'string');

export function checkVolumeBackups(where: Construct, backups: Backups): void {
  checkBackupOptions(where, backups);
  if (backups._inClaim !== undefined)
    refuse(where, 'backups goes to a PVC', 'volumes are backed up only to a bucket', 'Write Backups.toBucket');
  checkStore(where, 'backups', backups._bucket);
  const { command, dataPath, immutablePaths = [], members, scratchClaim, snapshotStorage, verify } = backups._options;
  if (!isTexts(immutablePaths) || (command !== undefined && (!isTexts(command) || !command[0]))) {
    const instead = "Write them like command: ['snapshot', '/backup'] and immutablePaths: ['/data/uploads']";
    refuse(where, 'the command or the immutablePaths of backups are empty or no list', 'nothing could run', instead);
  }
  if (command === undefined && immutablePaths.length === 0) {
    refuse(
      where,
      'backups does not say what makes a copy consistent',
      'a copy of the files of a running server looks like a backup, and may not open',
      "Write a command that writes a snapshot to /backup. For files that never change once they are written, write immutablePaths: ['/data/uploads']",
    );
  }
  for (const path of immutablePaths) checkPath(where, 'immutablePaths', path);
  if (dataPath !== undefined) checkPath(where, 'dataPath', dataPath);
  if (members !== undefined && !Object.values(MemberData).includes(members))
    refuse(
      where,
      `the members of backups are ${members}`,
      'that is not known',
      'Write MemberData.SAME or MemberData.OWN',
    );
  requireWholeSize(where, 'the snapshotStorage of backups', snapshotStorage);
  if (command === undefined) refuseUnused(where, 'backups', { dataPath, snapshotStorage }, 'there is no command');
  refuseUnused(where, 'backups', { scratchClaim }, 'restic reads the volumes themselves');
  refuseUnused(where, 'verify', { storage: verify?.storage }, 'it reads the files without storing them');
}

export function sourceOf(where: Construct, initialData: InitialData): Source {
  requireInitialData(where, initialData);
  const spec = initialData._spec;
  if (spec.source !== 'backups') {
    const instead = 'Write InitialData.fromBackups(bucket), and choose with name, namespace and time';
    return refuse(
      where,
      'initialData names a file, a PVC or a server',
      'volumes are restored only from their backups',
      instead,
    );
  }
  checkBucket(where, 'initialData', spec.bucket);
  checkStore(where, 'initialData', spec.bucket);
  requireName(where, 'the encryptionSecretName of initialData', spec.encryptionSecretName, dnsSubdomain);
  checkChoice(where, spec);
  const { history, scheduling, scratchClaim } = spec;
  refuseUnused(where, 'initialData', { history }, 'a backup of volumes is chosen by its time');
  refuseUnused(where, 'initialData', { scheduling, scratchClaim }, 'each pod restores its own volumes');
  return spec;
}

function refuseUnused(where: Construct, property: string, options: object, why: string): void {
  const [name] = Object.entries(options).find(([, value]) => value !== undefined) ?? [];
  if (name !== undefined) refuse(where, `${property} has ${name}`, why, `Leave ${name} out`);
}

/** The scripts take one path in each line, and restic takes some of them as patterns. */
export function checkPath(where: Construct, option: string, path: string): void {
  if (path.startsWith('/') && !/[*?[\]\\\p{Cc}]/u.test(path) && !path.split('/').includes('..')) return;
  refuse(
    where,
    `${option} has ${JSON.stringify(path)}`,
    'a backup takes whole directories, by the paths that the server knows',
    "Write an absolute path without wildcards, such as '/data/uploads'",
  );
}

function checkStore(where: Construct, property: string, { _spec: spec }: Bucket): void {
  if (spec.endpoint === undefined || spec.store === 's3') return;
  if (spec.store === 'azure' && azureSuffix(spec.account, spec.endpoint) !== undefined) return;
  refuse(
    where,
    `the bucket in ${property} has an endpoint`,
    'restic takes only the endpoints of S3, and the endpoints of Azure that begin with https://ACCOUNT.blob.',
    'Leave the endpoint out, or use the store through Bucket.s3',
  );
}
