import { Descriptor } from '../shared/descriptor';
import { backupClaim } from '../shared/synthesized';

const FAILOVER = { image: 'example.com/patroni:17' };

export const postgresql: Descriptor = {
  name: 'postgresql',
  title: 'PostgreSQL',
  version: '17',
  since: '0.0.0',
  sample: { name: 'orders', version: '15', credentialsSecretName: 'credentials' },
  modes: {
    'failover': { options: { version: '17', failover: FAILOVER }, since: '1.1.0' },
    'failover-with-upgrade': { options: { version: '18', failover: {}, upgradeFrom: { version: '17' } } },
    'archive': { options: { archive: backupClaim() } },
    'upgrade': { options: { version: '18', upgradeFrom: { version: '17' } } },
    'standalone': { options: { standalone: true }, replicas: 1 },
    'failover-with-archive': { options: { failover: {}, archive: backupClaim() } },
  },
};
