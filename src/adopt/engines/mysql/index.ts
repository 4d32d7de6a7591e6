/**
 * Bitnami's charts mariadb and mysql. The folder stays as it is: the new primary has the same version and user, and the
 * accounts are in the data. New replicas copy it. The old ones keep their claims, and catch up in a rollback.
 *
 * Sources: libmariadb.sh and libmysql.sh in github.com/bitnami/containers.
 */
import { configurationOf, type Product, type Setting, settingsOf } from './settings';
import { checks, proof, checksScript, SCRIPT } from './steps';
import { compared, parsed } from '../../../images/versions';
import { call, commented, unlessEmpty } from '../../program/code';
import type { SecretKey, ChartWorkload } from '../../release/chart-workload';
import { requireStorage } from '../../release/volumes';
import { type Adopter, CannotAdopt, type AsDatabase } from '../adopter';
import { exactVersion, requireSince, userOf } from '../shared/same-server';

const PRODUCTS = {
  mariadb: { title: 'MariaDB', since: '10.5', triedSince: '10.11' },
  mysql: { title: 'MySQL', since: '5.7', triedSince: '8.0.26' },
};

/** The mount path of the claim in the new pods. */
const VOLUME = '/var/lib/mysql';

export const mariadb: Adopter = { images: ['mariadb'], takeOver: (servers) => takeOver('mariadb', servers) };
export const mysql: Adopter = { images: ['mysql'], takeOver: (servers) => takeOver('mysql', servers) };

function takeOver(product: Product, servers: readonly ChartWorkload[]): AsDatabase {
  const prefix = product.toUpperCase();
  const secondaries = servers.filter((server) => server.take(`${prefix}_REPLICATION_MODE`) === 'slave');
  const primary = primaryOf(
    servers.filter((server) => !secondaries.includes(server)),
    servers,
  );
  const version = exactVersion(primary);
  const { title, since, triedSince } = PRODUCTS[product];
  requireSince(primary, version, since);
  const user = userOf(primary);
  const dataPath = `/bitnami/${product}/data`;
  const { within } = requireStorage(primary, dataPath);
  const settings = settingsOf(primary, product, version);
  const certificate = certificateOf(
    primary,
    ['ssl_cert', 'ssl_key', 'ssl_ca'].map((name) => settings.filter((setting) => setting.name === name).at(-1)?.value),
  );
  const configured = configurationOf(primary, settings);
  const isReplicated = primary.peek(`${prefix}_REPLICATION_MODE`) === 'master';
  const replicas = secondaries.reduce((sum, secondary) => sum + secondary.replicas, 1);
  const configuration: Record<string, string> = {};
  if (within !== 'data') configuration.datadir = `${VOLUME}/${within}`;
  // For replication, the image names the log as the engine does, whatever my.cnf says.
  if (!isReplicated) Object.assign(configuration, binaryLog(product, version, configured));
  if (product === 'mariadb' && (isReplicated || 'log_bin' in configured)) {
    Object.assign(configuration, logDefaults(isReplicated, configured));
  }
  if (!settings.some(({ name }) => name === 'skip_name_resolve')) configuration.skip_name_resolve = 'OFF';
  if (certificate) configuration.require_secure_transport = 'OFF';
  Object.assign(configuration, configured);
  if (isReplicated && 'log_bin' in configured) configuration.log_bin = flaggedLog(primary, prefix);
  const credentials = {
    password: rootPassword(primary, prefix),
    ...(replicas > 1 ? { 'replication-password': replicationPassword(primary, prefix) } : {}),
  };
  for (const secondary of secondaries) markSecondary(secondary, product, version, settings);
  const metrics = servers.map((server) => markImageSettings(server, prefix)).includes(true);
  const copies = Array.from({ length: replicas - 1 }, (_, index) => `${primary.name}-${index + 1}`);
  return {
    primary,
    dataPath,
    engine: call(`Engine.${product}`, { version, asynchronous: true, configuration: unlessEmpty(configuration) }),
    replicas,
    credentials,
    certificate,
    props: { metrics: metrics || undefined, securityContext: commented('The user who owns the files.', { ...user }) },
    roles: Object.fromEntries(servers.map((server) => [server.name, server === primary ? 'read-write' : 'read-only'])),
    ports: { mysql: 3306, ...(metrics ? { metrics: 9104 } : {}) },
    steps: {
      forth: { checks: checks(primary), proof: proof(primary, product, copies) },
      back: {
        proof: proof(
          primary,
          primary.containerName,
          secondaries.flatMap(({ pods }) => pods),
        ),
      },
      files: { [SCRIPT]: checksScript({ product, version, user, dataPath, configuration }) },
    },
    notTried: compared(parsed(version), parsed(triedSince)) < 0 ? `${title} before ${triedSince}` : undefined,
  };
}

function primaryOf(writers: readonly ChartWorkload[], servers: readonly ChartWorkload[]): ChartWorkload {
  const count = writers.reduce((sum, writer) => sum + writer.replicas, 0);
  if (writers.length === 1 && count <= 1) return writers[0];
  throw new CannotAdopt(
    `${servers.map(({ name }) => name).join(' and ')}: ${count} servers accept writes, ` +
      'and the construct has one primary. Give an input with one primary and its secondaries',
  );
}

/** Without replication, MariaDB has no binary log, and MySQL from 8.0 on has one with its default name. */
function binaryLog(product: Product, version: string, configured: object): { [name: string]: string } {
  if ('log_bin' in configured || 'skip_log_bin' in configured) return {};
  return product === 'mysql' && !version.startsWith('5.') && !('disable_log_bin' in configured)
    ? { log_bin: 'binlog' }
    : { skip_log_bin: 'ON' };
}

