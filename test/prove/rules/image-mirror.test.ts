import { advisedBy, findingsBy, shop, workloadsIn } from './database';
import { Engine } from '../../../src';

const check = (text: string) => findingsBy('hygiene/image-mirror', text);

it('names the option for each public image', () => {
  const props = { image: 'mirror.example/library/postgres:17', metrics: true };
  const findings = check(shop({ props }));
  expect(workloadsIn(findings)).toEqual(['db', 'db-accounts', 'db-backup', 'db-orders-migrate', 'db-pooler']);
  expect(findings.every(({ severity }) => severity === 'warning')).toBe(true);
  const imageFor = (option: string) => findings.find(({ advice }) => advice!.includes(option))!.advice!.split("'")[1];
  expect(
    check(
      shop({
        props: { ...props, engine: Engine.postgresql({ version: '17', exporterImage: imageFor('exporterImage') }) },
        typed: advisedBy(findings),
        poolerImage: imageFor('addPooler'),
        storeImage: imageFor('objectStore'),
      }),
    ),
  ).toEqual([]);
});

it('accepts servers from a public registry', () => {
  expect(check(shop({ props: { image: 'ghcr.io/shop/postgres:17' } }))).toEqual([]);
});
