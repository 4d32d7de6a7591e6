import { mysqlClient } from './mysql-client';
import { imageOf } from './mysql-images';
import { withMetric } from './release';
import { testTakeOvers } from './take-over';
import { authority } from '../../engines/shared/authority';

const program = 'mariadb';

testTakeOvers(
  { name: 'mariadb-default', imageOf, failsOnce: true, client: mysqlClient({ program, hosts: ['shop-mariadb'] }) },
  {
    name: 'mariadb-replicated',
    imageOf,
    client: mysqlClient({ program, image: 'mariadb:10.11', hosts: ['shop-mariadb-primary', 'shop-mariadb-secondary'] }),
  },
  {
    name: 'mariadb-tls-metrics',
    imageOf,
    secrets: () => ({ 'shop-certificate': authority('DNS:shop-mariadb') }),
    client: withMetric(
      mysqlClient({ program, hosts: ['shop-mariadb'], certificates: 'shop-certificate' }),
      'shop-mariadb',
      9104,
      'mysql_up 1',
    ),
  },
  {
    name: 'mariadb-galera',
    imageOf,
    failsOnce: true,
    client: mysqlClient({
      program,
      hosts: ['', '-0', '-1', '-2'].map((pod) => `shop-mariadb-galera${pod && `${pod}.shop-mariadb-galera-headless`}`),
    }),
  },
);
