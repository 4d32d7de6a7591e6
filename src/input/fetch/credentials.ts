import { UsageError } from '../usage-error';

/** The variable with the logins for `--fetch`. No other login of the user is ever read. */
export const CREDENTIALS = 'CDK8S_STATEFUL_CREDENTIALS';

export interface Login {
  /** Such as `https://ghcr.io`. */
  readonly origin: string;
  readonly user: string;
  readonly password: string;
}

const LOGIN = /^(?<scheme>https?):\/\/(?<user>[^:]+):(?<password>.+)@(?<host>[^@/]+)\/?$/;

/** Parses the format of git-credential-store: `https://USER:PASSWORD@HOST`, here separated by any white space. */
export function parseLogins(value = ''): Login[] {
  const entries = value.match(/\S+/g) ?? [];
  return entries.map((entry, index) => {
    const { scheme, user, password, host } = LOGIN.exec(entry)?.groups ?? {};
    const address = `${scheme}://${host}`;
    if (host === undefined || !URL.canParse(address)) {
      // The entry is not quoted: it has a password.
      throw new UsageError(
        `entry ${index + 1} of ${CREDENTIALS} is not a login, so nothing is fetched: write https://USER:PASSWORD@HOST`,
      );
    }
    return { origin: new URL(address).origin, user: decoded(user), password: decoded(password) };
  });
}

/** A `%` that begins no escape stands for itself. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The scheme has to match, too, so that a change cannot have a password sent without TLS. */
export const loginFor = (url: string, logins: readonly Login[]): Login | undefined =>
  logins.find(({ origin }) => origin === new URL(url).origin);
