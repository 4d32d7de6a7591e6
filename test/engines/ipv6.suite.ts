/** Goal: servers form one cluster where pods have only IPv6 addresses, and a random user id. */
import { Size } from 'cdk8s';
import { cassandraImage } from './cassandra/images';
import { mariadbImage } from './mariadb/images';
import { mongodbImage } from './mongodb/images';
import { mysqlImage } from './mysql/images';
import { rabbitmqImage } from './rabbitmq/images';
import { runOnIpv6 } from './shared/ipv6-pods';
import { synthesized } from './shared/synthesized';
import { valkeyImage } from './valkey/images';
import { zookeeperImage } from './zookeeper/images';
import { Credentials, DatabaseEngine, Engine } from '../../src';
import { Image } from '../nodes/image';

const ask = (client: string, query: string): string =>
  `MYSQL_PWD=$PASSWORD ${client} -h "$POD_HOST" -u root -NBe "${query}"`;
const areOpen = (...ports: number[]): string => ports.map((port) => `: < /dev/tcp/$POD_HOST/${port}`).join(' && ');

test.each<[string, DatabaseEngine, number, (name: string) => Image, string]>([
  [
    'Galera',
    Engine.mariadb({ version: '11.8' }),
    3,
    mariadbImage,
    `mariadb -e '' && ${ask('mariadb', "SHOW STATUS LIKE 'wsrep_cluster_size'")} | grep -w 3`,
  ],
  [
    'Galera with TLS',
    Engine.mariadb({ version: '11.8' }),
    3,
    mariadbImage,
    'mariadb -e "SHOW STATUS LIKE \'wsrep_cluster_size\'" | grep -w 3',
  ],
  [
    'asynchronous MariaDB',
    Engine.mariadb({ version: '11.8', asynchronous: true }),
    2,
    mariadbImage,
    ask('mariadb', 'SELECT 1'),
  ],
  [
    'MySQL',
    Engine.mysql({ version: '9.7' }),
    3,
    mysqlImage,
    `${ask('mysql -P 3307', "SELECT SUM(MEMBER_STATE = 'ONLINE') FROM performance_schema.replication_group_members")} | grep -x 3`,
  ],
  [
    'MongoDB',
    Engine.mongodb({ version: '8.0' }),
    3,
    mongodbImage,
    '[ -e /tmp/is-member ] && mongosh --quiet "mongodb://$POD_HOST" --eval \'quit(db.hello().primary && db.hello().hosts.length === 3 ? 0 : 1)\'',
  ],
  [
    'RabbitMQ',
    Engine.rabbitmq({ version: '4.0' }),
    3,
    rabbitmqImage,
    `[ -e /tmp/prepared ] && ${areOpen(5672, 15672, 15692)} && rabbitmqctl await_online_nodes 3`,
  ],
  [
    'RabbitMQ with TLS',
    Engine.rabbitmq({ version: '4.0' }),
    3,
    rabbitmqImage,
    `[ -e ~/encrypts-distribution ] && ${areOpen(5671, 15672)} && rabbitmqctl await_online_nodes 3`,
  ],
  ['Valkey', Engine.valkey({ version: '9.1', sentinel: false }), 2, valkeyImage, 'sh /pinned-scripts/ready.sh'],
  [
    'ZooKeeper',
    Engine.zookeeper(),
    3,
    zookeeperImage,
    'printf srvr | nc -w 2 "$POD_NAME" 2181 | grep -E "Mode: (leader|follower)"',
  ],
  [
    'Cassandra',
    Engine.cassandra({ version: '5.0' }),
    1,
    cassandraImage,
    `${areOpen(9042)} && nodetool status | grep '^UN *fd77'`,
  ],
])('%s', (title, engine, replicas, imageOf, check) => {
  const resources = { memory: { limit: Size.gibibytes(1) } };
  const tlsSecretName = title.endsWith('TLS') ? 'certificate' : undefined;
  const objects = synthesized({
    name: 'db',
    engine,
    replicas,
    resources,
    credentials: Credentials.fromSecretName('passwords'),
    tlsSecretName,
    securityContext: {},
  });
  runOnIpv6(objects, imageOf, check);
});
