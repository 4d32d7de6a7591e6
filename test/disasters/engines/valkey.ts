import { Engine } from '../../../src';
import { valkeyImage } from '../../constructs/engines/valkey-images';
import { Target } from '../target';

export const VALKEY: Target = {
  name: 'valkey',
  server: 'Valkey 9.1.2',
  versions: ['8.1', '9.1'],
  engine: ({ version }) => Engine.valkey({ version, databases: [{ name: 'orders', credentialsSecretName: 'application' }] }),
  imageOf: valkeyImage,
  service: 'sentinel',
  port: 26379,
  user: 'default',
  secretKeys: ['password'],
  guardsWithoutTls: true,
};
