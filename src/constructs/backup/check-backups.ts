import { Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { checkBucket } from './check-bucket';
import { dnsSubdomain } from '../../admission/names';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { DatabaseEngine } from '../model/contract/database-engine';
import { Backups, VerifyOptions } from '../model/options/backups';
import { Bucket } from '../model/options/bucket';
import { refuse } from '../validation/refuse';
import { requireName, requireSeconds, requireWhole } from '../validation/require';

/** @throws if the property `backups` cannot work */
export function checkBackups(where: Construct, backups: Backups, engine: DatabaseEngine): void {
  if (backups._options === undefined) {
    refuse(where, 'backups is no Backups', 'nothing would be backed up', 'Write backups: Backups.toBucket(bucket)');
  }
  checkVerifyKey(where, backups._options.verify, backups._bucket);
  const { keep, timeout } = backups._options;
  requireSeconds(where, 'the timeout of backups', timeout);
  requireWhole(where, 'the timeout of backups', timeout?.toSeconds(), 1);
  if (backups._inClaim === undefined) return checkBucketBackups(where, backups, engine);
  requireClaim(where, 'backups', backups._inClaim.claim);
  requireWhole(where, 'the keep of backups', keep, 1);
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

function checkBucketBackups(where: Construct, { _bucket, _options }: Backups, engine: DatabaseEngine): void {
  const { encryptionSecretName, retention, scratchClaim } = _options;
  checkBucket(where, 'backups', _bucket);
  requireName(where, 'the encryptionSecretName of backups', encryptionSecretName, dnsSubdomain);
  checkScratchClaim(where, 'backups', scratchClaim, engine, profileOf(engine).backups.method === 'continuous');
  if (retention !== undefined) checkRetention(where, retention, engine);
}

function checkRetention(where: Construct, retention: Duration, engine: DatabaseEngine): void {
  if (!isBuiltIn(engine)) {
    refuse(
      where,
      `backups has a retention, and the engine ${engine.applicationName} is not one of this library`,
      'its backups name no history, so none would expire',
      'Leave retention out, and give the bucket a lifecycle rule',
    );
  }
  const days = retention.toDays({ integral: false });
  if (Number.isInteger(days) && days >= 1) return;
  refuse(
    where,
    `the retention of backups is ${retention.toHumanString()}`,
    'backups expire by whole days',
    'Write at least Duration.days(1)',
  );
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
