import { rabbitmq } from './descriptor';
import { rabbitmqImage } from './images';
import { Target } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { snippet } from '../../docs/manual';

export const RABBITMQ: Target = {
  descriptor: rabbitmq,
  server: 'RabbitMQ 4.3.6',
  earlierVersions: ['4.0', '4.2'],
  imageOf: rabbitmqImage,
  memory: 1024,
  administrator: 'admin',
  secretKeys: ['password', 'erlang-cookie'],
  mayHangAfterFullVolumes: true,
  isQueue: true,
  setProbeFailing: (database, pod, isFailing) => database.run(pod, `${isFailing ? 'rm' : 'touch'} /tmp/prepared`),
  afterUpgrade: (database) => database.ask(PODS[0], snippet('reference/engines/rabbitmq', 'rabbitmqctl enable')),
};
