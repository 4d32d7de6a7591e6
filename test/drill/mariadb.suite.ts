import { testDrill } from './drill';
import { mysqlCommands } from './mysql';
import { MARIADB } from '../engines/mariadb/target';
import { hostOf, PODS } from '../fixture/target';

// Clients reach any server, so each has to have the same data.
testDrill({ target: MARIADB, ...mysqlCommands('mariadb', 'shop-client', PODS.map(hostOf)) });
