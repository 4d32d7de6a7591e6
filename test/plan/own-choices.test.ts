/** Goal: for the manifests of 1.7.0, whose engines have the option `databases`, `plan` says what `accounts` changes. */
import { Size, Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { StatefulDatabaseProps } from '../../src';
import { deployment } from '../connections/clients';
import { releasedLibrary } from '../disasters/released-library';

const { Credentials, Defaults, Engine, StatefulDatabase }: any = releasedLibrary('1.7.0');

function manifests(props: Partial<StatefulDatabaseProps> = {}, names = ['shop']): string {
  const chart = Testing.chart();
  const engine = Engine.postgresql({
    version: '17',
    databases: names.map((name) => ({ name, credentialsSecretName: name })),
  });
  new StatefulDatabase(chart, 'orders', {
    defaults: Defaults.V1_7,
    engine,
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  return Yaml.stringify(...Testing.synth(chart));
}

function planned(rule: string, before: string, after: string): { exitCode: number; text: string } {
  const { sets, exitCode } = planOf(before, after);
  const details = sets.flatMap(({ consequences }) => consequences).find((each) => each.rule === rule)?.details ?? [];
  return { exitCode, text: details.map(({ label, lines }) => `${label}: ${lines.join(' ')}`).join('\n') };
}

test('a new entry of databases names `accounts: {}`, with which it restarts no server', () => {
  const both = ['shop', 'stock'];
  expect(planned('accounts-deployment', manifests(), manifests({}, both)).text).toContain('add accounts: {}');
  expect(planned('rollout', manifests(), manifests({}, both)).text).not.toBe('');
  expect(planned('rollout', manifests({ accounts: {} }), manifests({ accounts: {} }, both)).text).toBe('');
});

test('the loss of the Deployment names `accounts: {}`, and fails if a pod reads the Secret of a login', () => {
  const env = [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'orders-login-shop', key: 'password' } } }];
  const reader = `---\n${Yaml.stringify(deployment(Testing.chart(), 'api', env).toJson())}`;
  const before = manifests({ accounts: {} });
  expect(planned('accounts-deployment', before, manifests())).toEqual({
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
