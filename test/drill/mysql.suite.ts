import { testDrill } from './drill';
import { mysqlCommands } from './mysql';
import { MYSQL } from '../engines/mysql/target';

testDrill({ target: MYSQL, ...mysqlCommands('mysql', 'shop-read-write') });
