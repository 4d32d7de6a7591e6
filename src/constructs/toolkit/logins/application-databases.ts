import { Construct } from 'constructs';
import * as kplus from '../../kplus';
import { ApplicationDatabase, Names, Naming } from '../../model/contract/account-support';
import { fillPlaceholders } from '../../validation/placeholders';
import { refuse, warn } from '../../validation/refuse';
import { literal, values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { referencedNames } from '../server/user-variables';

export function userOf({ name, user = name }: ApplicationDatabase): string {
  return user;
}

export function passwordOf(workload: StatefulWorkload, database: ApplicationDatabase): kplus.EnvValue {
  const { credentialsSecretName } = database;
  const id = `Credentials-${credentialsSecretName}`;
  const secret =
    (workload.node.tryFindChild(id) as kplus.ISecret | undefined) ??
    kplus.Secret.fromSecretName(workload, id, credentialsSecretName);
  return secret.envValue('password');
}

/**
 * Environment variables for the scripts of an engine: DATABASES has the number of databases, and DATABASE_1_NAME,
 * DATABASE_1_USER and DATABASE_1_PASSWORD describe the first one.
 */
export function databaseVariables(
  workload: StatefulWorkload,
  databases: readonly ApplicationDatabase[],
  naming: Naming,
): { [name: string]: kplus.EnvValue } {
  if (databases.length === 0) return {};
  requireDatabases(workload, databases, naming);
  const variables = databases.flatMap((database, index): [string, kplus.EnvValue][] => [
    [`DATABASE_${index + 1}_NAME`, kplus.EnvValue.fromValue(literal(database.name))],
    [`DATABASE_${index + 1}_USER`, kplus.EnvValue.fromValue(literal(userOf(database)))],
    [`DATABASE_${index + 1}_PASSWORD`, passwordOf(workload, database)],
  ]);
  return { ...values({ DATABASES: String(databases.length) }), ...Object.fromEntries(variables) };
}

/** @throws if the engine declares no such database */
export function declaredDatabase(
  workload: StatefulWorkload,
  databases: readonly ApplicationDatabase[],
  wanted: string,
): ApplicationDatabase {
  const names = databases.map(({ name }) => name);
  return (
    databases.find(({ name }) => name === wanted) ??
    refuse(
      workload,
      `the engine declares no database '${wanted}'`,
      'the application would have nothing to connect to',
      `${names.length > 0 ? `Write one of ${names.join(', ')}, or add` : 'Add'} it to the databases of the engine`,
    )
  );
}

/** @throws if the engine does not support these databases and roles */
export function requireDatabases(
  workload: StatefulWorkload,
  databases: readonly ApplicationDatabase[],
  naming: Naming,
): void {
  databases.forEach((database, index) => {
    const earlier = databases.slice(0, index);
    if (earlier.some(({ name }) => name === database.name)) {
      refuse(
        workload,
        `there are two databases '${database.name}'`,
        'both would be the same database',
        'Give one of them another name',
      );
    }
    const other = earlier.find(
      (each) => userOf(each) === userOf(database) && each.credentialsSecretName !== database.credentialsSecretName,
    );
    if (other) {
      refuse(
        workload,
        `the role '${userOf(database)}' has two Secrets`,
        'a role has one password',
        `Write credentialsSecretName: '${other.credentialsSecretName}' for both`,
      );
    }
    requireAccountName(workload, 'database', database.name, naming.engine, naming.databases);
    requireAccountName(workload, 'role', userOf(database), naming.engine, naming.roles);
    warnOfReference(workload, database.name);
    warnOfReference(workload, userOf(database));
  });
}

function warnOfReference(workload: StatefulWorkload, name: string): void {
  if (referencedNames(name).length === 0) return;
  warn(
    workload,
    `a database or role is called '${name}'`,
    'servers, tasks and clients have to agree on it, so no variable is expanded in it',
    'Write the name itself',
  );
}

/** @throws if the engine does not allow this name for a database, role or extension */
export function requireAccountName(where: Construct, kind: string, name: string, engine: string, names: Names): void {
  if (names.reserved?.test(name)) {
    refuse(
      where,
      `a ${kind} for an application is called '${name}'`,
      `${engine} or this library uses that name itself`,
      'Write another name',
    );
  }
  const { maxLength = Infinity, without = '', only } = names;
  const filled = name.includes('{') ? fillPlaceholders(name) : name;
  const hasForbidden = [...`\0\t\r\n${without}`].some((character) => filled.includes(character));
  const matches = !only || only.pattern.test(filled);
  if (name !== '' && Buffer.byteLength(filled) <= maxLength && !hasForbidden && matches) return;
  const forbidden = name.includes('\t') ? ', without tabs' : without && `, without any of '${without}'`;
  const characters = only ? `, of ${only.description}` : forbidden;
  const length = maxLength === Infinity ? 'of at least one byte' : `of 1 to ${maxLength} bytes`;
  refuse(
    where,
    `${kind === 'extension' ? 'an' : 'a'} ${kind} is called '${name}'`,
    `${engine} takes names ${length} on one line${characters}`,
    'Write such a name',
  );
}
