import { ClientSettings } from '../../model/contract/client';

/** The text of a connection URL before and after its password, which only the cluster knows. */
export function urlAroundPassword(user: string, { host, port, url }: ClientSettings): [start: string, end: string] {
  const { scheme, path = [], parameters = {} } = url!;
  const address = [`${host}:${port}`, ...path.map(encodeName)].join('/');
  // A query may have slashes (RFC 3986, section 3.4), and some drivers do not decode the paths in it.
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${encodeURIComponent(value!).replaceAll('%2F', '/')}`)
    .join('&');
  // JDBC takes the login only as parameters: https://jdbc.postgresql.org/documentation/use/
  if (scheme.startsWith('jdbc:')) {
    return [`${scheme}://${address}?password=`, `&user=${encodeName(user)}${query && `&${query}`}`];
  }
  return [`${scheme}://${encodeName(user)}:`, `@${address}${query && `?${query}`}`];
}

/** Keeps a placeholder such as `${STAGE}`, which Flux fills in later. */
const encodeName = (name: string): string => encodeURIComponent(name).replace(/%24%7B(\w+)%7D/g, '$${$1}');
