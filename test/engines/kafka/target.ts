import { Size } from 'cdk8s';
import { kafkaImage } from './images';
import { Target } from '../../disasters/target';

export const KAFKA: Target = {
  name: 'kafka',
  server: 'Kafka 4.3.1',
  versions: ['4.0.0', '4.3.1'],
  // With its default, it loses what the kernel has not written when all servers lose power: see known-anomalies.suite.ts.
  engine: ({ Engine, version }) => Engine.kafka({ version, configuration: { 'log.flush.interval.messages': '1' } }),
  props: { resources: { memory: { limit: Size.mebibytes(512) } } },
  imageOf: kafkaImage,
  service: 'client',
  port: 9092,
  user: 'admin',
  secretKeys: ['password'],
  isQueue: true,
};
