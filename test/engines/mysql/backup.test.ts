import { Credentials, DatabaseEngine, Engine } from '../../../src';
import { backedUp, synthesized } from '../shared/synthesized';

/** Restoring is tested with real servers, in the server.suite.ts of both engines. */
test.each<[string, DatabaseEngine, string]>([
  ['MariaDB', Engine.mariadb({ version: '11.8' }), 'shop-client'],
  ['MySQL', Engine.mysql({ version: '9.7' }), 'shop-read-only'],
])('the backup of %s is a CronJob with the image of the servers', (_, engine, host) => {
  const objects = synthesized({
    name: 'shop',
    engine,
    replicas: 3,
    credentials: Credentials.fromSecretName('shop'),
    ...backedUp(),
  });
  const [{ image, env }] = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec
    .containers;
  expect(image).toBe(`docker.io/library/${engine.image}`);
  expect(env).toEqual(
    expect.arrayContaining([
      { name: 'HOST', value: host },
      { name: 'KEEP', value: '2' },
      { name: 'CERTIFICATES', value: '/certificates' },
    ]),
  );
});
