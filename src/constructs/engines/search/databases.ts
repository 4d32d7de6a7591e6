import { ApplicationDatabase, Naming } from '../../model/contract/account-support';
import { script } from '../../scripts/script';
import { userOf } from '../../toolkit/logins/application-databases';
import { ZONE_VALUES } from '../../toolkit/server/zone';

/** The API for users and roles in OpenSearch or Elasticsearch. */
export interface SearchSecurity {
  /** The default command of the image. */
  readonly entrypoint: readonly string[];
  /** URL paths of roles and users. */
  readonly roles: string;
  readonly users: string;
  /** The field of a user with its roles. */
  readonly rolesOfUser: string;
  /** The definition of a role with all rights in these indices. */
  readonly role: (indices: readonly string[]) => object;
  /** The definition of a role with `MONITOR_ACTIONS`. */
  readonly monitor: object;
}

const NAMES = {
  pattern: /^[a-z0-9][a-z0-9._-]*$/,
  description: 'lower-case letters, digits, dots, underscores and hyphens',
};

/** https://www.elastic.co/guide/en/elasticsearch/reference/current/indices-create-index.html */
export const searchNaming = (engine: string): Naming => ({
  engine,
  databases: { maxLength: 200, only: NAMES },
  roles: {
    reserved: /^(admin|elastic|kibana|(kibana|logstash|beats|apm)_system|remote_monitoring_user)$/,
    only: NAMES,
  },
});

/** Clients call this first, to find out the product and its version. */
export const LOGIN_ACTION = 'cluster:monitor/main';

/** The requests of the exporter. They return nothing but what it publishes. */
export const MONITOR_ACTIONS = [LOGIN_ACTION, 'cluster:monitor/health', 'cluster:monitor/nodes/stats'];

/** The role of all exporters. Each has a user of its own: this name, a hyphen and the name of its pod. */
export const EXPORTER = 'exporter';

/** The start script, and the definitions of the roles that it creates. */
export function searchStartFiles(
  {
    security: { roles, users, rolesOfUser, role, monitor },
    user,
    password,
    founders,
  }: {
    readonly security: SearchSecurity;
    readonly user: string;
    readonly password: string;
    readonly founders: string;
  },
  databases: readonly ApplicationDatabase[],
  dataFolder: string,
): { [name: string]: string } {
  const indicesOf = (name: string): string[] =>
    databases.filter((each) => userOf(each) === name).flatMap((each) => [each.name, `${each.name}-*`]);
  return {
    ...Object.fromEntries(
      databases.map((database, index) => [`role-${index + 1}.json`, JSON.stringify(role(indicesOf(userOf(database))))]),
    ),
    [`role-${EXPORTER}.json`]: JSON.stringify(monitor),
    'start.sh': script('search/start.sh', {
      ...ZONE_VALUES,
      admin_user: user,
      password_variable: password,
      roles_path: roles,
      users_path: users,
      roles_field: rolesOfUser,
      exporter_role: EXPORTER,
      data_folder: dataFolder,
      founders_variable: founders,
    }),
  };
}
