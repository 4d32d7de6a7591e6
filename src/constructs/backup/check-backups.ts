import { Construct } from 'constructs';
import { Backups } from '../bucket/backups';
import { checkBackupOptions, volumeOptionOf } from '../bucket/check-options';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { DatabaseEngine } from '../model/contract/database-engine';
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { refuse } from '../validation/refuse';
import { requireWhole } from '../validation/require';

/** @throws if the property `backups` cannot work */
export function checkBackups(where: Construct, backups: Backups, engine: DatabaseEngine): void {
  checkBackupOptions(where, backups);
  refuseVolumeOptions(where, backups, engine);
  if (backups._inClaim === undefined) return checkBucketBackups(where, backups, engine);
  requireClaim(where, 'backups', backups._inClaim.claim);
  requireWhole(where, 'the keep of backups', backups._options.keep, 1);
}

function refuseVolumeOptions(where: Construct, backups: Backups, engine: DatabaseEngine): void {
  const option = volumeOptionOf(backups);
  if (option === undefined) return;
  const why = `the engine ${engine.applicationName} is not backed up by a copy of its volumes`;
  refuse(where, `backups has ${option}`, why, `Leave ${option} out`);
}

function checkBucketBackups(where: Construct, { _options }: Backups, engine: DatabaseEngine): void {
  const { retention, scratchClaim } = _options;
  checkScratchClaim(where, 'backups', scratchClaim, engine, profileOf(engine).backups.method === 'continuous');
  if (retention !== undefined && !isBuiltIn(engine)) {
    refuse(
      where,
      `backups has a retention, and the engine ${engine.applicationName} is not one of this library`,
      'its backups name no history, so none would expire',
      'Leave retention out, and give the bucket a lifecycle rule',
    );
  }
}

/** @throws if a program without types gives something else, such as a name */
export function requireClaim(where: Construct, property: string, claim: kplus.IPersistentVolumeClaim): void {
  if (claim?.name !== undefined) return;
  refuse(
    where,
    `the claim in ${property} is no PersistentVolumeClaim`,
    'the Job would have no volume',
    'For one that exists, write PersistentVolumeClaim.fromClaimName(chart, id, name)',
  );
}

/** @throws if the engine needs a claim beside a bucket and has none, or would not use the one that it has */
export function checkScratchClaim(
  where: Construct,
  property: string,
  claim: kplus.IPersistentVolumeClaim | undefined,
  engine: DatabaseEngine,
  isContinuous: boolean,
): void {
  if (claim === undefined && profileOf(engine).backups.method === 'snapshots') {
    refuse(
      where,
      `${property} has no scratchClaim`,
      `the servers of ${engine.applicationName} write and read snapshots only in a directory that all of them share`,
      'Write a scratchClaim with the access mode ReadWriteMany',
    );
  }
  if (claim === undefined) return;
  requireClaim(where, property, claim);
  if (!isContinuous) return;
  refuse(
    where,
    `${property} has a scratchClaim`,
    'PostgreSQL with failover streams its backups, so nothing would mount that PVC',
    'Leave scratchClaim out',
  );
}
