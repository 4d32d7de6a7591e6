/** Goal: a role that the program removes can no longer log in, and finds its data when it is declared again. */
import { KAFKA } from './kafka/target';
import { MARIADB } from './mariadb/target';
import { MONGODB } from './mongodb/target';
import { MYSQL } from './mysql/target';
import { POSTGRESQL } from './postgresql/target';
import { RABBITMQ } from './rabbitmq/target';
import { ONE_SERVER, PASSWORD } from './shared/revocations';
import { withDatabase } from './shared/steps';
import { VALKEY } from './valkey/target';
import { Credentials } from '../../src';
import { Edit } from '../fixture/example';
import { Target } from '../fixture/fixture';

const WITH_ROLE: Edit = {
  declare: (servers) =>
    servers.addDatabase('my_shop', { user: 'clerk', credentials: Credentials.fromSecretName('login') }),
};
/** With its own passwords, a database loses the accounts Deployment with its last role. */
const PROPS = { ...ONE_SERVER.props, credentials: Credentials.generated() };
const WITHOUT_ROLE: Edit = { declare: () => {} };

const psql = (text: string) => `PGPASSWORD=${PASSWORD} psql -XAtq -h 127.0.0.1 -U clerk my_shop -c '${text}'`;
const sql = (client: string) => (text: string) =>
  `MYSQL_PWD=${PASSWORD} ${client} --no-defaults -S /run/mysqld/mysqld.sock -u clerk -NB my_shop -e '${text}'`;
const mongosh = (code: string) =>
  `HOME=/tmp mongosh --quiet -u clerk -p ${PASSWORD} --authenticationDatabase admin my_shop --eval '${code}'`;
const valkey = (words: string) => `REDISCLI_AUTH=${PASSWORD} valkey-cli -e --user clerk ${words}`;
const topics = (words: string) =>
  `sed 's/"admin"/"clerk"/; s/'"$PASSWORD"'/${PASSWORD}/' /tmp/admin.properties > /tmp/clerk.properties
  KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$POD_HOST:9092" --command-config /tmp/clerk.properties ${words}`;
const rabbitmq = (words: string) =>
  `rabbitmqctl --silent authenticate_user clerk ${PASSWORD} && rabbitmqctl --silent ${words}`;
const TABLE = ['CREATE TABLE IF NOT EXISTS kept (id int PRIMARY KEY)', 'SELECT count(*) AS kept FROM kept'];

/** Both commands log in as `clerk`. The output of the second has the last word if the data of the first are there. */
test.each<[string, Target, string[], string]>([
  ['PostgreSQL', POSTGRESQL, TABLE.map(psql), '0'],
  ['MySQL', MYSQL, TABLE.map(sql('mysql')), '0'],
  ['MariaDB', MARIADB, TABLE.map(sql('mariadb')), '0'],
  ['MongoDB', MONGODB, ['db.kept.insertOne({})', 'db.getCollectionNames()'].map(mongosh), 'kept'],
  ['Valkey', VALKEY, ['set key kept', 'get key'].map(valkey), 'kept'],
  ['Kafka', KAFKA, ['--create --if-not-exists --topic my_shop.kept', '--list'].map(topics), 'kept'],
  [
    'RabbitMQ',
    RABBITMQ,
    ['set_policy -p my_shop kept ^a \'{"expires":1}\'', 'list_policies -p my_shop'].map(rabbitmq),
    'kept',
  ],
])('%s', (_, target, [write, read], word) =>
  withDatabase(target, { ...ONE_SERVER, ...WITH_ROLE, props: PROPS }, async (database) => {
    const { cluster, runs } = database;
    await cluster.untilSucceeds('the role writes', () => database.run(0, write));
    await database.deploy(WITHOUT_ROLE);
    await cluster.until('the role cannot log in', async () => (await database.run(0, read)).status !== 0);
    const { stdout, stderr } = await database.run(0, read);
    expect(stdout + stderr).toMatch(/authentica|locked|WRONGPASS/i);
    await database.deploy(WITH_ROLE);
    await cluster.untilSucceeds('the role is back', () => database.run(0, read));
    expect([(await database.run(0, read)).stdout, database.runs]).toEqual([expect.stringContaining(word), runs]);
  }),
);
