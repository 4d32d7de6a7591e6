import { Construct } from 'constructs';
import { refuse } from '../../../validation/refuse';
import { PostgresqlOptions } from '../options';

const ARCHIVE_PARAMETERS = ['archive_mode', 'archive_command', 'archive_library'];

/** @throws if the options of the engine would take the WAL away from `backups` */
export function requireSoleArchive(where: Construct, { parameters = {} }: PostgresqlOptions): void {
  const name = ARCHIVE_PARAMETERS.find((each) => each in parameters);
  if (name === undefined) return;
  refuse(
    where,
    `there are backups to a bucket, and the parameter ${name}`,
    'the WAL would not reach the bucket',
    `Leave ${name} out`,
  );
}