/** The defaults of MariaDB that the engine changes. For replication, the image sets the last two as the engine does. */
const logDefaults = (isReplicated: boolean, configured: object): { [name: string]: string } => ({
  ...('binlog_expire_logs_seconds' in configured ? {} : { expire_logs_days: '0' }),
  ...(isReplicated ? {} : { binlog_format: 'MIXED', sync_binlog: '0' }),
});

/** Only extra flags come after the `--log-bin` of the image. */
const flaggedLog = (primary: ChartWorkload, prefix: string): string =>
  /--log[-_]bin=(\S+)/.exec(primary.peek(`${prefix}_EXTRA_FLAGS`) ?? '')?.[1] ?? 'mysql-bin';

/** @throws CannotAdopt unless a Secret has the password of `root` */
export function rootPassword(primary: ChartWorkload, prefix: string): SecretKey {
  const password = primary.secret(`${prefix}_ROOT_PASSWORD`);
  if (password !== undefined && (primary.take(`${prefix}_ROOT_USER`) ?? 'root') === 'root') return password;
  throw new CannotAdopt(
    `StatefulSet ${primary.name} has no password for the account root in a Secret, ` +
      'and the construct logs in with it. Give root a password, put it into a Secret, ' +
      'and name that in auth.existingSecret',
  );
}

function replicationPassword(primary: ChartWorkload, prefix: string): SecretKey {
  const password = primary.secret(`${prefix}_REPLICATION_PASSWORD`);
  if (password !== undefined) return password;
  throw new CannotAdopt(
    `StatefulSet ${primary.name} has no password for replication in a Secret. ` +
      'Put it into the Secret that has the password of root',
  );
}

/**
 * Without an authority, the certificate takes its place, which changes nothing for clients that log in with passwords.
 *
 * @param paths of the certificate, its key and the authority
 */
export function certificateOf(
  primary: ChartWorkload,
  paths: readonly (string | undefined)[],
): AsDatabase['certificate'] {
  const [certificate, key, authority] = paths.map((path) => {
    const found = path ? primary.secretAt(path) : undefined;
    if (found !== undefined || !path) return found;
    throw new CannotAdopt(
      `${path} of StatefulSet ${primary.name} does not come from a Secret. ` +
        'Put the certificate into one, and mount that',
    );
  });
  return certificate && key && { 'tls.crt': certificate, 'tls.key': key, 'ca.crt': authority ?? certificate };
}

/** All servers get the settings of the primary. */
function markSecondary(server: ChartWorkload, product: Product, version: string, primary: readonly Setting[]): void {
  const prefix = product.toUpperCase();
  const settings = settingsOf(server, product, version);
  const differing = settings.filter(
    ({ name, value }) => !primary.some((setting) => setting.name === name && setting.value === value),
  );
  for (const { note } of settings.filter((setting) => !differing.includes(setting))) {
    note('replaced', 'the primary has the same');
  }
  for (const { name, note } of differing) {
    if (/^(?:bind_address|server_id|read_only|port)$/.test(name)) note('replaced', 'the construct has its own');
    else note('open', 'all servers get the settings of the primary. If it fits them all, add it to `configuration`');
  }
  const source = 'MASTER_(?:HOST|PORT_NUMBER|ROOT_USER|ROOT_PASSWORD(?:_FILE)?)|REPLICATION_SLAVE_DUMP';
  server.markVariables(
    new RegExp(`${prefix}_(?:${source})`),
    'replaced',
    'the new replicas copy the primary by themselves',
  );
  server.markMounts(/^\/opt\/bitnami\/\w+\/certs$/, 'replaced', 'all servers get the certificate of the primary');
}

/** Marks what the charts of MariaDB, Galera and MySQL have in common. @returns whether the pods have an exporter */
export function markImageSettings(server: ChartWorkload, prefix: string): boolean {
  const variables = (names: string, words: string): void =>
    server.markVariables(new RegExp(`${prefix}_(?:${names})(?:_FILE)?`), 'replaced', words);
  variables(
    'USER|PASSWORD|DATABASE|REPLICATION_USER|REPLICATION_PASSWORD',
    'it was read only for the first start. Accounts and databases are in the data',
  );
  variables('PORT|PORT_NUMBER|DEFAULT_PORT_NUMBER', 'the new servers listen at 3306, and the Services lead there');
  variables('ENABLE_SSL|STARTUP_WAIT_RETRIES|STARTUP_WAIT_SLEEP_TIME', 'only the scripts of the image read it');
  server.markVariables(/MYSQL_CLIENT_CA_FILE/, 'replaced', 'only the scripts of the image read it');
  server.markMounts(/^\/opt\/bitnami\/\w+\/secrets$/, 'replaced', 'the new servers get the passwords as variables');
  server.markMounts(
    /^\/docker-entrypoint-initdb\.d$/,
    'replaced',
    'these scripts ran at the first start, and their results are in the data',
  );
  server.markMounts(
    /^\/docker-entrypoint-startdb\.d$/,
    'open',
    'these scripts no longer run at each start. Run them in a Job',
  );
  server.markContainers(
    /^preserve-logs-symlinks$/,
    'replaced',
    'the new servers write their log to the output of the container',
  );
  server.markContainers(/^volume-permissions$/, 'replaced', 'the files have their owner already');
  const words =
    'the exporter of the construct serves the same port. It does not log in as root, ' +
    'and lacks the extra flags and collectors';
  return server.markContainers(/^metrics$/, 'replaced', words).length > 0;
}
