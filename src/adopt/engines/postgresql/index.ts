/**
 * The chart `postgresql`, which becomes a standalone server, or with read replicas a database with failover. The data
 * folder stays if an official image has the same release of Debian, and so sorts text in the same way. Otherwise the
 * data are dumped and restored.
 *
 * bitnami/charts, postgresql/templates; bitnami/containers, libpostgresql.sh
 */
import { parametersOf, spellings } from './settings';
import { engineSteps, type OldServer } from './steps';
import { kubectlIn, shellWord } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import { call, commented } from '../../program/code';
import type { SecretKey, ChartWorkload } from '../../release/chart-workload';
import { requireStorage } from '../../release/volumes';
import { type Adopter, CannotAdopt, type AsDatabase } from '../adopter';
import { isYes, takeExporter, versionOf } from '../shared/bitnami';
import { linear } from '../../../manifest/linear';

const DEBIAN: { readonly [release: string]: string } = { 11: 'bullseye', 12: 'bookworm', 13: 'trixie' };

/** The oldest release of the engine, and the one that older data are restored to. */
const OLDEST = 14;
const UPGRADED = 17;

/** The construct derives both from the size of the claim. libpostgresql.sh sets these. */
const OLD_LOG_SIZES = {
  max_wal_size: commented('As before, because the size of the PVC is not known.', '400MB'),
  wal_keep_size: '128MB',
};

export const postgresql: Adopter = {
  images: ['postgresql'],
  takeOver(servers): AsDatabase {
    const primaries = servers.filter(
      (server) => !/^(?:slave|replica)$/.test(server.take(...spellings('REPLICATION_MODE')) ?? ''),
    );
    const [primary] = primaries;
    if (primaries.length !== 1 || primary.replicas > 1) {
      throw new CannotAdopt(
        `${servers[0].name} has ` +
          `${primaries.length === 0 ? 'no primary in the input' : 'several primaries'}, and a StatefulDatabase has ` +
          'one. Give the command the whole release of the primary',
      );
    }
    const all = servers.map(readServer);
    const { old, password, replication, certificate, parameters, hasMetrics } = all[servers.indexOf(primary)];
    noteOtherParameters(
      servers,
      all.map((settings) => settings.parameters),
      parameters,
    );
    const replicas = servers.reduce((sum, server) => sum + server.replicas, 0);
    const [major, minor] = versionOf(primary);
    const release = /-debian-(\d+)/.exec(primary.tag)?.[1] ?? '';
    const debian =
      major >= OLDEST && minor !== undefined && Object.hasOwn(DEBIAN, release) ? Number(release) : undefined;
    const target = major >= OLDEST ? major : UPGRADED;
    if (target !== major) {
      primary.mark(
        ['image'],
        'open',
        `PostgreSQL ${major} gets no fixes, so the data are restored to ${target}. ` +
          'Test your applications and parameters with it',
      );
    }
    const [synchronous, hasFailover] = [spellings('NUM_SYNCHRONOUS_REPLICAS'), replicas > 1];
    const fate = Number(primary.peek(...synchronous) ?? 0) > 1 ? 'open' : 'replaced';
    primary.markVariables(new RegExp(synchronous.join('|')), fate, 'with failover, each commit waits for one standby');
    const isEncrypted = certificate !== undefined;
    const steps = engineSteps(primary, old, { major: target, debian, isEncrypted, parameters, replicas });
    const names = certificate && hasFailover ? [certificateCheck(primary, certificate['tls.crt'])] : [];
    return {
      primary,
      dataPath: old.data,
      engine: call('Engine.postgresql', {
        version:
          debian === undefined
            ? `${target}-trixie`
            : commented(
                'Another release of Debian sorts text differently, and breaks the indexes.',
                `${major}.${minor}-${DEBIAN[debian]}`,
              ),
        standalone: hasFailover ? undefined : true,
        parameters: {
          jit: commented('As before: the old image has no compiler for queries.', 'off'),
          ...(requireStorage(primary, old.data).spec === undefined && OLD_LOG_SIZES),
          ...parameters,
        },
      }),
      replicas,
      credentials: {
        'password': password,
        'replication-password': replication ?? { secret: password.secret, key: 'replication-password' },
      },
      generated: replication ? [] : ['replication-password'],
      certificate: certificate && {
        ...certificate,
        ...(names.length > 0 && { 'ca.crt': { ...certificate['tls.crt'], key: 'ca.crt' } }),
      },
      props: { metrics: hasMetrics || undefined },
      roles: Object.fromEntries(
        servers.map((server) => [server.name, server === primary ? 'read-write' : 'read-only']),
      ),
      ports: {
        'tcp-postgresql': 5432,
        'postgresql': 5432,
        ...(hasMetrics && { 'http-metrics': 9187, 'metrics': 9187 }),
      },
      steps: { ...steps, forth: { ...steps.forth, checks: [...steps.forth.checks!, ...names] } },
      notTried: [
        target >= 18 && 'PostgreSQL 18 and later',
        names.length > 0 && 'replicas with TLS',
        hasFailover && debian === undefined && 'a dump of a release with replicas',
      ].find((kind) => kind !== false),
    };
  },
};

interface Settings {
  readonly old: OldServer;
  readonly password: SecretKey;
  readonly replication?: SecretKey;
  readonly certificate?: { readonly [key: string]: SecretKey };
  readonly parameters: { readonly [name: string]: string };
  readonly hasMetrics: boolean;
}

