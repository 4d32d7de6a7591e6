import { SQL_DIALECT } from './sql-dialect';
import { Duration } from 'cdk8s';
import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { AccountSupport } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { Access } from '../../model/options/accounts-options';
import { script } from '../../scripts/script';
import { clientTask } from '../../toolkit/dumps/backup-task';
import { shortName } from '../../toolkit/images/default-image';
import { LOCK_SECONDS } from '../../toolkit/logins/lock-timeout';
import { addExporter, leavesIdsToPlatform } from '../../toolkit/metrics/exporter';
import { CERTIFICATES, Server, startupAttempts } from '../../toolkit/server/server';
import { plannedMemory } from '../../toolkit/sizing/sizes';
import { warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { demandsTls, unlessOwnTls } from '../../toolkit/tls/issuance';

/** The account of the exporter. It has no password: the server checks the system user at its socket. */
export const EXPORTER_ACCOUNT = 'nobody@localhost';

/** The user of the scripts and probes of an asynchronous server, at localhost. */
export const LOCAL_USER = 'mysql.local';

/** @param service the Service for writes */
export const mysqlAccounts = (
  workload: StatefulWorkload,
  request: DatabaseRequest,
  { client, service, naming }: Pick<AccountSupport, 'naming'> & { client: string; service: string },
): AccountSupport => ({
  naming,
  access: Object.values(Access),
  sqlRunner: {
    script: script('mysql/migrate-with-retries.sh', { client, lock_seconds: LOCK_SECONDS }),
    dialect: SQL_DIALECT,
  },
  knowsMigratorsBy: 'name',
  check: clientTask(workload, request, script('mysql/check.sh', { client }), service),
});

/** Values of scripts: the accounts that no backup has. */
export const OWN_ACCOUNTS = { exporter_account: EXPORTER_ACCOUNT, local_user: LOCAL_USER };

/** The backup of MySQL or MariaDB, by the name of its client program. */
export const backupScript = (client: string, writeService = 'read-write'): string =>
  script('mysql/backup.sh', { client, ...OWN_ACCOUNTS, write_service: writeService });

export const restoreScript = (client: string): string => script('mysql/restore.sh', { client, ...OWN_ACCOUNTS });

const SOCKET = '/run/mysqld';

/**
 * Adds the exporter, and sets METRICS for the scripts of the server, which create its account.
 *
 * @see https://github.com/prometheus/mysqld_exporter
 */
export function addMysqlExporter(workload: StatefulWorkload, image: string | undefined, ...options: string[]): number {
  const metrics = leavesIdsToPlatform(workload) ? 'same-user' : 'true';
  workload.containers[0].env.addVariable('METRICS', kplus.EnvValue.fromValue(metrics));
  // These collectors need the right PROCESS, which also shows the statements of all users.
  const without = ['--no-collect.info_schema.innodb_cmp', '--no-collect.info_schema.innodb_cmpmem'];
  const command = ['sh', '-c', script('mysql/exporter.sh', { socket_folder: SOCKET }), 'sh'];
  return addExporter(workload, {
    image: image ?? HELPERS.mysqlExporter.image,
    command,
    args: [...without, ...options],
    port: 9104,
    socket: SOCKET,
  });
}

/**
 * Settings of MySQL and MariaDB for encryption. By default, each server creates a certificate that clients cannot
 * verify.
 */
export function encryption(request: DatabaseRequest): { [name: string]: string } {
  if (!request.tls) return {};
  return {
    ssl_ca: `${CERTIFICATES}/ca.crt`,
    ssl_cert: `${CERTIFICATES}/tls.crt`,
    ssl_key: `${CERTIFICATES}/tls.key`,
    ...(demandsTls(request) && { require_secure_transport: 'ON' }),
  };
}

export const issuanceWith = (configuration: object = {}): Issuance | undefined =>
  unlessOwnTls(Object.keys(configuration), /^(loose[-_])?(skip[-_])?ssl([-_](ca|cert|key))?$/i, { isOptional: true });

/**
 * With a binary log or Galera, only root may create triggers and functions. That guards replicas that repeat
 * statements, and not those which get rows: https://dev.mysql.com/doc/refman/8.4/en/stored-programs-logging.html
 */
export const STORED_PROGRAMS = { loose_log_bin_trust_function_creators: 'ON' };

/**
 * A sixteenth of the memory limit for the internal temporary tables of MySQL; more of them go to disk. By default they
 * may take a gibibyte or more: https://dev.mysql.com/doc/refman/8.4/en/internal-temporary-tables.html
 */
export function temporaryTables(request: DatabaseRequest): { [name: string]: string } {
  const memory = plannedMemory(request);
  return memory ? { temptable_max_ram: `${Math.max(16, Math.floor(memory / 12))}M` } : {};
}

/**
 * Warns of the images of MariaDB that are built on Red Hat's UBI.
 *
 * @see https://github.com/MariaDB/mariadb-docker/blob/master/11.8-ubi/Dockerfile
 */
export function warnOfUbi(workload: StatefulWorkload, { image }: DatabaseRequest): void {
  const [, version, release] = /^mariadb:((.*)-ubi\d*)$/.exec(shortName(image)) ?? [];
  if (version === undefined) return;
  warn(
    workload,
    `the MariaDB version is '${version}'`,
    `that image has no directory ${SOCKET}, and Galera at another path,` +
      ' so no server starts unless you provide for both',
    `Write '${release}'`,
  );
}

/**
 * Probes for MySQL and MariaDB. They share the CPU limit with all clients, so their timeouts are long: a server is
 * restarted if it has not answered for two minutes.
 *
 * @param alive a shell command that succeeds if the server runs
 * @param ready a shell command that succeeds if the server belongs to the majority
 */
export function probes(alive: string, ready: string): Pick<Server, 'startup' | 'liveness' | 'readiness'> {
  const probe = (command: string, period: number, timeout: number, failureThreshold: number): kplus.Probe =>
    kplus.Probe.fromCommand(['sh', '-c', command], {
      periodSeconds: Duration.seconds(period),
      timeoutSeconds: Duration.seconds(timeout),
      failureThreshold,
    });
  return {
    startup: probe(alive, 5, 30, startupAttempts(5)),
    liveness: probe(alive, 30, 30, 4),
    readiness: probe(ready, 5, 10, 3),
  };
}
