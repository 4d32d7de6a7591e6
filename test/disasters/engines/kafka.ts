import { Size } from 'cdk8s';
import { Engine } from '../../../src';
import { kafkaImage } from '../../constructs/engines/kafka-images';
import { Target } from '../target';

export const KAFKA: Target = {
  name: 'kafka',
  server: 'Kafka 4.3.1',
  versions: ['4.0.0', '4.3.1'],
  engine: ({ version }) => Engine.kafka({ version }),
  props: { resources: { memory: { limit: Size.mebibytes(512) } } },
  imageOf: kafkaImage,
  service: 'client',
  port: 9092,
  user: 'admin',
  secretKeys: ['password'],
  isQueue: true,
};
