import { Construct } from 'constructs';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { DatabaseEngine } from '../model/contract/database-engine';
import { refuse } from '../validation/refuse';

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
