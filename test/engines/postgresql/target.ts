import { postgresqlImage } from './images';
import { Target } from '../../disasters/target';

export const POSTGRESQL: Target = {
  name: 'postgresql',
  server: 'PostgreSQL 17.12',
  versions: ['17'],
  engine: ({ Engine, version }) =>
    Engine.postgresql({ version, databases: [{ name: 'orders', credentialsSecretName: 'application' }] }),
  imageOf: postgresqlImage,
  service: 'read-write',
  port: 5432,
  user: 'orders',
  isApplication: true,
  secretKeys: ['password', 'replication-password'],
  linearizable: 'all',
  hasStandbys: true,
  guardsWithoutTls: true,
  without: { 'each upgrade step': 'another release needs `upgradeFrom`, which the suite `edits` runs' },
};
