import { nats } from './descriptor';
import { natsImage } from './images';
import { Target } from '../../fixture/fixture';

export const NATS: Target = {
  descriptor: nats,
  server: 'NATS 2.14.7',
  earlierVersions: ['2.11.0'],
  imageOf: natsImage,
  memory: 512,
  secretKeys: ['password', 'system-password'],
  mayHangAfterFullVolumes: true,
  linearizable: 'swaps',
  isQueue: true,
};
