import { bitnami } from './bitnami';
import { READY_MAJORITY } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import type { Amd64Only } from '../image';
import { linear } from '../../manifest/linear';

/** strimzi/strimzi-kafka-operator#1307 */
const NOT_A_TOPIC = { why: 'Kafka ends at a directory that is not one of a topic' };
const CONFLUENT = 'github.com/confluentinc/kafka-images';
const WRAPPER = 'github.com/apache/kafka, KafkaDockerWrapper.scala';
const IN_FILES = ['log.dirs', 'log.dir'];

export const CONFLUENT_ON_ARM: Amd64Only = { before: '7.0', source: `${CONFLUENT}, pull request 153` };

/** A property, with its variables in the images of Apache and Confluent, and in the image of Bitnami. */
function namesOf(property: string): string[] {
  const variable = property.toUpperCase().replaceAll('.', '_');
  return [property, `KAFKA_${variable}`, `KAFKA_CFG_${variable}`];
}

export const KAFKA: Engine = {
  name: 'kafka',
  imageNames: ['kafka', 'kafka-native', 'cp-kafka'],
  // The ports of a broker open after it has caught up with the metadata log, which needs a leader of the controllers.
  // The port of the controllers, usually 9093, opens at once.
  source: 'Kafka 3.5 and later, core/src/main/scala/kafka/server/BrokerServer.scala',
  quorum: ALWAYS,
  clientPorts: { client: 9092 },
  withoutPeers: [
    {
      unless: /^KAFKA_(?:CFG_)?PROCESS_ROLES=(?=.*\bbroker\b)(?=.*\bcontroller\b)/m,
      why: 'these brokers are not configured as controllers too',
    },
  ],
  probes: [
    { matches: /^tcp (9092)$/, model: READY_MAJORITY, why: 'a broker opens it when the controllers have a leader' },
    {
      matches: /\b(kafka-(?:broker-api-versions|topics|metadata-quorum)(?:\.sh)?)\b/,
      model: READY_MAJORITY,
      why: 'a broker answers when the controllers have a leader',
    },
  ],
  memberId: {
    settings: ['KAFKA_NODE_ID', 'KAFKA_CFG_NODE_ID', 'KAFKA_BROKER_ID', 'KAFKA_CFG_BROKER_ID', 'node.id', 'broker.id'],
    // -1 asks for a generated one.
    unless: /_ID_COMMAND=|(?:BROKER_ID|broker\.id)=-1$/m,
    from: 'ordinal',
    why: 'only one of them can register, and controllers with one id never have a majority',
    source: 'github.com/apache/kafka, ClusterControlManager.java: "Another broker is registered with that broker id"',
  },
  refusedVariables: [
    {
      image: /\/cp-kafka(?::|@|$)/,
      name: 'KAFKA_PORT',
      why: 'the image takes it for a setting of old versions, says "port is deprecated" and exits',
      source: `${CONFLUENT}, kafka/include/etc/confluent/docker/configure; helm/charts#5089`,
    },
  ],
  copies: [
    {
      settings: namesOf('offsets.topic.replication.factor'),
      // The file that comes with Kafka says 1. These images write their own from the variables.
      unset: {
        value: 3,
        if: linear(/^\S*(?:apache\/kafka|\/cp-)[^]*\nKAFKA_(?:PROCESS_ROLES=.*broker|ZOOKEEPER_CONNECT=)/),
      },
      why: 'the topic of the offsets cannot be created, so no consumer group works',
    },
    { settings: namesOf('transaction.state.log.replication.factor'), why: 'no transaction can begin' },
    { settings: namesOf('default.replication.factor'), why: 'no topic can be created with the default' },
    { settings: namesOf('min.insync.replicas'), why: 'writes with acks=all can be refused' },
  ].map((row) => ({ ...row, source: 'the descriptions of these properties of a broker; bitnami/charts#19522' })),
  keepsData: true,
  lastingSettings: [
    {
      what: 'the cluster id',
      name: /^(?:KAFKA_(?:KRAFT_|CFG_)?)?CLUSTER_ID$/,
      ifChanged: 'refused',
      why: 'the cluster id is stored in the data, and the server refuses another: "Invalid cluster.id"',
      instead: 'keep the cluster id',
      source: 'org.apache.kafka.metadata.properties.MetaPropertiesEnsemble: verify',
    },
    {
      what: 'the protocol between brokers',
      name: /^KAFKA_(?:CFG_)?SECURITY_INTER_BROKER_PROTOCOL$|^security\.inter\.broker\.protocol$/,
      ifChanged: 'splits',
      switchesEncryption: true,
      unset: 'PLAINTEXT',
      instead: 'add a listener of the new protocol with a first rollout, and let the brokers use it with a second one',
      source: 'kafka.apache.org/documentation, "Incorporating Security Features in a Running Cluster"',
    },
  ],
  removedSettings: [
    { since: '4.0', image: /^(?!.*\/cp-)/ },
    { since: '8.0', image: /\/cp-/ },
  ].map((release) => ({
    ...release,
    name: /ZOOKEEPER[._]CONNECT$/i,
    why: 'this release of Kafka has no ZooKeeper mode, and the metadata of these brokers are in ZooKeeper',
    instead: 'migrate to KRaft with the last release before it',
    source: 'kafka.apache.org/40/getting-started/upgrade; docs.confluent.io/operator/current/co-migrate-kraft.html',
  })),
  leave: 'kafka-metadata-quorum remove-controller, and kafka-reassign-partitions for what they hold',
  moveData: 'move their partitions to the brokers that stay (kafka-reassign-partitions)',
  onFileShares: {
    why: 'moving a partition fails on NFS, which renames files that are deleted while they are open',
    source: 'docs.netapp.com, "Functional validation - Silly rename fix"',
  },
  defaultHeap: {
    size: '1G',
    variable: 'KAFKA_HEAP_OPTS',
    unless: /^\S*-native/,
    source: 'github.com/apache/kafka, bin/kafka-server-start.sh and docker/native/launch',
  },
  slowCommands: {
    names: ['kafka-topics', 'kafka-broker-api-versions', 'kafka-metadata-quorum', 'kafka-cluster'],
    why: 'a Java machine',
    source: 'github.com/apache/kafka, bin/kafka-run-class.sh',
  },
  reloadCertificates: {
    command: 'kafka-configs --alter with the location of the keystore',
    // Or a script that compares the certificate at a port with the file, and restarts the server.
    matches: /kafka-configs|-printcert\b.{0,20}-sslserver/,
    source: 'github.com/apache/kafka, docs/configuration.html: "Updating SSL Keystore of an Existing Listener"',
  },
  images: [
    bitnami('kafka', { movedBy: ['KAFKA_CFG_LOG_DIRS', ...IN_FILES] }),
    {
      repository: /\/cp-(?:kafka|server)$/,
      example: 'confluentinc/cp-kafka:7.8.0',
      source: `${CONFLUENT}: VOLUME and USER`,
      user: 1000,
      wantsEmpty: NOT_A_TOPIC,
      folders: [
        {
          path: '/var/lib/kafka/data',
          volume: '/var/lib/kafka/data',
          movedBy: ['KAFKA_LOG_DIRS', ...IN_FILES],
        },
      ],
      writes: [
        {
          path: '/etc/kafka',
          what: 'its configuration',
          source: `${CONFLUENT}, kafka/include/etc/confluent/docker/configure`,
        },
      ],
      amd64Only: CONFLUENT_ON_ARM,
    },
    {
      repository: /^apache\/kafka(?:-native)?$/,
      example: 'apache/kafka:4.1.0',
      source: `${WRAPPER}: prepareServerConfigs; docker/server.properties`,
      configuration: '/mnt/shared/config',
      configuredBy: /kafka-server-start\.sh +\/(?!opt\/kafka\/config\/)/,
      entryPointDecides: true,
      user: 1000,
      wantsEmpty: NOT_A_TOPIC,
      folders: [
        {
          path: '/tmp/kafka-logs',
          movedBy: ['KAFKA_LOG_DIRS', 'KAFKA_LOG_DIR', ...IN_FILES],
          toMove: 'env: [{name: KAFKA_LOG_DIRS, value: {path}/log}]',
          otherwise: {
            when: 'if no variable sets a property',
            unless: /^KAFKA_(?!\w*OPTS=|(?:TOOLS_)?LOG4J_|VERSION=|JMX_HOSTNAME=)|^process\.roles=/m,
            path: '/tmp/kraft-combined-logs',
          },
        },
      ],
      writes: [{ path: '/opt/kafka/config', what: 'its configuration', hasFiles: true, source: WRAPPER }],
    },
  ],
};
