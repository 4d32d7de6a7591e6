import { loseVolumes } from './afterwards';
import { bitnamiImage, file, isBitnami, programsOf } from './bitnami-image';
import { Client } from './release';
import { testTakeOvers } from './take-over';
import { snippet } from '../../docs/manual';
import { kafkaImage } from '../../engines/kafka/images';
import { authority } from '../../engines/shared/authority';
import { Image } from '../../nodes/image';

/** The functions of libkafka.sh that the chart calls. Unlike their replacements, they use sed, and change a line in its place. */
const LIBRARY = String.raw`. /opt/bitnami/scripts/libos.sh
replace_in_file() { result=$(sed -E "s|$2|$3|g" "$1"); echo "$result" > "$1"; }
kafka_server_conf_set() { printf '\n%s=%s' "$1" "$2" >> "$KAFKA_CONF_FILE"; }`;

/** As in setup.sh and libkafka.sh, with a mounted server.properties. */
const RUN = String.raw`properties=/opt/bitnami/kafka/config/server.properties
if [ ! -e /bitnami/kafka/data/meta.properties ]; then
  set -- --cluster-id "$KAFKA_KRAFT_CLUSTER_ID" --add-scram "SCRAM-SHA-512=[name=$KAFKA_CLIENT_USERS,password=$KAFKA_CLIENT_PASSWORDS]"
  if [ -e "$KAFKA_INITIAL_CONTROLLERS_FILE" ]; then set -- "$@" --initial-controllers "$(cat "$KAFKA_INITIAL_CONTROLLERS_FILE")"; fi
  /opt/kafka/bin/kafka-storage.sh format --config $properties "$@"
fi
exec /opt/kafka/bin/kafka-server-start.sh $properties`;

function imageOf(name: string): Image {
  const base = kafkaImage('apache/kafka:4.0.0');
  if (!isBitnami(name)) return base;
  const build = [
    base.build,
    file('/opt/bitnami/scripts/libkafka.sh', LIBRARY),
    'ln -s /opt/kafka/libs /opt/bitnami/kafka/libs',
  ].join('\n');
  return bitnamiImage('kafka', { ...programsOf(base), build }, RUN);
}

/** The user of the chart logs in with SCRAM, whose passwords are in the data, and with PLAIN, whose are in the settings. */
function client(copies: number, isEncrypted: boolean): Client {
  const login = (
    mechanism: string,
    module: string,
    password: string,
  ): string => `<(printf '%s\\n' sasl.mechanism=${mechanism} \
    'sasl.jaas.config=org.apache.kafka.common.security.${module} required username="user1" password="${password}";' \
    ${isEncrypted ? 'security.protocol=SASL_SSL ssl.truststore.type=PEM ssl.truststore.location=/certificates/ca.crt' : 'security.protocol=SASL_PLAINTEXT'})`;
  const scram = login('SCRAM-SHA-512', 'scram.ScramLoginModule', 'user-pass');
  const plain = (password: string): string => login('PLAIN', 'plain.PlainLoginModule', password);
  const tool = (name: string): string => `/opt/kafka/bin/kafka-${name}.sh --bootstrap-server shop-kafka:9092`;
  return {
    image: 'kafka',
    certificates: isEncrypted ? 'certificate' : undefined,
    prepare: `${tool('topics')} --command-config ${scram} --create --if-not-exists --topic written --partitions 1 --replication-factor ${copies} --config retention.ms=-1`,
    writer: `${tool('verifiable-producer')} --producer.config ${scram} --topic written --throughput 3 --acks -1 2> /dev/null |
      /usr/bin/sed -un 's/.*producer_send_success.*"value":"\\([0-9]*\\)".*/\\1/p'`,
    readers: [
      `count=$(${tool('get-offsets')} --command-config ${scram} --topic written | cut -d : -f 3)
      ${tool('console-consumer')} --consumer.config ${scram} --topic written --partition 0 --offset earliest --max-messages "$count" 2> /dev/null`,
    ],
    facts: `${tool('topics')} --command-config ${plain('user-pass')} --describe --topic written | grep TopicId
      if ${tool('topics')} --command-config ${plain('wrong')} --list > /dev/null 2>&1; then exit 1; fi`,
  };
}

testTakeOvers(
  {
    name: 'kafka-default',
    imageOf,
    secrets: () => ({
      kraft: {
        'cluster-id': 'c2hvcC1rYWZrYS0wMDAwMQ',
        ...Object.fromEntries([0, 1, 2].map((id) => [`controller-${id}-id`, `${id}2hvcC1rYWZrYS0wMDAwMQ`])),
      },
    }),
    client: client(3, false),
    afterwards: async (database) => {
      await loseVolumes(database, 'data', 'shop-kafka-controller-1');
      await database.rolledOut();
      await database.type(snippet('reference/bitnami-charts', 'kafka-controller'));
      // The other two are a majority only if the emptied one has a vote.
      await database.cluster.powerOff('shop-kafka-controller-0');
      await database.ask(client(2, false).prepare.replace('written', 'later'));
      database.cluster.bringBack('shop-kafka-controller-0');
      await database.rolledOut();
      await database.hasAllWrites();
    },
  },
  {
    name: 'kafka-31-tls',
    imageOf,
    secrets: (domain) => ({ certificate: authority(`DNS:shop-kafka, DNS:*.shop-kafka-broker-headless.${domain}`) }),
    client: client(1, true),
  },
);
