import { Size } from 'cdk8s';
import { Descriptor } from '../shared/descriptor';

export const rabbitmq: Descriptor = {
  name: 'rabbitmq',
  title: 'RabbitMQ',
  version: '4.3',
  since: '1.0.0',
  sample: { name: 'work', resources: { memory: { limit: Size.mebibytes(1024) } } },
  voting: true,
  replicated: {
    accepted: ['4.0', '4.1.4-management'],
    refused: ['3.13', 'management'],
    setting: ['default_queue_type', 'classic', '\ndefault_queue_type = classic\n'],
    keys: "keys 'password' and 'erlang-cookie'",
    metrics: 15692,
  },
  applications: {
    environment: { RABBITMQ_HOST: 'db-client', RABBITMQ_PORT: '5672', RABBITMQ_VHOST: 'stock', RABBITMQ_USER: 'clerk' },
    password: 'RABBITMQ_PASSWORD',
    reserved: [{ name: '/' }, { user: 'admin' }, { user: 'guest' }],
    longest: 255,
  },
};
