import { mysqlAccounts } from './accounts';
import { mysql } from './descriptor';
import { mysqlImage } from './images';
import { testAccounts, testUnderArgoCd } from '../shared/accounts';

const SUBJECT = { descriptor: mysql, imageOf: mysqlImage, ...mysqlAccounts('mysql') };

describe('a group', () => testAccounts(SUBJECT));
describe('asynchronous', () => testAccounts({ ...SUBJECT, options: { asynchronous: true }, props: { replicas: 2 } }));

testUnderArgoCd(SUBJECT);
