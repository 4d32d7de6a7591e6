import { Size } from 'cdk8s';
import { Descriptor } from '../shared/descriptor';

export const cassandra: Descriptor = {
  name: 'cassandra',
  title: 'Cassandra',
  version: '5.0',
  since: '1.0.0',
  sample: { name: 'orders', replicas: 1, resources: { memory: { limit: Size.mebibytes(1366) } } },
  voting: true,
  replicated: {
    accepted: ['4.1', '5.0.8'],
    refused: ['4.0.20', '3.11', '5', 'latest'],
    setting: ['commitlog_sync', 'group', 'commitlog_sync: group'],
    keys: "key 'password'",
    metrics: 9464,
  },
  applications: {
    environment: {
      CASSANDRA_CONTACT_POINTS: 'db-client',
      CASSANDRA_PORT: '9042',
      CASSANDRA_LOCAL_DATACENTER: 'dc1',
      CASSANDRA_KEYSPACE: 'stock',
      CASSANDRA_USERNAME: 'clerk',
    },
    password: 'CASSANDRA_PASSWORD',
    reserved: [{ name: 'system' }, { name: 'SYSTEM_AUTH' }, { user: 'cassandra' }],
    longest: 48,
  },
};
