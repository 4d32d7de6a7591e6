import { isDeepStrictEqual } from 'util';
import { Construct } from 'constructs';
import { DatabaseRole } from './database-role';
import { PasswordOptions } from '../model/options/accounts-options';
import { factoryCallOf } from '../validation/factory-call';
import { refuse } from '../validation/refuse';

const OPTIONS = ['credentials', 'passwordVersion', 'oldestPasswordVersion'] as const;

/** Two equal calls of a factory, such as `Credentials.fromSecretName`, mean the same password. */
const comparable = (value: object | number): unknown => (typeof value === 'object' && factoryCallOf(value)) || value;

/** @throws if a further database of an owner gives other options for the password than the first database */
export function requireSamePassword(
  where: Construct,
  owner: DatabaseRole,
  database: string,
  options: PasswordOptions,
): void {
  for (const name of OPTIONS) {
    const first = owner._password[name];
    if (isDeepStrictEqual(comparable(options[name] ?? first), comparable(first))) continue;
    refuse(
      where,
      `the databases '${owner.databaseName}' and '${database}' share the role '${owner.name}', and differ in ${name}`,
      'a role has one password, in all databases of these servers',
      `Write the same ${name} for both databases, or only for '${owner.databaseName}'`,
    );
  }
}
