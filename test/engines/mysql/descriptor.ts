import { Size } from 'cdk8s';
import { Descriptor } from '../shared/descriptor';

export const mysql: Descriptor = {
  name: 'mysql',
  title: 'MySQL',
  version: '9.7',
  since: '1.0.0',
  sample: { name: 'shop', resources: { memory: { limit: Size.mebibytes(1024) } } },
  modes: {
    'asynchronous': { options: { asynchronous: true }, since: '1.1.0' },
    'asynchronous-alone': { options: { asynchronous: true }, replicas: 1 },
    'asynchronous-5.7': { options: { asynchronous: true, version: '5.7' } },
  },
  voting: true,
  replicated: {
    accepted: ['8.4', '9.7.1', '9.7-oraclelinux9'],
    refused: ['8.0.36', '9', 'latest', 'lts'],
    setting: ['max_connections', '500', '--max_connections=500'],
    keys: "keys 'password' and 'replication-password'",
    metrics: 9104,
  },
  applications: {
    environment: { MYSQL_HOST: 'db-read-write', MYSQL_PORT: '3306', MYSQL_DATABASE: 'stock', MYSQL_USER: 'clerk' },
    password: 'MYSQL_PASSWORD',
    reserved: [{ name: 'performance_schema' }, { user: 'root' }, { user: 'replication' }, { user: 'mysql.session' }],
    longest: 64,
  },
};
