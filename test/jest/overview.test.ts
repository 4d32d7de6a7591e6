import { Size, Testing } from 'cdk8s';
import { Backups, Engine, InitialData, StatefulDatabaseProps } from '../../src';
import { overview } from '../../src/jest';
import { deployment, orders } from '../connections/clients';
import { backupClaim } from '../engines/shared/synthesized';

function manifests(props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  const api = deployment(chart);
  const shop = orders(chart, { ...props }).addDatabase('shop');
  shop.connect(api, { url: 'DATABASE_URL' });
  shop.migrate(api, { args: ['migrate'] });
  return Testing.synth(chart);
}

const USUAL = overview(manifests());

test('a database with an application and a migration', () => {
  expect(USUAL).toMatchSnapshot();
});

test.each<[string, Partial<StatefulDatabaseProps>]>([
  ['storage: 20Gi', { storage: Size.gibibytes(20) }],
  ['work_mem: 8MB', { engine: Engine.postgresql({ version: '17', parameters: { work_mem: '8MB' } }) }],
  ['own-certificate', { tlsSecretName: 'own-certificate' }],
  ['backups.keep: 14', { backups: Backups.toClaim(backupClaim(), { keep: 14 }) }],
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

test('the Job of a restore has no checksum', () => {
  const text = overview(manifests({ initialData: InitialData.fromBackupsInClaim(backupClaim()) }));
  expect(text).toContain('orders-restore-*');
  expect(text).not.toMatch(/[\da-f]{8}/);
});

test('the option complete selects nothing', () => expect(overview(manifests(), { complete: true })).toBe(USUAL));
