import { Size } from 'cdk8s';
import { Descriptor } from '../shared/descriptor';

export const mariadb: Descriptor = {
  name: 'mariadb',
  title: 'MariaDB',
  version: '11.8',
  since: '1.0.0',
  sample: { name: 'shop', resources: { memory: { limit: Size.mebibytes(512) } } },
  modes: { asynchronous: { options: { asynchronous: true }, since: '1.1.0' } },
  voting: true,
  replicated: {
    accepted: ['10.11', '11.8', '12.3.1'],
    refused: ['10.6', '10', 'lts'],
    setting: ['skip_name_resolve', 'OFF', 'skip_name_resolve=OFF'],
    keys: "key 'password'",
    metrics: 9104,
  },
  applications: {
    environment: { MYSQL_HOST: 'db-client', MYSQL_PORT: '3306', MYSQL_DATABASE: 'stock', MYSQL_USER: 'clerk' },
    password: 'MYSQL_PASSWORD',
    reserved: [{ name: 'mysql' }, { name: 'SYS' }, { user: 'root' }, { user: 'mariadb.sys' }],
    longest: 64,
  },
};
