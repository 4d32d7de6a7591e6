import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import { Pods } from 'cdk8s-plus-28';
// In your own project, import this from 'cdk8s-stateful'.
import { Engine, GuardPolicies, StatefulDatabase } from '../../src';

export const app = new App({ outdir: join(__dirname, 'dist') });
// The policies belong to the cluster, and serve all of its databases.
new GuardPolicies(new Chart(app, 'platform'), 'guards');

const chart = new Chart(app, 'guarded', { namespace: 'shop' });

new StatefulDatabase(chart, 'db', {
  engine: Engine.postgresql({ version: '17' }),
  replicas: 3,
  storage: Size.gibibytes(10),
  guards: {
    order: true,
    deletionProtection: true,
  },
  clients: [Pods.select(chart, 'applications', { labels: { app: 'shop' } })],
});

if (require.main === module) app.synth();
