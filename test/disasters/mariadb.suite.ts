import { MARIADB } from './engines/mariadb';
import { testDisasters } from './suite';

testDisasters(MARIADB);
