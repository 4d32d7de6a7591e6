import { Chart, Cron, Size, Testing } from 'cdk8s';
import { asBuiltIn } from '../../../src/constructs/toolkit/base/built-in-engine';
import { Descriptor, engineOf, Mode, secretsOf, declare, hasLogins, optionsFor } from './descriptor';
import { backupClaim } from './synthesized';
import {
  Backups,
  Bucket,
  Claim,
  Credentials,
  Driver,
  Engine,
  InitialData,
  Source,
  StatefulDatabase,
  StatefulDatabaseProps,
  Zones,
} from '../../../src';
import { addServers } from '../../application/charts';
import { deployment } from '../../connections/clients';

const SHOP = { name: 'shop', credentialsSecretName: 'shop' };

/** The manifests of an engine in one of its modes. */
export interface Variant {
  readonly name: string;
  readonly objects: any[];
}

/** Each mode of an engine, without features and with all that it supports. Together they have all of its scripts. */
export const variantsOf = (descriptor: Descriptor): Variant[] => [
  ...modesOf(descriptor),
  ...bucketVariants(descriptor),
  ...continuousVariants(descriptor),
  ...existingClaimVariants(descriptor),
];

const modesOf = (descriptor: Descriptor): Variant[] =>
  Object.entries<Mode>({ default: { options: {} }, ...descriptor.modes }).flatMap(([name, mode]) => [
    { name: `${descriptor.name}, ${name}`, objects: synthesize(plain(descriptor, mode)) },
    {
      name: `${descriptor.name}, ${name}, all features`,
      objects: synthesize(withFeatures(descriptor, mode), mode.isOpen ? undefined : descriptor),
    },
  ]);

/** With dumps in a bucket, and with an import if the engine has one. */
function bucketVariants(descriptor: Descriptor): Variant[] {
  if (descriptor.hasBackups === false) return [];
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
  const options = { scratchClaim: descriptor.name.endsWith('search') ? backupClaim() : undefined };
  const imports = /^(postgresql|mysql|mariadb|mongodb)$/.test(descriptor.name);
  // With failover, the backups to a bucket are continuous.
  const mode = descriptor.name === 'postgresql' ? descriptor.modes!.standalone : { options: {} };
  const props = {
    ...plain(descriptor, mode),
    backups: Backups.toBucket(bucket, options),
    initialData: imports ? InitialData.fromDump(bucket, 'dump') : InitialData.fromBackups(bucket, options),
  };
  return [
    { name: `${descriptor.name}, default, bucket`, objects: synthesize(props, imports ? descriptor : undefined) },
  ];
}

function continuousVariants(descriptor: Descriptor): Variant[] {
  if (descriptor.name !== 'postgresql') return [];
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
  const objects = synthesize({
    ...plain(descriptor, { options: {} }),
    backups: Backups.toBucket(bucket, { verify: { schedule: Cron.weekly() } }),
    initialData: InitialData.fromBackups(bucket),
  });
  const replaying = synthesize({
    ...plain(descriptor, { options: {} }),
    initialData: InitialData.fromArchive({ bucket }),
  });
  const following = synthesize({ ...plain(descriptor, { options: {} }), follows: Source.backups(bucket) });
  return [
    { name: 'postgresql, failover, follower', objects: following },
    { name: 'postgresql, failover, continuous backups', objects },
    { name: 'postgresql, failover, from an archive', objects: replaying },
  ];
}

/** Without a bootstrap marker, these engines have a start script only to search an existing PVC. */
function existingClaimVariants(descriptor: Descriptor): Variant[] {
  if (!['clickhouse', 'elasticsearch', 'opensearch'].includes(descriptor.name)) return [];
  const objects = synthesize({
    ...plain(descriptor, { options: {}, replicas: 1 }),
    claim: Claim.existing('old'),
    // So the search engines also issue their certificate.
    tlsSecretName: undefined,
    mayStartEmpty: true,
  });
  return [{ name: `${descriptor.name}, default, existing claim`, objects }];
}

/** @param descriptor for a database with an application */
function synthesize(props: StatefulDatabaseProps, descriptor?: Descriptor): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const database = new StatefulDatabase(chart, 'db', props);
  if (descriptor && hasLogins(descriptor))
    declare(descriptor, database, SHOP).connect(deployment(chart, 'client', undefined, 'shop:1'));
  if (props.metrics && props.engine.applicationName === 'postgresql') {
    database.addPooler();
    database.database('shop').addMigration({ image: 'shop:1' });
    addNodeApplication(chart, database);
    addPreview(chart);
  }
  return Testing.synth(chart);
}

/** An application with a derived migration, and with a second database that has a certificate. */
function addNodeApplication(chart: Chart, database: StatefulDatabase): void {
  const api = deployment(chart);
  const cache = addServers(chart, 'cache', Engine.valkey({ version: '9.1' }), {
    tlsSecretName: 'certificate',
  });
  cache.addDatabase('shop').connect(api, { url: 'REDIS_URL', driver: Driver.NODE });
  database.database('shop').connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
  database.database('shop').migrate(api, { args: ['migrate'] });
}

/** A standalone server, and its application in another namespace. */
function addPreview(chart: Chart): void {
  const engine = Engine.postgresql({ version: '17', standalone: true });
  const servers = addServers(chart, 'previews', engine);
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
  const engine = engineOf(descriptor, { ...mode.options, ...(!mode.isOpen && optionsFor(descriptor, SHOP)) });
  const claim = backupClaim();
  const base = plain(descriptor, mode);
  const verify = asBuiltIn(engine)?.verify && { schedule: Cron.weekly() };
  return {
    ...base,
    engine,
    metrics: true,
    maxStorage: Size.tebibytes(1),
    mayStartEmpty: false,
    credentials: base.credentials && Credentials.generated(),
    tlsSecretName: mode.isOpen ? undefined : 'certificate',
    zones: engine.supportsZones ? Zones.fromNode() : undefined,
    ...(descriptor.hasBackups !== false && {
      backups: Backups.toClaim(claim, { verify }),
      initialData: InitialData.fromBackupsInClaim(claim),
    }),
  };
}
