import { Cron, Size, Testing } from 'cdk8s';
import { Defaults, Engine, StatefulDatabaseProps } from '../../src';
import { overview } from '../../src/jest';
import { deployment, orders } from '../connections/clients';
import { backupClaim } from '../engines/shared/synthesized';

function manifests(props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  const api = deployment(chart);
  const shop = orders(chart, { defaults: Defaults.V1_3, ...props }).addDatabase('shop');
  shop.connect(api, { url: 'DATABASE_URL' });
  shop.migrate(api, { args: ['migrate'] });
  return Testing.synth(chart);
}

const USUAL = overview(manifests());

test('a database with an application and a migration', () => {
  expect(USUAL).toMatchSnapshot();
});

test.each<[string, Partial<StatefulDatabaseProps>]>([
  ['data 20Gi', { storage: Size.gibibytes(20) }],
  ['work_mem=8MB', { engine: Engine.postgresql({ version: '17', parameters: { work_mem: '8MB' } }) }],
  ['certificate', { tlsSecretName: 'certificate' }],
  ['0 0 * * *', { backup: { schedule: Cron.daily(), claim: backupClaim() } }],
])('shows the choice %s', (text, props) => {
  expect(USUAL).not.toContain(text);
  expect(overview(manifests(props))).toContain(text);
});

test('has no checksum, no script, and no setting that could be a password', () => {
  const text = overview(
    manifests({ engine: Engine.valkey({ version: '9.1', configuration: { masterauth: 'hunter2' } }) }),
  );
  expect(text).toContain('masterauth');
  expect(text).not.toMatch(/hunter2|[\da-f]{8}|From cdk8s-stateful/);
});
