import { Descriptor } from '../shared/descriptor';

export const valkey: Descriptor = {
  name: 'valkey',
  title: 'Valkey',
  version: '9.1',
  since: '1.0.0',
  sample: { name: 'cache' },
  modes: {
    'without-sentinel': { options: { sentinel: false }, since: '1.1.0' },
    'standalone': { options: { standalone: true }, replicas: 1 },
    'named-primary': { options: { primaryName: 'mymaster' } },
  },
  applications: {
    environment: {
      REDIS_HOST: 'db-read-write',
      REDIS_PORT: '6379',
      REDIS_SENTINEL_HOST: 'db-sentinel',
      REDIS_SENTINEL_PORT: '26379',
      REDIS_MASTER_NAME: 'db',
      REDIS_PREFIX: 'stock:',
      REDIS_USERNAME: 'clerk',
    },
    password: 'REDIS_PASSWORD',
    reserved: [{ user: 'default' }],
    invalid: [{ name: 'stock:old' }, { name: 'st?ck' }, { name: 'my stock' }, { user: 'my clerk' }],
  },
};
