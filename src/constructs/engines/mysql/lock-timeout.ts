import { findSetting } from './sizes';
import { LOCK_SECONDS, MIGRATOR_SUFFIX } from '../../toolkit/logins/lock-timeout';

type Settings = { readonly [name: string]: string };

const ACCOUNT_END = `${MIGRATOR_SUFFIX}@%`;

/**
 * An account has no settings in MySQL and MariaDB. So each session looks at its name, which works with every driver.
 * Without the cast, MySQL has a decimal number, refuses it, and closes each connection.
 */
const LIMIT_LOCK_WAITS =
  `SET SESSION lock_wait_timeout = CAST(IF(RIGHT(CURRENT_USER(), ${ACCOUNT_END.length}) = '${ACCOUNT_END}', ` +
  `LEAST(${LOCK_SECONDS}, @@lock_wait_timeout), @@lock_wait_timeout) AS UNSIGNED)`;

/** Adds the timeout of migrations to the settings of a server, before the user's own `init_connect`. */
export function withLockTimeout(settings: Settings): Settings {
  const own = findSetting(settings, 'init_connect');
  const others = Object.entries(settings).filter(([name]) => findSetting({ [name]: '' }, 'init_connect') === undefined);
  return { ...Object.fromEntries(others), init_connect: own ? `${LIMIT_LOCK_WAITS}; ${own}` : LIMIT_LOCK_WAITS };
}
