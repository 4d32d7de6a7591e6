import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import { Cpu, Pods } from 'cdk8s-plus-28';
import { Construct } from 'constructs';
// In your own project, import this from 'cdk8s-stateful'.
import { Credentials, Engine, StatefulDatabase } from '../../src';

/** PostgreSQL: a primary with two standbys that replicate from it by streaming. */
export class PostgresqlChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id);

    const orders = new StatefulDatabase(this, 'orders', {
      engine: Engine.postgresql({ version: '17-trixie', superuserAccess: false }),
      replicas: 3,
      storage: Size.gibibytes(10),
      credentials: Credentials.fromSecretName('orders-passwords'),
      clients: [Pods.select(this, 'applications', { labels: { app: 'shop' } })],
      resources: {
        cpu: { request: Cpu.millis(500) },
        memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) },
      },
    });
    orders.addDatabase('shop', { credentials: Credentials.fromSecretName('orders-shop') });
  }
}

export const app = new App({ outdir: join(__dirname, 'dist') });
new PostgresqlChart(app, 'postgresql');

if (require.main === module) app.synth();
