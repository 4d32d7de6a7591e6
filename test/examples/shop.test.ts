/** Goal: the stages are what the README says. demos.test.ts proves them. */
import { app } from '../../examples/shop/main';
import { refusals } from '../constructs/support';

describe.each([
  { stage: 'development', image: 'shop:3', servers: 1, host: 'orders-read-write', cronJobs: [] },
  { stage: 'staging', image: 'shop:2', servers: 3, host: 'orders-pooler', cronJobs: [] },
  { stage: 'production', image: 'shop:1', servers: 3, host: 'orders-pooler', cronJobs: ['orders-backup'] },
])('$stage', ({ stage, image, servers, host, cronJobs }) => {
  const objects = app.charts.find(({ node }) => node.id === stage)!.toJson();
  const ofKind = (wanted: string) => objects.filter(({ kind }) => kind === wanted);
  const variable = (container: any, wanted: string): string =>
    container.env.find(({ name }: any) => name === wanted).value;

  test('the API server accepts all objects', () => {
    expect(refusals('1.34', objects)).toEqual([]);
  });

  test('it has its servers and backups', () => {
    expect(ofKind('StatefulSet').map(({ spec }) => spec.replicas)).toEqual([servers, servers]);
    expect(ofKind('CronJob').map(({ metadata }) => metadata.name)).toEqual(cronJobs);
  });

  test('the application gets both URLs', () => {
    const api = ofKind('Deployment').find(({ metadata }) => metadata.name === 'api');
    const [container] = api.spec.template.spec.containers;
    expect(variable(container, 'DATABASE_URL')).toContain(`@${host}`);
    expect(variable(container, 'REDIS_URL')).toMatch(/^rediss:\/\/.*@queue-read-write/);
  });

  test('the migration has the image of the application, and connects directly', () => {
    const containers = ofKind('Job').flatMap(({ spec }) => spec.template.spec.initContainers ?? []);
    const migration = containers.find(({ name }) => name === 'migrate');
    expect(migration.image).toBe(image);
    expect(variable(migration, 'DATABASE_URL')).toContain('@orders-read-write');
  });
});
