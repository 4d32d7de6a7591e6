import { valkey } from './descriptor';
import { valkeyImage } from './images';
import { Target } from '../../fixture/fixture';

export const VALKEY: Target = {
  descriptor: valkey,
  server: 'Valkey 9.1.2',
  earlierVersions: ['8.1'],
  imageOf: valkeyImage,
  memory: 256,
  secretKeys: ['password'],
};
