import { Size } from 'cdk8s';
import { rabbitmqImage } from './images';
import { PODS } from '../../disasters/database';
import { Target } from '../../disasters/target';
import { snippet } from '../../docs/manual';

export const RABBITMQ: Target = {
  name: 'rabbitmq',
  server: 'RabbitMQ 4.3.6',
  versions: ['4.0', '4.2', '4.3'],
  engine: ({ Engine, version }) => Engine.rabbitmq({ version }),
  props: { resources: { memory: { limit: Size.mebibytes(1024) } } },
  imageOf: rabbitmqImage,
  revertsToRelease1: true,
  service: 'client',
  port: 5672,
  tlsPort: 5671,
  user: 'admin',
  secretKeys: ['password', 'erlang-cookie'],
  isQueue: true,
  guardsWithoutTls: true,
  afterUpgrade: (database) => database.ask(PODS[0], snippet('reference/engines/rabbitmq', 'rabbitmqctl enable')),
};
