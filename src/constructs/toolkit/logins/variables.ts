import { ApiObject } from 'cdk8s';
import { Client, ClientSettings, SecretKey } from '../../model/contract/client';
import { ConnectOptions, VariableNames } from '../../model/options/connect-options';
import { Container, Variable } from '../../render/workloads';
import { VARIABLE_NAME } from '../../pod-parts/client-containers';
import { refuse } from '../../validation/refuse';
import { literal } from '../../pod-parts/container-parts';

/** Most drivers for Node take no path of a CA from a URL: https://nodejs.org/api/cli.html#node_extra_ca_certsfile */
export const NODE_CA_VARIABLE = 'NODE_EXTRA_CA_CERTS';
export const SETTING_NAMES = [
  'host',
  'port',
  'address',
  'database',
  'user',
  'password',
  'caFile',
  'tls',
  'sslMode',
] as const;

export function variable(name: string, source: string | SecretKey): Variable {
  return typeof source === 'string'
    ? { name, value: literal(source) }
    : { name, valueFrom: { secretKeyRef: { key: source.key, name: source.secretName } } };
}

/** The variables that have a value. */
export function variablesFrom(sources: ClientSettings['variables']): Variable[] {
  return Object.entries(sources).flatMap(([name, source]) => (source === undefined ? [] : variable(name, source)));
}

/** The value of each setting that an application can name. */
export function settingValues(
  { database, user, password, authority }: Client,
  { host, port, sslMode }: ClientSettings,
): Record<keyof VariableNames, string | SecretKey | undefined> {
  const encryption = { caFile: authority, tls: String(authority !== undefined), sslMode };
  return { host, port: String(port), address: `${host}:${port}`, database, user, password, ...encryption };
}

/** The settings for which the application has a name. */
export function namedVariables(names: VariableNames, client: Client, settings: ClientSettings): Variable[] {
  const sources = settingValues(client, settings);
  return SETTING_NAMES.flatMap((setting) => {
    const name = names[setting];
    const source = sources[setting];
    return name === undefined || source === undefined ? [] : variable(name, source);
  });
}

/**
 * A variable with a URL, after one with its password.
 *
 * @param password encoded as the driver expects, because the kubelet inserts it as it is
 */
export function urlVariables(name: string, user: string, password: SecretKey, settings: ClientSettings): Variable[] {
  const [start, end] = urlAroundPassword(user, settings);
  return [variable(`${name}_PASSWORD`, password), { name, value: `${start}$(${name}_PASSWORD)${literal(end)}` }];
}

/** The first variable of each name. */
export function uniqueVariables(variables: readonly Variable[]): Variable[] {
  return variables.filter(({ name }, index) => variables.findIndex((each) => each.name === name) === index);
}

/** Appends those variables that the container lacks. */
export function addDefaults(container: Container, variables: readonly Variable[]): void {
  const { env = [] } = container;
  const missing = variables.filter(({ name }) => !env.some((each) => each.name === name));
  container.env = [...env, ...uniqueVariables(missing)];
}

/** @throws unless each name is a valid name of a variable, and stands for one setting */
export function requireVariableNames(object: ApiObject, { url, variables = {} }: ConnectOptions): void {
  if (url !== undefined && !VARIABLE_NAME.test(url)) {
    refuse(
      object,
      `url is '${url}'`,
      'it is the name of the variable that gets the URL',
      "Write a name of letters, digits and underscores, such as url: 'DATABASE_URL'",
    );
  }
  const taken = new Set(url === undefined ? [] : [url, `${url}_PASSWORD`]);
  for (const [setting, name] of Object.entries(variables)) {
    if (name === undefined) continue;
    const wrong = `variables has ${setting}: '${name}'`;
    if (!SETTING_NAMES.some((each) => each === setting)) {
      refuse(object, wrong, 'there is no such setting', `Write any of ${SETTING_NAMES.join(', ')}`);
    }
    if (!VARIABLE_NAME.test(name) || taken.has(name)) {
      const instead = 'Write a name of letters, digits and underscores that no other setting has';
      refuse(object, wrong, 'it is the name of the variable that gets this setting', instead);
    }
    taken.add(name);
  }
}

/** The text of a connection URL before and after its password, which only the cluster knows. */
export function urlAroundPassword(user: string, { host, port, url }: ClientSettings): [start: string, end: string] {
  const { scheme, path = [], parameters = {}, isVerbatim } = url!;
  const address = [`${host}:${port}`, ...path.map(encodeName)].join('/');
  const encode = isVerbatim ? encodeSeparators : encodeValue;
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${encodeURIComponent(key)}=${encode(value!)}`)
    .join('&');
  // JDBC takes the login only as parameters: https://jdbc.postgresql.org/documentation/use/
  if (scheme.startsWith('jdbc:')) {
    return [
      `${scheme}://${address}?password=`,
      `&user=${isVerbatim ? encodeSeparators(user) : encodeName(user)}${query && `&${query}`}`,
    ];
  }
  return [`${scheme}://${encodeName(user)}:`, `@${address}${query && `?${query}`}`];
}

/** A query may have slashes (RFC 3986, section 3.4), and some drivers do not decode the paths in it. */
const encodeValue = (value: string): string => encodeURIComponent(value).replaceAll('%2F', '/');

/** For a driver that decodes nothing. These characters would end the value, or its field in `connection-secrets`. */
export const encodeSeparators = (value: string): string => value.replace(/[&\t\r\n]/g, encodeURIComponent);

/** Keeps a placeholder such as `${STAGE}`, which Flux fills in later. */
const encodeName = (name: string): string => encodeURIComponent(name).replace(/%24%7B(\w+)%7D/g, '$${$1}');
