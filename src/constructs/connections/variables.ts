import { ApiObject } from 'cdk8s';
import { ClientSettings } from './login';
import { Container, Variable } from './workloads';
import { SecretKey } from '../accounts/login';
import { literal } from '../engines/shared/values';
import * as kplus from '../kplus';
import { refuse } from '../validation/refuse';

export function variable(name: string, source: string | SecretKey): Variable {
  return typeof source === 'string'
    ? { name, value: literal(source) }
    : { name, valueFrom: { secretKeyRef: { key: source.key, name: source.secretName } } };
}

/** The variables that the drivers of the engine read. */
export function driverVariables({ variables }: ClientSettings): Variable[] {
  return Object.entries(variables).flatMap(([name, source]) => (source === undefined ? [] : variable(name, source)));
}

/** The same variables, for `envVariables` of cdk8s-plus. */
export function environmentOf(settings: ClientSettings): { [name: string]: kplus.EnvValue } {
  return Object.fromEntries(
    driverVariables(settings).map(({ name, value, valueFrom }) => {
      if (value !== undefined) return [name, kplus.EnvValue.fromValue(value)];
      const { name: secretName, key } = valueFrom!.secretKeyRef!;
      return [name, kplus.EnvValue.fromSecretValue({ secret: { name: secretName } as kplus.ISecret, key })];
    }),
  );
}

/**
 * A variable with a URL, after one with its password.
 *
 * @param password percent-encoded, because the kubelet inserts it as it is
 */
export function urlVariables(name: string, user: string, password: SecretKey, settings: ClientSettings): Variable[] {
  const { host, port, url } = settings;
  const { scheme, path = [], parameters = {} } = url!;
  const segments = path.map((segment) => `/${encodeName(segment)}`).join('');
  // A query may have slashes (RFC 3986, section 3.4), and some drivers do not decode the paths in it.
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${encodeURIComponent(value!).replaceAll('%2F', '/')}`)
    .join('&');
  const userInfo = `${encodeName(user)}:$(${name}_PASSWORD)`;
  return [
    variable(`${name}_PASSWORD`, password),
    { name, value: `${scheme}://${userInfo}@${host}:${port}${segments}${query && `?${query}`}` },
  ];
}

/** Keeps a placeholder such as `${STAGE}`, which Flux fills in later. */
const encodeName = (name: string): string => encodeURIComponent(name).replace(/%24%7B(\w+)%7D/g, '$${$1}');

/**
 * Puts variables before those of a container, which can then refer to them as `$(PGHOST)`.
 *
 * @throws if the container has one of them already
 */
export function addVariables(object: ApiObject, container: Container, variables: readonly Variable[]): void {
  const taken = container.env?.find(({ name }) => variables.some((each) => each.name === name));
  if (taken) {
    refuse(
      object,
      `the container '${container.name}' gets the variable ${taken.name} twice`,
      'one value would hide the other',
      "Remove it from the container. For a second database, write connect(workload, { url: 'OTHER_DATABASE_URL' })",
    );
  }
  container.env = [...variables, ...(container.env ?? [])];
}
