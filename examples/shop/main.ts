import { join } from 'path';
import { App, Chart, Cron, Size } from 'cdk8s';
import { Deployment, PersistentVolumeClaim } from 'cdk8s-plus-28';
import { Construct } from 'constructs';
// In your own project, import this from 'cdk8s-stateful'.
import { Credentials, Defaults, Driver, Engine, StatefulDatabase } from '../../src';

/** The application in the folder `app`, with PostgreSQL for its orders, and Valkey for its queue and its cache. */
export class ShopChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id, { disableResourceNameHashes: true });

    const api = new Deployment(this, 'api', { containers: [{ image: 'shop:1', portNumber: 8080 }] });
    api.exposeViaService();

    const orders = new StatefulDatabase(this, 'orders', {
      defaults: Defaults.V1_3,
      engine: Engine.postgresql({ version: '17', failover: {} }),
      replicas: 3,
      storage: Size.gibibytes(10),
      credentials: Credentials.generated(),
      backup: { schedule: Cron.daily(), claim: PersistentVolumeClaim.fromClaimName(this, 'backups', 'backups') },
      clients: [],
    }).addDatabase('shop');
    orders.connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
    orders.migrate(api, {
      command: ['node', 'node_modules/typeorm/cli.js', 'migration:run', '--dataSource=data-source.js'],
    });

    const queue = new StatefulDatabase(this, 'queue', {
      defaults: Defaults.V1_3,
      engine: Engine.valkey({ version: '9.1' }),
      replicas: 3,
      storage: Size.gibibytes(1),
      credentials: Credentials.generated(),
      clients: [],
    }).addDatabase('shop');
    queue.connect(api, { url: 'REDIS_URL', driver: Driver.NODE });
  }
}

export const app = new App({ outdir: join(__dirname, 'dist') });
new ShopChart(app, 'shop');

if (require.main === module) app.synth();
