/**
 * Goal: the databases of seven public applications need neither a JSON patch nor Valkey's administrator. The names of
 * the variables are those that the applications read. The applications themselves do not run here.
 */
import { App, Chart, Size, Testing } from 'cdk8s';
import { named, podSpecOf, variablesOf } from './clients';
import { DatabaseEngine, Driver, Engine, StatefulDatabaseProps } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import '../../src/jest';
import { addServers } from '../application/charts';
import { refusals } from '../constructs/support';

const resources = {
  cpu: { request: kplus.Cpu.millis(250) },
  memory: { request: Size.gibibytes(2), limit: Size.gibibytes(2) },
};

function servers(chart: Chart, name: string, engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}) {
  return addServers(chart, name, engine, { resources, ...props });
}

const postgresql = (chart: Chart) => servers(chart, 'db', Engine.postgresql({ version: '17' })).addDatabase('app');
const valkey = (chart: Chart) => servers(chart, 'cache', Engine.valkey({ version: '9.1' })).addDatabase('app');

function values(variables: Record<string, string>): Record<string, kplus.EnvValue> {
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, kplus.EnvValue.fromValue(value)]));
}

/** Each application has keys of its own, in the Secret `keys`. */
function workload(chart: Chart, name: string, image: string, variables: Record<string, string> = {}) {
  const keys = kplus.Env.fromSecret(kplus.Secret.fromSecretName(chart, `${name}-keys`, 'keys'));
  const containers = [{ image, envVariables: values(variables), envFrom: [keys] }];
  return new kplus.Deployment(chart, name, { metadata: { name }, containers });
}

function authentik(chart: Chart): void {
  const database = postgresql(chart);
  const variables = {
    host: 'AUTHENTIK_POSTGRESQL__HOST',
    database: 'AUTHENTIK_POSTGRESQL__NAME',
    user: 'AUTHENTIK_POSTGRESQL__USER',
    password: 'AUTHENTIK_POSTGRESQL__PASSWORD',
  };
  for (const name of ['web', 'worker']) {
    database.connect(workload(chart, name, 'ghcr.io/goauthentik/server:2026.5.0'), { variables });
  }
}

function ghost(chart: Chart): void {
  const mysql = servers(chart, 'db', Engine.mysql({ version: '8.0', asynchronous: true }));
  const variables = {
    host: 'database__connection__host',
    database: 'database__connection__database',
    user: 'database__connection__user',
    password: 'database__connection__password',
  };
  mysql.addDatabase('app').connect(workload(chart, 'web', 'ghost:6-alpine'), { variables });
  const activitypub = workload(chart, 'activitypub', 'ghcr.io/tryghost/activitypub:1.2.8');
  const second = mysql.addDatabase('activitypub');
  second.connect(activitypub);
  second.addMigration({
    image: 'ghcr.io/tryghost/activitypub-migrations:1.2.8',
    before: [activitypub],
    envVariables: values({ MYSQL_DB: 'mysql://$(MYSQL_USER):$(MYSQL_PASSWORD)@tcp($(MYSQL_HOST):3306)/activitypub' }),
  });
}

function immich(chart: Chart): void {
  const web = workload(chart, 'web', 'ghcr.io/immich-app/immich-server:v2.0.0');
  const engine = Engine.postgresql({ version: '14', parameters: { shared_preload_libraries: 'vchord.so' } });
  servers(chart, 'db', engine, { image: 'ghcr.io/immich-app/postgres:14-vectorchord0.4.3' })
    .addDatabase('app', { extensions: ['vchord', 'earthdistance'] })
    .connect(web, { url: 'DB_URL', driver: Driver.NODE });
  valkey(chart).connect(web, {
    variables: { host: 'REDIS_HOSTNAME', user: 'REDIS_USERNAME', password: 'REDIS_PASSWORD' },
  });
}

function langfuse(chart: Chart): void {
  const databases = [{ name: 'langfuse', credentialsSecretName: 'events-login' }];
  const events = servers(chart, 'events', Engine.clickhouse({ version: '25.12', databases }));
  const addresses = {
    CLICKHOUSE_URL: 'http://$(CLICKHOUSE_HOST):8123',
    CLICKHOUSE_MIGRATION_URL: `clickhouse://${events.clientHost('client')}:9000`,
  };
  const database = postgresql(chart);
  const cache = valkey(chart);
  const web = workload(chart, 'web', 'langfuse/langfuse:4', addresses);
  const worker = workload(chart, 'worker', 'langfuse/langfuse-worker:4', addresses);
  for (const client of [web, worker]) {
    database.connect(client, { url: 'DATABASE_URL', driver: Driver.PRISMA });
    cache.connect(client, { url: 'REDIS_CONNECTION_STRING', driver: Driver.NODE });
    events.database('langfuse').connect(client);
  }
}

