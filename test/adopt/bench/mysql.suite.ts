import { mysqlClient } from './mysql-client';
import { imageOf } from './mysql-images';
import { withMetric } from './release';
import { testTakeOvers } from './take-over';
import { authority } from '../../engines/shared/authority';

const program = 'mysql';

testTakeOvers(
  { name: 'mysql-default', imageOf, client: mysqlClient({ program, hosts: ['shop-mysql'] }) },
  {
    name: 'mysql-replicated',
    imageOf,
    client: mysqlClient({ program, hosts: ['shop-mysql-primary', 'shop-mysql-secondary'] }),
  },
  {
    name: 'mysql-8.0',
    imageOf,
    client: mysqlClient({ program, hosts: ['shop-mysql-primary', 'shop-mysql-secondary'] }),
  },
  {
    name: 'mysql-tls-metrics',
    imageOf,
    secrets: () => ({ 'shop-certificate': authority('DNS:shop-mysql') }),
    client: withMetric(
      mysqlClient({ program, hosts: ['shop-mysql'], certificates: 'shop-certificate' }),
      'shop-mysql-metrics',
      9104,
      'mysql_up 1',
    ),
  },
);
