import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, JsonPatch, Testing, Yaml } from 'cdk8s';
import { admitted, deployment, named, orders, podSpecOf, variablesOf } from './clients';
import { MigrationOptions } from '../../src';
import { CORE } from '../../src/cli/core';
import * as kplus from '../../src/constructs/kplus';
import { runCli } from '../cli/fake';
import { refusals } from '../constructs/support';

function release(image: string, options: Partial<MigrationOptions> = {}, env?: object[]): any[] {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const [shop, api] = [orders(chart).addDatabase('shop'), deployment(chart, 'api', env, image)];
  shop.addMigration({ image, args: ['migrate'], before: [api], ...options });
  shop.connect(api, { url: 'DATABASE_URL' });
  return Testing.synth(chart);
}

const jobOf = (objects: any[]) => named(objects, 'orders-shop-migrate-');
const awaitedBy = (object: any) =>
  Object.entries(variablesOf(object))
    .filter(([name]) => name.startsWith('MIGRATED_'))
    .map(([, key]) => key);

test('a migration has a role of its own, the URL of its application, and a rule in the policy', () => {
  const objects = release('shop:1');
  expect(variablesOf(jobOf(objects))).toMatchObject({
    PGUSER: 'shop_migration',
    DATABASE_URL:
      'postgresql://shop_migration:$(DATABASE_URL_PASSWORD)@orders-read-write:5432/shop?sslmode=verify-full&connect_timeout=10',
  });
  expect(admitted(objects)).toContain(jobOf(objects).metadata.name);
  for (const version of ['1.28', '1.36']) expect(refusals(version, objects)).toEqual([]);
});

test("the application needs the key that the Job writes, and the application's container has no token", () => {
  const objects = release('shop:1');
  const {
    initContainers: [wait, migrate],
    containers: [record],
    automountServiceAccountToken,
  } = podSpecOf(jobOf(objects));
  expect(awaitedBy(named(objects, 'api'))).toEqual([
    record.env
      .slice(0, 2)
      .map(({ value }: any) => value)
      .join('/'),
  ]);
  expect([automountServiceAccountToken, migrate.volumeMounts.map(({ name }: any) => name)]).toEqual([
    false,
    ['orders-authority'],
  ]);
  expect(wait.env).toContainEqual({ name: 'ADDRESS', value: 'orders-read-write:5432' });
  expect(
    objects
      .find(({ kind, metadata }) => kind === 'Role' && metadata.name === 'orders-shop-migrations')
      .rules.filter(({ verbs }: any) => verbs.join() !== 'get'),
  ).toEqual([
    {
      apiGroups: [''],
      resources: ['configmaps'],
      resourceNames: ['orders-shop-migrations'],
      verbs: ['create', 'patch'],
    },
  ]);
});

test('a new image gets a new Job and a new key; other changes of the application get neither', () => {
  const identity = (objects: any[]) => [jobOf(objects).metadata.name, ...awaitedBy(named(objects, 'api'))];
  const [name, key] = identity(release('shop:1'));
  expect(identity(release('shop:1', {}, [{ name: 'COLOUR', value: 'red' }]))).toEqual([name, key]);
  expect(identity(release('shop:2')).filter((each) => [name, key].includes(each))).toEqual([]);
});

test('a change of the Job renames it, because it is immutable, and leaves the application alone', () => {
  const [before, after] = [
    release('shop:1'),
    release('shop:1', { envVariables: { VERBOSE: kplus.EnvValue.fromValue('1') } }),
  ];
  expect(jobOf(after).metadata.name).not.toBe(jobOf(before).metadata.name);
  expect(named(after, 'api')).toEqual(named(before, 'api'));
});

test('the Job runs as the application does, takes patches, and has a valid name for any database', () => {
  const chart = Testing.chart();
  const api = new kplus.Deployment(chart, 'api', {
    securityContext: { user: 1000 },
    dockerRegistryAuth: kplus.Secret.fromSecretName(chart, 'registry', 'registry'),
    containers: [{ image: 'shop:1' }],
  });
  orders(chart)
    .addDatabase('The Shop, with a name that is much too long for a Job')
    .addMigration({ image: 'shop:1', before: [api], user: 'migrator' })
    .addJsonPatch(JsonPatch.add('/spec/backoffLimit', 0));
  const objects = Testing.synth(chart);
  const { metadata, spec } = objects.find((each) => each.kind === 'Job' && each.metadata.name.includes('-migrate-'));
  expect(spec).toMatchObject({
    backoffLimit: 0,
    template: { spec: { securityContext: { runAsUser: 1000 }, imagePullSecrets: [{ name: 'registry' }] } },
  });
  expect(metadata.name.length).toBeLessThanOrEqual(63);
  expect(refusals('1.34', objects)).toEqual([]);
});

test('refuses a migration without an image, the same one twice, and an application in another namespace', () => {
  const app = Testing.app();
  const shop = orders(new Chart(app, 'shop', { namespace: 'shop' })).addDatabase('shop');
  const elsewhere = deployment(new Chart(app, 'web', { namespace: 'web' }));
  shop.addMigration({ image: 'shop:1' });
  expect(() => shop.addMigration({ image: '' })).toThrow("the image of a migration is ''");
  expect(() => shop.addMigration({ image: 'shop:1' })).toThrow('the migration of shop:1 is added twice');
  expect(() => shop.addMigration({ image: 'shop:2', before: [elsewhere] })).toThrow(
    "it is in the namespace 'web', and waits for a migration in 'shop'",
  );
});

test('plan shows the order', () => {
  const folder = mkdtempSync(join(tmpdir(), 'migration-'));
  const releases = [release('shop:1'), release('shop:2')];
  const files = releases.map((objects, index) => {
    writeFileSync(join(folder, `${index}.yaml`), Yaml.stringify(...objects));
    return join(folder, `${index}.yaml`);
  });
  const { out } = runCli(['plan', ...files], CORE);
  rmSync(folder, { recursive: true });
  expect(out).toContain(`  after     Job ${jobOf(releases[1]).metadata.name}: until it succeeds, no new pod starts\n`);
  expect(out).toContain('  before    the new pods of Deployment api\n');
  expect(out).toContain('Exit 0');
});
