import { escaped, file } from './configuration';
import * as kplus from '../../kplus';
import { ApplicationDatabase, Naming } from '../../model/contract/account-support';
import { passwordOf, requireDatabases, userOf } from '../../toolkit/logins/application-databases';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

const CLICKHOUSE_NAMING: Naming = {
  engine: 'ClickHouse',
  // File names contain the names of the database and the table, in 255 bytes at most.
  databases: { reserved: /^(default|system|information_schema|_temporary_and_external_tables)$/i, maxLength: 63 },
  roles: {
    // In the file with the users, `include` is an instruction.
    reserved: /^(default|include)$/,
    maxLength: 63,
    // Each user is an XML element of that file.
    only: {
      pattern: /^[A-Za-z_][\w-]*$/,
      description: 'letters, underscores and, but for the first, digits and hyphens',
    },
  },
};

/**
 * All rights in a database. ALL would also include rights to users and named collections with the name of the database:
 * https://github.com/ClickHouse/ClickHouse/blob/master/src/Access/Common/AccessType.h
 */
const EVERYTHING =
  'SHOW, SELECT, INSERT, ALTER, CREATE, DROP, UNDROP TABLE, TRUNCATE, OPTIMIZE, BACKUP, SYSTEM, dictGet';

const quoted = (name: string): string => escaped(`\`${name.replace(/[\\`]/g, '\\$&')}\``);

/**
 * The users of applications, in the variable USERS, which the file with the users includes. Kubernetes expands the
 * passwords in it, because some images have no shell.
 *
 * They are not in the file itself. Running servers reload that file, but get the variables with the passwords only
 * after a restart. Until then, everybody could log in.
 */
export function clickhouseUsers(
  workload: StatefulWorkload,
  databases: readonly ApplicationDatabase[],
): { [name: string]: kplus.EnvValue } {
  if (databases.length === 0) return {};
  requireDatabases(workload, databases, CLICKHOUSE_NAMING);
  const users = [...new Set(databases.map(userOf))].map((user, index) => {
    const own = databases.filter((database) => userOf(database) === user);
    const variable = `USER_${index + 1}_PASSWORD`;
    const grants = [...own.map(({ name }) => `${EVERYTHING} ON ${quoted(name)}.*`), 'CLUSTER ON *.*'];
    return {
      password: [variable, passwordOf(workload, own[0])],
      element: `<${user}><password><![CDATA[$(${variable})]]></password><grants>${grants
        .map((grant) => `<query>GRANT ${grant.replace(/\$/g, '$$$$')}</query>`)
        .join('')}</grants></${user}>`,
    };
  });
  return {
    ...Object.fromEntries(users.map(({ password }) => password)),
    ...values({ USERS: users.map(({ element }) => element).join('\n') }),
  };
}

/** Creates the databases before a server opens its ports: https://clickhouse.com/docs/operations/startup-scripts */
export function databasesFile(databases: readonly ApplicationDatabase[]): string {
  const scripts = databases.map(
    ({ name }) => `    <database><query>CREATE DATABASE IF NOT EXISTS ${quoted(name)}</query></database>\n`,
  );
  return file(`  <startup_scripts>\n${scripts.join('')}  </startup_scripts>`);
}
