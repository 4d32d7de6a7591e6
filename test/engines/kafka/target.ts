import { kafka } from './descriptor';
import { kafkaImage } from './images';
import { reconnect } from './reconnect';
import { Target } from '../../fixture/fixture';
import { PODS, SET } from '../../fixture/target';
import { snippet } from '../../docs/manual';

export const KAFKA: Target = {
  descriptor: kafka,
  server: 'Kafka 4.3.1',
  earlierVersions: ['4.0.0'],
  imageOf: kafkaImage,
  memory: 512,
  port: 9092,
  secretKeys: ['password'],
  isQueue: true,
  afterLostMajority: reconnect,
  afterUpgrade: async (database) => {
    const SERVER = `${SET}-client:9092 --command-config /tmp/admin.properties`;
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
