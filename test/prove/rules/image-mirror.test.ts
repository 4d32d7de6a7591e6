import { advisedBy, findingsBy, shop, workloadsIn } from './database';
import { Backups, Bucket, Engine } from '../../../src';

const check = (text: string) => findingsBy('hygiene/image-mirror', text);

it('names the option for each public image', () => {
  const props = (exporterImage?: string, rcloneImage?: string) => ({
    engine: Engine.postgresql({ version: '17', standalone: true, exporterImage }),
    replicas: 1,
    image: 'mirror.example/library/postgres:17',
    metrics: true,
    backups: Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store', rcloneImage })),
  });
  const findings = check(shop({ props: props() }));
  expect(workloadsIn(findings)).toEqual([
    'db',
    'db-accounts',
    'db-backup',
    'db-orders-migrate',
    'db-pooler',
    'db-record',
  ]);
  expect(findings.every(({ severity }) => severity === 'warning')).toBe(true);
  const imageFor = (option: string) => findings.find(({ advice }) => advice!.includes(option))!.advice!.split("'")[1];
  const mirrored = props(imageFor('exporterImage'), imageFor('rcloneImage'));
  const typed = advisedBy(findings).replace('accounts: {', `accounts: { opensslImage: '${imageFor('opensslImage')}',`);
  expect(check(shop({ props: mirrored, typed, poolerImage: imageFor('addPooler') }))).toEqual([]);
});

it('accepts servers from a public registry', () => {
  expect(check(shop({ props: { image: 'ghcr.io/shop/postgres:17' } }))).toEqual([]);
});
