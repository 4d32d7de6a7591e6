import { Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, Probe } from 'cdk8s-plus-28';
import { Construct } from 'constructs';
// In your own project, import this from 'cdk8s-stateful'.
import { Backups, Bucket, Driver, Engine, StatefulDatabase } from '../../src';

/** All that differs between the stages. */
export interface ShopProps {
  readonly image: string;
  /** The size of each volume of PostgreSQL. */
  readonly storage: Size;
  /** Whether each database has three servers, and PostgreSQL a pooler. */
  readonly isHighlyAvailable?: boolean;
  /** The bucket for the backups of PostgreSQL. Without it, there are none. */
  readonly bucket?: Bucket;
}

/** The application in the folder `app`, with PostgreSQL for its orders, and Valkey for its queue and its cache. */
export class ShopChart extends Chart {
  constructor(scope: Construct, stage: string, { image, storage, isHighlyAvailable, bucket }: ShopProps) {
    super(scope, stage, { namespace: `shop-${stage}`, disableResourceNameHashes: true });
    const servers = isHighlyAvailable ? 3 : 1;

    const resources = { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(512) } };
    const api = new Deployment(this, 'api', {
      metadata: { name: 'api' },
      replicas: isHighlyAvailable ? 2 : 1,
      containers: [{ image, portNumber: 8080, readiness: Probe.fromTcpSocket(), resources }],
    });
    api.exposeViaService({ name: 'api' });

    const orders = new StatefulDatabase(this, 'orders', {
      engine: Engine.postgresql({ version: '17' }),
      replicas: servers,
      storage,
      backups: bucket && Backups.toBucket(bucket, { retention: Duration.days(14) }),
    });
    if (isHighlyAvailable) orders.addPooler();

    const shop = orders.addDatabase('shop');
    shop.connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
    shop.migrate(api, {
      command: ['node', 'node_modules/typeorm/cli.js', 'migration:run', '--dataSource=data-source.js'],
    });

    const queue = new StatefulDatabase(this, 'queue', {
      engine: Engine.valkey({ version: '9.1', standalone: !isHighlyAvailable }),
      replicas: servers,
      storage: Size.gibibytes(1),
    });
    queue.addDatabase('shop').connect(api, { url: 'REDIS_URL', driver: Driver.NODE });
  }
}
