import { Size } from 'cdk8s';
import { mysqlImage } from './images';
import { Target } from '../../disasters/target';

export const MYSQL: Target = {
  name: 'mysql',
  server: 'MySQL 9.7.4',
  versions: ['8.4', '9.7'],
  engine: ({ Engine, version }) =>
    Engine.mysql({ version, databases: [{ name: 'orders', credentialsSecretName: 'application' }] }),
  props: { resources: { memory: { limit: Size.mebibytes(1024) } } },
  imageOf: mysqlImage,
  revertsToRelease1: true,
  service: 'read-write',
  port: 3306,
  user: 'root',
  secretKeys: ['password', 'replication-password'],
  linearizable: 'swaps',
  guardsWithoutTls: true,
};
