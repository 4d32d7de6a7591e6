/** The checks of declarations that only some engines support. */
import { Construct } from 'constructs';
import { asBuiltIn } from '../toolkit/base/built-in-engine';
import { DatabaseRole } from './database-role';
import { DeclaredDatabase } from './declarations';
import { AccountSupport, Locale } from '../model/contract/account-support';
import { DatabaseEngine } from '../model/contract/database-engine';
import { DatabaseRequest } from '../model/contract/request-and-tasks';
import { Access, RoleAttribute } from '../model/options/accounts-options';
import { requireAccountName } from '../toolkit/logins/application-databases';
import { refuse } from '../validation/refuse';

/** For servers that have no `AccountSupport`. */
export function refuseAccounts(where: Construct, engine: DatabaseEngine, request: DatabaseRequest): never {
  const why = 'they would not exist';
  const step = asBuiltIn(engine)?.stepToAccounts?.(request);
  if (step !== undefined) {
    const wrong = `these servers of ${engine.applicationName} do not apply databases and roles while they run`;
    refuse(where, wrong, why, `First ${step}`);
  }
  const instead = asBuiltIn(engine)?.databases
    ? "Write them in the engine's option databases, and connect with database(name).connect(workload)"
    : 'Give clients the address from clientHost, and name them in clients';
  return refuse(
    where,
    `the engine ${engine.applicationName} cannot apply databases and roles to running servers`,
    why,
    instead,
  );
}

export function requireOneDatabase(
  where: Construct,
  support: AccountSupport,
  role: DatabaseRole,
  database: string,
): void {
  const other = [...role._grants.keys()].find((each) => each !== database);
  if (other === undefined || !support.hasOneDatabasePerRole) return;
  refuse(
    where,
    `the role '${role.name}' has the databases '${other}' and '${database}'`,
    `in ${support.naming.engine}, a user belongs to one account`,
    `Give '${database}' a role of its own`,
  );
}

export function requireLevel(where: Construct, { access: levels, naming }: AccountSupport, access: Access): void {
  if (levels.includes(access)) return;
  refuse(
    where,
    `a role has the access ${access}`,
    `${naming.engine} has no such level`,
    `Write one of ${levels.map((each) => `Access.${each.toUpperCase().replace('-', '_')}`).join(', ')}`,
  );
}

export function requireExtension(where: Construct, support: AccountSupport, name: string, version?: string): void {
  const { engine, databases } = support.naming;
  if (!support.hasExtensions) {
    refuse(where, `a database has the extension '${name}'`, `${engine} has no extensions`, 'Leave extensions out');
  }
  requireAccountName(where, 'extension', name, engine, { maxLength: databases.maxLength });
  if (version !== undefined) requireAccountName(where, 'version', version, engine, {});
}

/** A language, with a script or a region. */
const ICU_LOCALE = /^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-\d{3})?$/;
const LIBC_LOCALE = /^(C|[a-z]{2,3}_[A-Z]{2})(\.(UTF|utf)-?8)?(@[a-z]{1,20})?$/;

export function parseLocale(where: Construct, support: AccountSupport, name: string): Locale {
  const wrong = `a database has the locale '${name}'`;
  if (!support.hasLocales) refuse(where, wrong, `${support.naming.engine} has no such option`, 'Leave locale out');
  if (ICU_LOCALE.test(name)) return { provider: 'icu', name };
  if (LIBC_LOCALE.test(name)) return { provider: 'libc', name };
  const instead = "Write 'C', a UTF-8 locale of the image such as 'en_US.utf8', or a language tag such as 'de-DE'";
  return refuse(where, wrong, 'it cannot be declared in that form', instead);
}

export function requirePublication(where: Construct, support: AccountSupport, name: string): void {
  const { engine, databases } = support.naming;
  if (!support.hasPublications) {
    refuse(where, `a database has the publication '${name}'`, `${engine} has none`, 'Leave publications out');
  }
  requireAccountName(where, 'publication', name, engine, { maxLength: databases.maxLength });
}

export function requireAttribute(where: Construct, support: AccountSupport, attribute: RoleAttribute): void {
  const known = Object.values(RoleAttribute);
  const wrong = `a role has the attribute ${attribute}`;
  if (!support.hasAttributes) refuse(where, wrong, `${support.naming.engine} has none`, 'Leave attributes out');
  if (!known.includes(attribute)) refuse(where, wrong, 'it cannot be declared', `Write any of ${known.join(', ')}`);
}

/** @throws if a database has the whole server, and the engine or another database does not allow that */
export function requireSoleUse(where: Construct, support: AccountSupport, all: readonly DeclaredDatabase[]): void {
  const whole = all.find(({ isWholeServer }) => isWholeServer);
  if (!whole) return;
  const wrong = `the database '${whole.name}' has the whole server`;
  if (!support.hasPrefixes) refuse(where, wrong, 'that is only for Valkey and Redis', 'Leave wholeServer out');
  const other = all.find((each) => each !== whole);
  if (!other) return;
  refuse(
    where,
    wrong,
    `it could read and delete the keys of '${other.name}'`,
    "Give each its own servers. Or write wholeServer: false for each, and prefix an application's keys with 'NAME:'",
  );
}
