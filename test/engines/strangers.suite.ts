/** Goal: without a NetworkPolicy, a stranger's pod can neither read, write nor join a new database with the defaults. */
import { CASSANDRA } from './cassandra/target';
import { ETCD } from './etcd/target';
import { MARIADB } from './mariadb/target';
import { MONGODB } from './mongodb/target';
import { MYSQL } from './mysql/target';
import { NATS } from './nats/target';
import { OPENSEARCH } from './opensearch/target';
import { POSTGRESQL } from './postgresql/target';
import { RABBITMQ } from './rabbitmq/target';
import { withDatabase } from './shared/steps';
import { VALKEY } from './valkey/target';
import { ZOOKEEPER } from './zookeeper/target';
import { NAMESAKE, STRANGER } from '../disasters/intruders';
import { Disaster } from '../disasters/disaster';
import { Fixture } from '../fixture/fixture';
import { survives } from '../fixture/judge';
import { pause } from '../nodes/processes';

const ISSUED = { props: { tlsSecretName: undefined } };

const suffer = (database: Fixture, { name, cause }: Disaster) =>
  survives(database, name, (scene) => cause({ ...scene, wait: (least) => pause(least) }), { table: 'disasters' });

// kafka/closed.suite.ts has Kafka.
describe.each([POSTGRESQL, MYSQL, MARIADB, MONGODB, VALKEY, RABBITMQ, NATS, ETCD, ZOOKEEPER, CASSANDRA, OPENSEARCH])(
  '$descriptor.title',
  (target) => {
    test(STRANGER.name, () =>
      withDatabase(target, ISSUED, (database) => {
        database.cluster.enforcesPolicies = true;
        return suffer(database, STRANGER);
      }),
    );
  },
);

test('OpenSearch does not try to join a namesake, which has another CA', () =>
  withDatabase(OPENSEARCH, ISSUED, (database) => suffer(database, NAMESAKE)));
