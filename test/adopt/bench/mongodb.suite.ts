import { Adopted, loseVolumes } from './afterwards';
import { mongodbClient as client } from './mongodb-client';
import { imageOf } from './mongodb-images';
import { withMetric } from './release';
import { testTakeOvers } from './take-over';
import { snippet } from '../../docs/manual';
import { authority } from '../../engines/shared/authority';

const REPLICA_SET = ['shop-mongodb-headless', '&replicaSet=rs0'] as const;

async function afterwards(database: Adopted): Promise<void> {
  await loseVolumes(database, 'datadir', 'shop-mongodb-1');
  await database.rolledOut();
  await database.type('kubectl scale statefulset shop-mongodb --replicas=3');
  await database.typeUntilDone('kubectl exec shop-mongodb-2 -- bash -c ": < /dev/tcp/127.0.0.1/27017"');
  await database.type(snippet('reference/bitnami-charts', 'mongodb-member'));
  await database.rolledOut();
  await database.hasAllWrites();
  expect(await database.ask(client(...REPLICA_SET).facts)).toContain('shop-mongodb-2');
}

testTakeOvers(
  { name: 'mongodb-default', imageOf, client: client('shop-mongodb', '') },
  { name: 'mongodb-replicated', imageOf, client: client(...REPLICA_SET), afterwards },
  {
    name: 'mongodb-tls-metrics',
    imageOf,
    secrets: (domain) => {
      const certificate = authority(`DNS:shop-mongodb, DNS:shop-mongodb-0, DNS:*.shop-mongodb-headless.${domain}`);
      return { 'shop-certificate': { ...certificate, 'client.pem': certificate['tls.crt'] + certificate['tls.key'] } };
    },
    client: withMetric(client('shop-mongodb', '', 'shop-certificate'), 'shop-mongodb-metrics', 9216, 'mongodb_up.* 1'),
  },
);
