/** Each use of the features with each engine and mode, and with a user's engine. */
import { ApiObject, Chart, Cron, Duration, JsonPatch, Size } from 'cdk8s';
import { Library, Program, Stage } from './synthesis';
import type {
  DatabaseEngine,
  DatabaseRequest,
  StatefulDatabase,
  StatefulDatabaseProps,
  StatefulWorkload,
} from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { ENGINES } from '../../engines';
import { engineOf, Mode, secretsOf } from '../../engines/shared/descriptor';
import { backupClaim } from '../../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;
type Use = (create: (props?: Props) => StatefulDatabase, stage: Stage) => unknown;

const claim = backupClaim();
const verify = { schedule: Cron.weekly() };
const file = 'db-20260102T030000Z.gz';
const bucketOf = ({ Bucket }: Library) =>
  Bucket.s3({ name: 'backups', endpoint: 'https://minio:9000', secretName: 'key' });
const application = (chart: Chart): kplus.Deployment =>
  new kplus.Deployment(chart, 'api', { containers: [{ image: 'shop:42' }] });

/** A use that an engine lacks ends in an error, which is compared, too. */
const USES: { readonly [title: string]: Use } = {
  'a certificate, metrics and alerts': (create) => {
    const database = create({ clients: [], labels: { team: 'shop' }, securityContext: {} });
    database.addCertificate();
    database.addMonitor();
    database.addAlerts();
  },
  'a pooler': (create) => create().addPooler(),
  'a Node client': (create, { library, chart }) =>
    create().addDatabase('shop').connect(application(chart), { driver: library.Driver.NODE, url: 'URL' }),
  'a JDBC client': (create, { library, chart }) =>
    create().addDatabase('shop').connect(application(chart), { driver: library.Driver.JDBC }),
  'a migration beside dumps': (create, { library, chart }) => {
    const database = create({ backups: library.Backups.toClaim(claim, { keep: 3 }), tlsSecretName: 'certificate' });
    const api = application(chart);
    const shop = database.addDatabase('shop');
    shop.connect(api, { driver: library.Driver.PRISMA });
    shop.migrate(api, { args: ['migrate'] });
    shop.addMigration({ image: 'seed:1' });
    database.addDatabase('stock', { wholeServer: false }).connect(api, { url: 'STOCK_URL' });
  },
  'a bucket': (create, { library }) => {
    const options = {
      verify: { ...verify, secretName: 'reader' },
      retention: Duration.days(7),
      encryptionSecretName: 'phrase',
    };
    const backups = library.Backups.toBucket(bucketOf(library), options);
    const initialData = library.InitialData.fromBackups(bucketOf(library), { name: 'old' });
    create({ backups, initialData, metrics: true, defaultDeny: true }).addAlerts();
  },
  'a bucket and a scratch PVC': (create, { library }) => {
    const bucket = library.Bucket.azure({ name: 'backups', account: 'shop' });
    const backups = library.Backups.toBucket(bucket, { scratchClaim: claim });
    const initialData = library.InitialData.fromBackups(bucket, { scratchClaim: claim, file });
    create({ backups, initialData, resources: { memory: { limit: Size.gibibytes(2) } } }).addAlerts();
  },
  'verified dumps in a PVC': (create, { library: { Backups, InitialData } }) =>
    create({ backups: Backups.toClaim(claim, { verify }), initialData: InitialData.fromBackupsInClaim(claim) }),
  'an imported dump': (create, { library }) => {
    const initialData = library.InitialData.fromDump(bucketOf(library), file);
    create({ initialData, backups: library.Backups.toBucket(bucketOf(library)) }).addDatabase('shop');
  },
  'an imported server': (create, { library: { InitialData } }) =>
    create({ initialData: InitialData.fromServer({ urlSecretName: 'source' }), defaultDeny: true }).addDatabase('shop'),
  'patches, and a Job that is a client': (create, { library, chart }) => {
    const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(chart, 'Account', 'db');
    const initialData = library.InitialData.fromBackupsInClaim(claim, { file });
    const backups = library.Backups.toClaim(claim);
    const { workload } = create({ backups, initialData, serviceAccount, defaultDeny: true });
    const job = ApiObject.of(workload.node.findChild('restore'));
    const patch = JsonPatch.add('/spec/template/spec/containers/0/env/-', { name: 'STAGE', value: 'shop' });
    for (const object of [ApiObject.of(workload), job]) object.addJsonPatch(patch);
    const other = new library.StatefulDatabase(chart, 'other', {
      engine: library.Engine.valkey({ version: '9.0', standalone: true }),
      replicas: 1,
      storage: Size.gibibytes(1),
    }).addDatabase('cache');
    for (const client of [workload, job]) other.connect(client, { url: 'CACHE_URL' });
  },
};

function usersEngine(library: Library, name: string): DatabaseEngine {
  class UsersEngine extends library.DatabaseEngine {
    public readonly applicationName = name;
    public readonly image = 'example.com/server:1';
    public readonly readinessModel = library.ReadinessModel.SELF;
    public readonly terminationGracePeriod = Duration.minutes(1);
    public readonly securityContext = { user: 1000 };
    public readonly supportsTls = true;
    public readonly reloadsCertificates = true;
    public clientServices = () => [{ name: 'read-write', port: 5000 }];
    public addMetrics = () => 9000;
    public backup = () => ({ command: ['backup'] });
    public restore = () => ({ command: ['restore'] });

    public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
      const { image, resources, storage } = request;
      const given = Object.entries(request).flatMap(([field, value]) => (value && field !== 'defaults' ? field : []));
      const envVariables = { REQUEST: kplus.EnvValue.fromValue(given.join()) };
      workload.addContainer({ image, resources, envVariables }).mount('/data', workload.addClaim('data', { storage }));
    }
  }
  return new UsersEngine();
}

function programsFor(
  title: string,
  engine: (library: Library) => DatabaseEngine,
  base: (library: Library) => Props = () => ({}),
): Program[] {
  return Object.entries(USES).map(([name, use]) => ({
    name: `${title}, with ${name}`,
    run: (stage) => {
      const { library, chart } = stage;
      const common = { engine: engine(library), replicas: 3, storage: Size.gibibytes(10), ...base(library) };
      use((props) => new library.StatefulDatabase(chart, 'db', { ...common, ...props }), stage);
    },
  }));
}

export const FEATURE_PROGRAMS: readonly Program[] = [
  ...ENGINES.flatMap((descriptor) =>
    Object.entries<Mode>({ default: { options: {} }, ...descriptor.modes }).flatMap(
      ([mode, { options, isOpen, replicas = 3 }]) =>
        programsFor(
          `${descriptor.name}, ${mode}`,
          ({ Engine }) => engineOf(descriptor, options, Engine),
          ({ Credentials }) => ({ replicas, ...(!isOpen && secretsOf(descriptor, 'passwords', Credentials)) }),
        ),
    ),
  ),
  ...programsFor('redis', ({ Engine }) => Engine.redis({ version: '8.2' })),
  ...programsFor("a user's engine", (library) => usersEngine(library, 'server')),
];