function readServer(server: ChartWorkload): Settings {
  const variables = (names: string): RegExp => new RegExp(`POSTGRES(?:QL)?_(?:${names})`);
  if (isYes(server.take('POSTGRESQL_ENABLE_LDAP'))) {
    throw new CannotAdopt(
      `the clients of ${server.name} log in through LDAP, and the construct knows only passwords. ` +
        'Give their roles passwords first',
    );
  }
  const volume = server.take('POSTGRESQL_VOLUME_DIR') ?? '/bitnami/postgresql';
  const data = server.take('POSTGRESQL_DATA_DIR', 'PGDATA') ?? `${volume}/data`;
  const user = server.peek('POSTGRESQL_USERNAME', ...spellings('USER')) ?? 'postgres';
  const passwords = spellings(user === 'postgres' ? 'PASSWORD' : 'POSTGRES_PASSWORD');
  const password = server.secret(...passwords);
  if (password === undefined && server.peek(...spellings('MASTER_HOST')) === undefined) {
    throw new CannotAdopt(
      `the superuser postgres of ${server.name} has no password in a Secret. The construct needs ` +
        'one, and so does the check of the data: set one, and name it in auth.existingSecret or auth.postgresPassword',
    );
  }
  const inData = 'the data have the role, its password and its database';
  server.secret(...spellings('PASSWORD'));
  server.markVariables(variables('USER(?:NAME)?|DATABASE|DB|PASSWORD(?:_FILE)?'), 'replaced', inData);
  server.markVariables(variables('INITDB_ARGS|INITSCRIPTS_\\w+'), 'replaced', 'it is only for a new database');
  server.markMounts(/^\/docker-entrypoint-(?:pre)?initdb\.d/, 'replaced', 'it is only for a new database');
  const ofReplication = 'REPLICATION_USER|CLUSTER_APP_NAME|POSTGRES_PASSWORD(?:_FILE)?|MASTER_(?:HOST|PORT_NUMBER)';
  server.markVariables(variables(ofReplication), 'replaced', 'the construct sets up the replication');
  server.markVariables(/POSTGRESQL_PGAUDIT_LOG_CATALOG/, 'replaced', 'the official image has no pgaudit');
  server.markVariables(
    /POSTGRESQL_PGAUDIT_\w+/,
    'open',
    'the official image has no pgaudit, so the audit log ends. ' +
      'Give the construct an image that has it, and add its parameters',
  );
  return {
    old: {
      volume,
      data,
      passwords,
      port: server.take(...spellings('PORT_NUMBER')) ?? '5432',
      major: versionOf(server)[0],
    },
    password: password!,
    replication: server.secret(...spellings('REPLICATION_PASSWORD')),
    certificate: isYes(server.take('POSTGRESQL_ENABLE_TLS')) ? certificateOf(server) : undefined,
    parameters: parametersOf(server, volume),
    hasMetrics: takeExporter(server, /^DATA_SOURCE_/),
  };
}

/** An init container of the chart copies the Secret to the folder that the variables name. */
function certificateOf(server: ChartWorkload): Settings['certificate'] {
  if (server.peek('POSTGRESQL_TLS_CA_FILE') !== undefined) {
    throw new CannotAdopt(
      `the clients of ${server.name} log in with certificates (tls.certCAFilename), ` +
        'and the construct knows only passwords. Give their roles passwords, and remove that value first',
    );
  }
  const source = server.volume('raw-certificates');
  const takeFile = (name: string): SecretKey => {
    const path = server.take(`POSTGRESQL_TLS_${name}_FILE`) ?? '';
    const found = server.secretAt(path) ?? {
      secret: source?.secret?.secretName ?? '',
      key: path.replace(linear(/.*\//), ''),
    };
    if (found.secret === '' || found.key === '') {
      throw new CannotAdopt(`the certificate of ${server.name} is not in a Secret. Put it into one first`);
    }
    return found;
  };
  const certificate = takeFile('CERT');
  const key = takeFile('KEY');
  server.markContainers(/^copy-certs$/, 'replaced', 'the servers read the Secret');
  if (isYes(server.peek('POSTGRESQL_TLS_PREFER_SERVER_CIPHERS'))) server.take('POSTGRESQL_TLS_PREFER_SERVER_CIPHERS');
  return { 'tls.crt': certificate, 'tls.key': key };
}

function noteOtherParameters(
  servers: readonly ChartWorkload[],
  all: readonly Settings['parameters'][],
  taken: Settings['parameters'],
): void {
  servers.forEach((server, index) => {
    for (const [name, value] of Object.entries(all[index])) {
      if (taken[name] !== value) {
        server.ledger.note(server.set, `parameter ${name}`, 'open', 'all servers get the parameters of the primary');
      }
    }
  });
}

/** Standbys verify the certificate of the primary, which the standbys of the chart do not do. */
function certificateCheck(primary: ChartWorkload, { secret, key }: SecretKey): Step {
  const host = `${primary.name}-0.${primary.spec.serviceName ?? ''}`;
  const get = (field: string): string =>
    kubectlIn(
      primary,
      `get secret ${shellWord(secret)} -o` + ` ${shellWord(`jsonpath={.data.${field.replaceAll('.', '\\.')}}`)}`,
    );
  return {
    words:
      `Check that the Secret ${secret} has ca.crt, and a certificate for ${host}: the new standbys verify that ` +
      'name. Those that the chart generates lack it, so issue a new one.',
    commands: [
      `${get('ca.crt')} | grep -q .`,
      `${get(key)} | base64 -d | openssl x509 -noout -checkhost ${shellWord(host)} | grep 'does match'`,
    ],
  };
}
