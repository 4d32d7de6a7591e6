import { mysql } from './descriptor';
import { mysqlImage } from './images';
import { Target } from '../../fixture/fixture';

export const MYSQL: Target = {
  descriptor: mysql,
  server: 'MySQL 9.7.4',
  earlierVersions: ['8.4'],
  imageOf: mysqlImage,
  memory: 1024,
  serverPort: 3307,
  secretKeys: ['password', 'replication-password'],
  linearizable: 'swaps',
};
