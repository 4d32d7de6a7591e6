import { Size } from 'cdk8s';
import { kafkaImage } from './images';
import { reconnect } from './reconnect';
import { PODS } from '../../disasters/database';
import { SET, Target } from '../../disasters/target';
import { snippet } from '../../docs/manual';

export const KAFKA: Target = {
  name: 'kafka',
  server: 'Kafka 4.3.1',
  versions: ['4.0.0', '4.3.1'],
  // With its default, it loses what the kernel has not written when all servers lose power: see known-anomalies.suite.ts.
  engine: ({ Engine, version }) => Engine.kafka({ version, configuration: { 'log.flush.interval.messages': '1' } }),
  props: { resources: { memory: { limit: Size.mebibytes(512) } } },
  imageOf: kafkaImage,
  revertsToRelease1: true,
  service: 'client',
  port: 9092,
  user: 'admin',
  secretKeys: ['password'],
  logsInOnlyWithTls: true,
  isQueue: true,
  afterLostMajority: reconnect,
  afterUpgrade: async (database) => {
    const SERVER = `${SET}-client:9092${database.props.isEncrypted ? ' --command-config /tmp/admin.properties' : ''}`;
    const ask = (command: string) => database.ask(PODS[0], `/opt/kafka/bin/${command}`);
    const release = async () =>
      /metadata\.version.*FinalizedVersionLevel: (\d\.\d)/.exec(
        await ask(`kafka-features.sh --bootstrap-server ${SERVER} describe`),
      )![1];
    expect(await release()).toBe('4.0');
    await ask(snippet('reference/engines/kafka', 'kafka-features.sh', { SERVER }));
    expect(await release()).toBe('4.3');
  },
};
