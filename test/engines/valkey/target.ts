import { valkeyImage } from './images';
import { Target } from '../../disasters/target';

export const VALKEY: Target = {
  name: 'valkey',
  server: 'Valkey 9.1.2',
  versions: ['8.1', '9.1'],
  // With its default, it loses the last second in a power cut: see known-anomalies.suite.ts.
  engine: ({ Engine, version }) =>
    Engine.valkey({
      version,
      configuration: { appendfsync: 'always' },
      databases: [{ name: 'orders', credentialsSecretName: 'application' }],
    }),
  imageOf: valkeyImage,
  service: 'sentinel',
  port: 26379,
  user: 'default',
  secretKeys: ['password'],
  guardsWithoutTls: true,
};
