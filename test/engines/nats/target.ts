import { natsImage } from './images';
import { Target } from '../../disasters/target';

export const NATS: Target = {
  name: 'nats',
  server: 'NATS 2.14.2',
  versions: ['2.11.0', '2.14.2'],
  engine: ({ Engine, version }) =>
    Engine.nats({ version, databases: [{ name: 'orders', credentialsSecretName: 'application' }] }),
  imageOf: natsImage,
  revertsToRelease1: true,
  service: 'client',
  port: 4222,
  user: 'application',
  secretKeys: ['password', 'system-password'],
  linearizable: 'swaps',
  isQueue: true,
  guardsWithoutTls: true,
};
