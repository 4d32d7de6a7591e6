import { Image } from '../../nodes/image';
import { javaAgent } from '../shared/exporter';
import { installed } from '../shared/servers';
import { toolImage, withJava } from '../shared/tool-images';

/**
 * Replacements for the scripts of the distribution, for its files from Maven:
 * https://github.com/apache/kafka/tree/trunk/bin
 */
const PROGRAMS = {
  'kafka-storage': 'kafka.tools.StorageTool',
  'kafka-server-start': 'kafka.Kafka',
  'kafka-get-offsets': 'org.apache.kafka.tools.GetOffsetShell',
  'kafka-topics': 'org.apache.kafka.tools.TopicCommand',
  'kafka-console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'kafka-console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'kafka-reassign-partitions': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  'kafka-configs': 'kafka.admin.ConfigCommand',
  'kafka-acls': 'org.apache.kafka.tools.AclCommand',
  'kafka-leader-election': 'org.apache.kafka.tools.LeaderElectionCommand',
  'kafka-features': 'org.apache.kafka.tools.FeatureCommand',
  'kafka-cluster': 'org.apache.kafka.tools.ClusterTool',
  'kafka-metadata-quorum': 'org.apache.kafka.tools.MetadataQuorumCommand',
  'kafka-verifiable-producer': 'org.apache.kafka.tools.VerifiableProducer',
};

const LOGGING = `<Configuration><Appenders><Console name="out" target="SYSTEM_ERR"><PatternLayout pattern="%d %p %m%n"/></Console></Appenders>
  <Loggers><Root level="warn"><AppenderRef ref="out"/></Root></Loggers></Configuration>`;

/** https://github.com/apache/kafka/tree/trunk/docker/jvm */
const image = (servers: 'kafka' | 'kafka-4.0'): Image => ({
  ...withJava(),
  folders: { '/opt/kafka/libs': installed(servers) },
  users: { appuser: 1000 },
  user: 1000,
  without: ['python3', 'perl'],
  build: [
    // The image is based on Alpine.
    'for each in sh nc awk find sed timeout head grep sort mkfifo; do ln -s /usr/bin/busybox /usr/local/bin/$each; done',
    'mkdir /opt/kafka/bin /opt/kafka/config',
    `cat > /opt/kafka/config/log4j2.xml <<'END'\n${LOGGING}\nEND`,
    ...Object.entries(PROGRAMS).map(
      ([name, main]) => `cat > /opt/kafka/bin/${name}.sh <<'END'
#!/bin/sh
exec java \${KAFKA_HEAP_OPTS:--Xmx256m} $KAFKA_OPTS -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=/opt/kafka/config/log4j2.xml} -cp '/opt/kafka/libs/*' ${main} "$@"
END`,
    ),
    'chmod 755 /opt/kafka/bin/*',
  ].join('\n'),
});

/** The stand-in for an image that the manifests name. */
export const kafkaImage = (name: string): Image =>
  toolImage(name) ??
  (name.startsWith('ghcr.io/') ? javaAgent() : image(name.endsWith(':4.0.0') ? 'kafka-4.0' : 'kafka'));
