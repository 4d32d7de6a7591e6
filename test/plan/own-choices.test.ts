/** Goal: `plan` says what `accounts` of a StatefulDatabase changes. */
import { Size, Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { deployment } from '../connections/clients';

function manifests(props: Partial<StatefulDatabaseProps> = {}, names: readonly string[] = []): string {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'orders', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  for (const name of names) database.addDatabase(name, { credentials: Credentials.fromSecretName(name) });
  return Yaml.stringify(...Testing.synth(chart));
}

function planned(rule: string, before: string, after: string): { exitCode: number; text: string } {
  const { sets, exitCode } = planOf(before, after);
  const details = sets.flatMap(({ consequences }) => consequences).find((each) => each.rule === rule)?.details ?? [];
  return { exitCode, text: details.map(({ label, lines }) => `${label}: ${lines.join(' ')}`).join('\n') };
}

test('a further database restarts no server', () => {
  expect(planned('rollout', manifests({}, ['shop']), manifests({}, ['shop', 'stock']))).toEqual({
    exitCode: 0,
    text: '',
  });
});

test('the loss of the Deployment names `accounts: {}`, and fails if a pod reads the Secret of a login', () => {
  const env = [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'orders-login-shop', key: 'password' } } }];
  const reader = `---\n${Yaml.stringify(deployment(Testing.chart(), 'api', env).toJson())}`;
  const before = manifests({}, ['shop']);
  expect(planned('accounts-deployment', manifests({ accounts: {} }), manifests())).toEqual({
    exitCode: 0,
    text: expect.stringContaining('add accounts: {}'),
  });
  expect(planned('accounts-deployment', before + reader, manifests() + reader)).toEqual({
    exitCode: 1,
    text: expect.stringContaining('Deployment api would keep'),
  });
});

test("a Deployment that leaves the user's ServiceAccount names imagePullSecretNames, until that is set", () => {
  const after = manifests({ accounts: {} });
  const before = after.replace('serviceAccountName: orders-accounts', 'serviceAccountName: application');
  expect(planned('accounts-deployment', before, after).text).toContain('add imagePullSecretNames');
  expect(
    planned('accounts-deployment', before, manifests({ accounts: {}, imagePullSecretNames: ['registry'] })).text,
  ).toBe('');
});

test.each([
  ['WARNING', { metadata: { name: 'other' } }],
  ['WARNING', { metadata: { name: 'application' }, imagePullSecrets: [{ name: 'registry' }] }],
  ['CHANGES', { metadata: { name: 'application' } }],
])('that is reported as %s beside the ServiceAccount %j', (headline, fields) => {
  const account = JSON.stringify({ apiVersion: 'v1', kind: 'ServiceAccount', ...fields });
  const after = `${manifests({ accounts: {} })}---\n${account}`;
  const before = after.replace('serviceAccountName: orders-accounts', 'serviceAccountName: application');
  expect(planOf(before, after).sets[0].consequences[0]).toMatchObject({ rule: 'accounts-deployment', headline });
});
