/** Goal: no merge removes a role with which pods still log in, or leaves a removed role its login unnoticed. */
import { ApiObject, Chart, Size, Testing, Yaml } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { planOf } from './manifests';
import * as present from '../../src';
import { planText } from '../../src/report/plan/text';
import { deployment } from '../connections/clients';
import { releasedLibrary } from '../disasters/released-library';

type Program = (servers: present.StatefulDatabase, chart: Chart) => unknown;

function manifests(program: Program, props: object = {}, library: any = present): string {
  const app = Testing.app();
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const servers = new library.StatefulDatabase(chart, 'db', {
    defaults: library.Defaults.V1_7,
    engine: library.Engine.postgresql({ version: '17' }),
    name: 'db',
    replicas: 1,
    storage: Size.gibibytes(1),
    ...props,
  });
  program(servers, chart);
  return Yaml.stringify(...app.charts.flatMap((each) => each.toJson()));
}

const answer = (before: string, after: string): string => planText(planOf(before, after)).replace(/\s+/g, ' ');

const withOwner =
  (more?: (shop: present.LogicalDatabase, chart: Chart) => unknown): Program =>
  (servers, chart) => {
    const shop = servers.addDatabase('shop');
    shop.connect(deployment(chart, 'api'));
    more?.(shop, chart);
  };
const reading = (name: string, key: string) => [{ name: 'WORD', valueFrom: { secretKeyRef: { name, key } } }];
const elsewhere = (chart: Chart): ApiObject =>
  deployment(new Chart(chart.node.root, 'other', { namespace: 'other' }), 'reports');

const UNUSED = manifests(withOwner((shop) => shop.addReader('reader')));
const WITHOUT = manifests(withOwner());
const LOCKED = /the removed role reader can no longer log in\. Its data stay.*Exit 0/;
const IN_USE = /BREAKS.*the role reader is removed while the pods of Deployment reports still use.*Exit 1/;

test('a role without a workload is locked', () => expect(answer(UNUSED, WITHOUT)).toMatch(LOCKED));

test('a role that is added, or gets another password, is not', () => {
  const rotated = manifests(withOwner((shop) => shop.addReader('reader', { passwordVersion: 2 })));
  expect(answer(WITHOUT, UNUSED) + answer(UNUSED, rotated) + answer(rotated, UNUSED)).not.toContain('removed role');
});

test.each([
  ['the same namespace', (chart: Chart) => deployment(chart, 'reports')],
  ['another namespace', elsewhere],
])('a workload in %s cannot leave a role in the merge that removes it, and can in an earlier merge', (_, reports) => {
  const used = manifests(withOwner((shop, chart) => shop.addReader('reader').connect(reports(chart))));
  const [kept, gone] = [true, false].map((hasRole) =>
    manifests(withOwner((shop, chart) => [hasRole && shop.addReader('reader'), shop.connect(reports(chart))])),
  );
  expect(answer(used, gone)).toMatch(IN_USE);
  expect(answer(used, kept)).toMatch(/Exit 0/);
  expect(answer(kept, gone)).toMatch(LOCKED);
});

test.each<[string, string, (shop: present.LogicalDatabase) => unknown]>([
  ['db-login-reader', 'password', (shop) => shop.addReader('reader')],
  ['connection', 'uri', (shop) => shop.addReader('reader').addConnectionSecret('connection')],
  [
    'own',
    'word',
    (shop) =>
      shop.addReader('reader', { credentials: present.Credentials.fromSecretName('own', { password: 'word' }) }),
  ],
])('a workload that reads the Secret %s uses the role', (name, key, declare) => {
  const [before, after] = [true, false].map((hasRole) =>
    manifests(withOwner((shop, chart) => [hasRole && declare(shop), deployment(chart, 'reports', reading(name, key))])),
  );
  expect(answer(before, after)).toMatch(IN_USE);
});

test.each([
  ['batch/v1', 'Job'],
  ['argoproj.io/v1alpha1', 'Rollout'],
])('so does one of %s %s that the same merge adds', (apiVersion, kind) => {
  const containers = [{ name: 'main', image: 'reports:1', env: reading('db-login-reader', 'password') }];
  const spec = { template: { spec: { containers, restartPolicy: 'Never' } } };
  const after = manifests(
    withOwner((_, chart) => new ApiObject(chart, 'reports', { apiVersion, kind, metadata: { name: 'reports' }, spec })),
  );
  expect(answer(UNUSED, after)).toMatch(new RegExp(`the pods of ${kind} reports still use.*Exit 1`));
});

test('servers that stop lock the role at their next start, and running ones need the pod for accounts', () => {
  expect(answer(UNUSED, manifests(withOwner(), { replicas: 0 }))).toContain(
    'the removed role reader can no longer log in',
  );
  const stopped = (text: string): string =>
    Yaml.stringify(
      ...(loadAll(text) as any[]).map((each) =>
        each.kind === 'Deployment' && each.metadata.name === 'db-accounts'
          ? { ...each, spec: { ...each.spec, replicas: 0 } }
          : each,
      ),
    );
  expect(answer(stopped(UNUSED), stopped(WITHOUT))).toMatch(/may still log in.*which has no pod.*Exit 1/);
  expect(answer(stopped(UNUSED), WITHOUT)).toMatch(LOCKED);
});

test("another key of the user's Secret is no use of the role", () => {
  const credentials = present.Credentials.fromSecretName('own', { password: 'word' });
  const [before, after] = [true, false].map((hasRole) =>
    manifests(
      withOwner((shop, chart) => [
        hasRole && shop.addReader('reader', { credentials }),
        deployment(chart, 'reports', reading('own', 'token')),
      ]),
    ),
  );
  expect(answer(before, after)).toMatch(LOCKED);
});

test('the update from 1.7.0 cannot lock a role, and a later merge can', () => {
  const old = manifests(
    withOwner((shop) => shop.addReader('reader')),
    {},
    releasedLibrary('1.7.0'),
  );
  expect(answer(old, WITHOUT)).toMatch(/reader may still log in.*update the library first.*Exit 1/);
  expect(answer(old, UNUSED)).toMatch(/Exit 0/);
});

test('the last role is locked if the accounts Deployment stays, and stops the merge otherwise', () => {
  const last = (props: object) =>
    answer(
      manifests((servers) => servers.addDatabase('reader'), props),
      manifests(() => {}, props),
    );
  expect(last({})).toMatch(LOCKED);
  expect(last({ tls: false, credentials: present.Credentials.fromSecretName('own') })).toMatch(
    /reader may still log in.*Exit 1/,
  );
});
