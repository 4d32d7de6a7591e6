import { Credentials } from '../../../src';
import { Descriptor } from '../shared/descriptor';

const FAILOVER = { image: 'example.com/patroni:17' };

export const postgresql: Descriptor = {
  name: 'postgresql',
  title: 'PostgreSQL',
  version: '17',
  since: '0.0.0',
  sample: { name: 'orders', version: '15', credentials: Credentials.fromSecretName('credentials') },
  modes: {
    'failover': { options: { version: '17', failover: FAILOVER }, since: '1.1.0' },
    'upgrade': { options: { version: '18', upgradeFrom: { version: '17' } } },
    'standalone': { options: { standalone: true }, replicas: 1 },
  },
};
