import { Chart, Cron, Size, Testing } from 'cdk8s';
import { Descriptor, engineOf, Mode, secretsOf } from './descriptor';
import { backupClaim } from './synthesized';
import {
  Backups,
  Bucket,
  Claim,
  Credentials,
  Defaults,
  Driver,
  Engine,
  InitialData,
  StatefulDatabase,
  StatefulDatabaseProps,
  Zones,
} from '../../../src';
import { addServers } from '../../application/charts';
import { deployment } from '../../connections/clients';

const STORE = { path: 'backups', secretName: 'store' };

/** The manifests of an engine in one of its modes. */
export interface Variant {
  readonly name: string;
  readonly objects: any[];
}

/**
 * Each mode of an engine, without features and with all that it supports, then also with the latest defaults. Together
 * they have all of its scripts.
 */
export const variantsOf = (descriptor: Descriptor): Variant[] => [
  ...modesOf(descriptor),
  ...bucketVariants(descriptor),
  ...queueVariants(descriptor),
  ...continuousVariants(descriptor),
  ...existingClaimVariants(descriptor),
];

const modesOf = (descriptor: Descriptor): Variant[] =>
  Object.entries<Mode>({ default: { options: {} }, ...descriptor.modes }).flatMap(([name, mode]) => [
    { name: `${descriptor.name}, ${name}`, objects: synthesize(plain(descriptor, mode)) },
    { name: `${descriptor.name}, ${name}, all features`, objects: synthesize(withFeatures(descriptor, mode)) },
    {
      name: `${descriptor.name}, ${name}, all features, latest defaults`,
      objects: synthesize({ ...withFeatures(descriptor, mode) }),
    },
  ]);

/** With dumps in a bucket, and with an import if the engine has one. */
function bucketVariants(descriptor: Descriptor): Variant[] {
  if (descriptor.hasBackups === false) return [];
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
  const options = { scratchClaim: descriptor.name.endsWith('search') ? backupClaim() : undefined };
  const imports = /^(postgresql|mysql|mariadb|mongodb)$/.test(descriptor.name);
  const databases = imports ? [{ name: 'shop', credentialsSecretName: 'shop' }] : undefined;
  const objects = synthesize({
    ...plain(descriptor, { options: { databases } }),
    backups: Backups.toBucket(bucket, options),
    initialData: imports ? InitialData.fromDump(bucket, 'dump') : InitialData.fromBackups(bucket, options),
  });
  return [{ name: `${descriptor.name}, default, bucket`, objects }];
}

/** With `addDatabase`, which a queue has only without its option `databases`. */
function queueVariants(descriptor: Descriptor): Variant[] {
  if (!['kafka', 'nats', 'rabbitmq'].includes(descriptor.name)) return [];
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const props = { ...withFeatures(descriptor, { options: {} }), engine: engineOf(descriptor) };
  new StatefulDatabase(chart, 'db', props).addDatabase('shop').connect(deployment(chart));
  return [{ name: `${descriptor.name}, default, addDatabase, latest defaults`, objects: Testing.synth(chart) }];
}

function continuousVariants(descriptor: Descriptor): Variant[] {
  if (descriptor.name !== 'postgresql') return [];
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
  const objects = synthesize({
    ...plain(descriptor, { options: { failover: {} } }),
    backups: Backups.toBucket(bucket, { verify: { schedule: Cron.weekly() } }),
    initialData: InitialData.fromBackups(bucket),
  });
  return [{ name: 'postgresql, failover, continuous backups', objects }];
}

/** With earlier defaults, these engines have a start script only to search an existing PVC. */
function existingClaimVariants(descriptor: Descriptor): Variant[] {
  if (!['clickhouse', 'elasticsearch', 'opensearch'].includes(descriptor.name)) return [];
  const objects = synthesize({ ...plain(descriptor, { options: {}, replicas: 1 }), claim: Claim.existing('old') });
  return [{ name: `${descriptor.name}, default, existing claim`, objects }];
}

function synthesize(props: StatefulDatabaseProps): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const database = new StatefulDatabase(chart, 'db', props);
  if (props.metrics && props.engine.applicationName === 'postgresql') {
    database.addPooler();
    database.database('shop').addMigration({ image: 'shop:1' });
    addNodeApplication(chart, database, props.defaults ?? Defaults.V1_3);
    addPreview(chart);
  }
  return Testing.synth(chart);
}

/** An application with a derived migration, and with a second database that has a certificate. */
function addNodeApplication(chart: Chart, database: StatefulDatabase, defaults: Defaults): void {
  const api = deployment(chart);
  const cache = addServers(chart, 'cache', Engine.valkey({ version: '9.1' }), {
    defaults,
    tlsSecretName: 'certificate',
  });
  cache.addDatabase('shop').connect(api, { url: 'REDIS_URL', driver: Driver.NODE });
  database.database('shop').connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
  database.database('shop').migrate(api, { args: ['migrate'] });
}

/** A standalone server with the latest defaults, and its application in another namespace. */
function addPreview(chart: Chart): void {
  const engine = Engine.postgresql({ version: '17', standalone: true });
  const servers = addServers(chart, 'previews', engine, {});
  const preview = new Chart(chart.node.root, 'preview', { namespace: 'preview' });
  servers.addDatabase('shop').connect(deployment(preview));
}

const plain = (descriptor: Descriptor, { options, isOpen, replicas = 3 }: Mode): StatefulDatabaseProps => ({
  engine: engineOf(descriptor, options),
  replicas,
  storage: Size.gibibytes(10),
  ...(isOpen ? {} : secretsOf(descriptor)),
});

function withFeatures(descriptor: Descriptor, mode: Mode): StatefulDatabaseProps {
  const databases = mode.isOpen ? undefined : [{ name: 'shop', credentialsSecretName: 'shop' }];
  const engine = engineOf(descriptor, { ...mode.options, databases });
  const claim = backupClaim();
  const base = plain(descriptor, mode);
  return {
    ...base,
    engine,
    metrics: true,
    maxStorage: Size.tebibytes(1),
    mayStartEmpty: false,
    ...(base.credentialsSecretName && { credentials: Credentials.generated() }),
    tlsSecretName: mode.isOpen ? undefined : 'certificate',
    zones: engine.supportsZones ? Zones.fromNode() : undefined,
    ...(descriptor.hasBackups === false
      ? {}
      : {
          backup: {
            schedule: Cron.daily(),
            claim,
            objectStore: STORE,
            verify: engine._verify() && { schedule: Cron.weekly() },
          },
          restore: { claim, objectStore: STORE, pointInTime: 'archive' in mode.options ? 'latest' : undefined },
        }),
  };
}
