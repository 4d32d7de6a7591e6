/** Goal: no variable of our containers means something else to the launch scripts of their image. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { ENGINES } from '.';
import { scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { shortName } from '../../src/constructs/toolkit/images/default-image';

const LAUNCHERS: Record<string, { names: string }> = parse(
  readFileSync(join(__dirname, 'shared/launch-variables.yaml'), 'utf8'),
);

/** The variables that we set for those scripts, with the meaning that they have there. */
const INTENDED: Record<string, string> = {
  'cassandra': 'HEAP_NEWSIZE JVM_EXTRA_OPTS MAX_HEAP_SIZE',
  'apache/kafka': 'EXTRA_ARGS KAFKA_HEAP_OPTS KAFKA_JVM_PERFORMANCE_OPTS KAFKA_LOG4J_OPTS KAFKA_OPTS',
  'zookeeper':
    'ZOOCFGDIR ZOO_4LW_COMMANDS_WHITELIST ZOO_AUTOPURGE_PURGEINTERVAL ZOO_CFG_EXTRA ZOO_CONF_DIR ZOO_DATA_DIR ' +
    'ZOO_DATA_LOG_DIR ZOO_INIT_LIMIT ZOO_MY_ID ZOO_SERVERS',
  'opensearchproject/opensearch':
    'DISABLE_INSTALL_DEMO_CONFIG DISABLE_PERFORMANCE_ANALYZER_AGENT_CLI OPENSEARCH_JAVA_OPTS',
  'docker.elastic.co/elasticsearch/elasticsearch': 'ELASTIC_PASSWORD',
  'rabbitmq': 'RABBITMQ_CONF_ENV_FILE RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS',
  // Only the scripts of Galera's state transfer have these names, and they assign both. No Galera server has either.
  'mariadb': 'DATA MYSQL_PWD',
};

/** Our pods call their programs directly, or their entry point is a compiled program. */
const WITHOUT_LAUNCHER =
  /(^|\/)(busybox|clickhouse-server|curl|etcd|haproxy|mongo|mysql|nats|nats-box|pgbouncer|postgres|rclone|valkey)$|exporter$|autoinstrumentation|percona-distribution/;
const OF_USERS = ['api', 'shop', 'example.com/patroni'];

function containersIn(value: any): any[] {
  if (typeof value !== 'object' || value === null) return [];
  return value.image && value.name ? [value] : Object.values(value).flatMap(containersIn);
}

const repositoryOf = ({ image }: any): string => shortName(image).split(':')[0];
const VARIANTS = ENGINES.flatMap(variantsOf).map(({ objects }) => objects);

/** The variables of the containers with this image, and those that the scripts of their database export. */
function variablesFor(repository: string): string[] {
  return VARIANTS.flatMap((objects) => {
    const containers = containersIn(objects).filter((container) => repositoryOf(container) === repository);
    if (containers.length === 0) return [];
    const exports = scriptsIn(objects).flatMap(({ text }) => text.replaceAll('\\\n', '').match(/\bexport .*/g) ?? []);
    return [
      ...containers.flatMap(({ env = [] }) => env.map(({ name }: any) => name)),
      ...exports.flatMap((line) => line.match(/(?<= )[A-Z]\w+/g) ?? []),
    ];
  });
}

test.each(Object.keys(LAUNCHERS))('the scripts of %s get only the variables that are meant for them', (repository) => {
  const ours = variablesFor(repository);
  const shared = LAUNCHERS[repository].names.split(' ').filter((name) => ours.includes(name));
  expect(shared.join(' ')).toBe(INTENDED[repository]);
});

test('each image has a record of its launch scripts, or none of them runs', () => {
  const repositories = [...new Set(containersIn(VARIANTS).map(repositoryOf))];
  const withLauncher = repositories.filter((each) => !WITHOUT_LAUNCHER.test(each) && !OF_USERS.includes(each));
  expect(withLauncher.sort()).toEqual(Object.keys(LAUNCHERS).sort());
});