function mastodon(chart: Chart): void {
  const database = postgresql(chart);
  const cache = valkey(chart);
  const web = workload(chart, 'web', 'ghcr.io/mastodon/mastodon:v4.4.0');
  const sidekiq = workload(chart, 'sidekiq', 'ghcr.io/mastodon/mastodon:v4.4.0');
  for (const client of [web, sidekiq]) {
    database.connect(client, {
      variables: { host: 'DB_HOST', database: 'DB_NAME', user: 'DB_USER', password: 'DB_PASS' },
    });
    cache.connect(client, { url: 'REDIS_URL' });
  }
  const migration = { command: ['bundle', 'exec', 'rake', 'db:migrate'], otherWorkloads: [sidekiq] };
  database.migrate(web, { ...migration, envVariables: values({ SKIP_POST_DEPLOYMENT_MIGRATIONS: 'true' }) });
  database.migrate(web, { ...migration, afterRollout: true });
}

function n8n(chart: Chart): void {
  const database = postgresql(chart);
  const cache = valkey(chart);
  for (const name of ['web', 'worker']) {
    const client = workload(chart, name, 'n8nio/n8n:2.0.0');
    database.connect(client, {
      variables: {
        host: 'DB_POSTGRESDB_HOST',
        database: 'DB_POSTGRESDB_DATABASE',
        user: 'DB_POSTGRESDB_USER',
        password: 'DB_POSTGRESDB_PASSWORD',
      },
    });
    cache.connect(client, {
      variables: {
        host: 'QUEUE_BULL_REDIS_HOST',
        user: 'QUEUE_BULL_REDIS_USERNAME',
        password: 'QUEUE_BULL_REDIS_PASSWORD',
      },
    });
  }
}

function outline(chart: Chart): void {
  const web = workload(chart, 'web', 'outlinewiki/outline:1.0.0', { PGSSLMODE: 'disable' });
  postgresql(chart).connect(web, { url: 'DATABASE_URL', driver: Driver.NODE });
  valkey(chart).connect(web, { url: 'REDIS_URL', driver: Driver.NODE });
}

function chartOf(port: (chart: Chart) => void): Chart {
  const chart = new Chart(new App(), port.name, { namespace: port.name });
  port(chart);
  return chart;
}

/** The Secrets from which the containers take single variables. */
function secretsOf(deployment: any): string[] {
  const { initContainers = [], containers } = podSpecOf(deployment);
  const variables = [...initContainers, ...containers].flatMap(({ env = [] }) => env);
  return [...new Set(variables.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.name ?? []))].sort();
}

const BOTH = ['cache-login-app', 'db-login-app'];

describe.each([
  { port: authentik, logins: ['db-login-app'] },
  { port: ghost, logins: ['db-login-app'] },
  { port: immich, logins: BOTH },
  { port: langfuse, logins: [...BOTH, 'events-login-langfuse'] },
  { port: mastodon, logins: BOTH },
  { port: n8n, logins: BOTH },
  { port: outline, logins: BOTH },
])('$port.name', ({ port, logins }) => {
  test('the application has only its own logins', () => {
    const objects = Testing.synth(chartOf(port));
    expect(secretsOf(named(objects, 'web'))).toEqual(logins);
    expect(refusals('1.34', objects)).toEqual([]);
  });

  test('its databases are proved', () => {
    expect(chartOf(port)).toBeProved();
  });
});

test("both migrations of Mastodon have the application's keys, names and cache", () => {
  const jobs = Testing.synth(chartOf(mastodon)).filter(({ metadata }) => metadata.name.startsWith('db-app-migrate-'));
  expect(jobs).toHaveLength(2);
  for (const job of jobs) {
    expect(podSpecOf(job).initContainers.at(-1).envFrom).toEqual([{ secretRef: { name: 'keys' } }]);
    expect(variablesOf(job)).toMatchObject({
      DB_HOST: 'db-read-write',
      DB_USER: 'app_migration',
      REDIS_URL: expect.stringContaining('@cache-read-write:6379'),
    });
  }
});
