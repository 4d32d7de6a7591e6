import { join } from 'path';
import { App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Pods } from 'cdk8s-plus-28';
import { Construct } from 'constructs';
// In your own project, import this from 'cdk8s-stateful'.
import { Backups, Bucket, Credentials, Engine, StatefulDatabase } from '../../src';

/** Valkey: a primary with two replicas. If the primary fails, Sentinel promotes a replica. */
export class ValkeyChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id);

    const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'bucket-key' });
    new StatefulDatabase(this, 'sessions', {
      engine: Engine.valkey({ version: '9.1' }),
      replicas: 3,
      storage: Size.gibibytes(5),
      credentials: Credentials.fromSecretName('sessions-password'),
      backups: Backups.toBucket(bucket, { retention: Duration.days(14) }),
      clients: [Pods.select(this, 'applications', { labels: { app: 'shop' } })],
      resources: {
        cpu: { request: Cpu.millis(200) },
        memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) },
      },
    });
  }
}

export const app = new App({ outdir: join(__dirname, 'dist') });
new ValkeyChart(app, 'valkey');

if (require.main === module) app.synth();
