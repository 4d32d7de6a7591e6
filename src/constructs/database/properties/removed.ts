/** JavaScript would ignore a property that the API no longer has, and the database would lose its backups or passwords. */
import { IConstruct } from 'constructs';
import { Defaults } from '../../model/options/defaults';
import { StatefulDatabaseProps } from '../../model/stateful-database-props';
import { asBuiltIn } from '../../toolkit/base/built-in-engine';
import { factoryCallOf } from '../../validation/factory-call';
import { refuse } from '../../validation/refuse';

const STEPS = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/update-the-library.md';

const REMOVED = [
  ['the database', 'backup', 'backups: Backups.toClaim(claim, options), or Backups.toBucket(bucket)'],
  ['the database', 'restore', 'initialData, such as InitialData.fromBackups(bucket)'],
  ['the database', 'credentialsSecretName', 'credentials: Credentials.fromSecretName(name)'],
  ['the database', 'credentialsSecretKeys', 'credentials: Credentials.fromSecretName(name, keys)'],
  ['backups', 'objectStore', 'backups: Backups.toBucket(bucket)'],
  ['the engine', 'archive', 'backups: Backups.toBucket(bucket)'],
  [
    'the engine',
    'databases',
    'addDatabase(name, { credentials: Credentials.fromSecretName(secret) }) for each entry, and for PostgreSQL superuserAccess: false',
  ],
] as const;

export function refuseRemovedProperties(where: IConstruct, props: StatefulDatabaseProps): void {
  // In JavaScript, a member that the enum has lost is undefined.
  if ('defaults' in props && props.defaults !== Defaults.V1_7) {
    const why = 'there is one set of defaults, and it may differ from what this database has had';
    refuse(where, 'defaults names a version that does not exist', why, `Leave it out, and run plan: ${STEPS}`);
  }
  const options = factoryCallOf(props.engine)?.args;
  const owners = {
    'the database': props,
    'backups': props.backups?._options,
    // The engines without addDatabase still have the option databases.
    'the engine': asBuiltIn(props.engine)?.databases ? undefined : options,
  };
  for (const [owner, name, instead] of REMOVED) {
    if (Reflect.get(owners[owner] ?? {}, name) === undefined) continue;
    refuse(
      where,
      `${owner} has ${name}, which no longer exists`,
      'it would have no effect',
      `Write ${instead}: ${STEPS}`,
    );
  }
}
