import * as kplus from '../../kplus';
import { ApplicationDatabase, Naming } from '../../model/contract/account-support';
import { databaseVariables, userOf } from '../../toolkit/logins/application-databases';
import { refuse } from '../../validation/refuse';
import { values } from '../../workload/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The name of an account appears in subjects, in file paths, and in the protocol between servers. */
export const NATS_NAMING: Naming = {
  engine: 'NATS',
  databases: { reserved: /^(APPLICATIONS|SYSTEM)$/, without: ' \t./*>"$' },
  roles: { reserved: /^(application|system)$/, without: "'" },
};

/**
 * If a password is invalid, the error message of the server shows only the name of this variable, so it has to explain
 * itself.
 */
const loginOf = (index: number): string => `LOGIN_${index + 1}_WITHOUT_SINGLE_QUOTES`;

/**
 * The logins of applications, in the syntax of the configuration.
 *
 * The user comes after the password. A password with a single quote therefore breaks the syntax, and the server refuses
 * it; otherwise the part before the quote would become the password.
 */
export function natsVariables(
  workload: StatefulWorkload,
  databases: readonly ApplicationDatabase[],
): { [name: string]: kplus.EnvValue } {
  const variables = databaseVariables(workload, databases, NATS_NAMING);
  const users = databases.map(userOf);
  const shared = databases.find((_, index) => users.indexOf(users[index]) < index);
  if (shared) {
    refuse(
      workload,
      `the role '${userOf(shared)}' has two databases`,
      'NATS would not start, because a user belongs to one account',
      `Write another user for '${shared.name}'`,
    );
  }
  const logins = databases.map((_, index) => [
    loginOf(index),
    `{ password: '$(DATABASE_${index + 1}_PASSWORD)', user: '$(DATABASE_${index + 1}_USER)' }`,
  ]);
  return { ...variables, ...values(Object.fromEntries(logins)) };
}

/** The accounts of applications, as lines of the configuration. */
export function natsAccounts(databases: readonly ApplicationDatabase[]): string {
  return databases
    .map(({ name }, index) => `  "${name}" { jetstream: enabled, users: [$${loginOf(index)}] }\n`)
    .join('');
}
