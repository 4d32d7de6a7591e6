import { mariadb } from './descriptor';
import { mariadbImage } from './images';
import { mysqlAccounts } from '../mysql/accounts';
import { testAccounts, testUnderArgoCd } from '../shared/accounts';

const SUBJECT = { descriptor: mariadb, imageOf: mariadbImage, ...mysqlAccounts('mariadb') };

describe('Galera', () => testAccounts(SUBJECT));
describe('asynchronous', () => testAccounts({ ...SUBJECT, options: { asynchronous: true }, props: { replicas: 2 } }));

testUnderArgoCd(SUBJECT);
