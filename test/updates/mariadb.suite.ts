import { testLastRelease } from './update';
import { MARIADB } from '../engines/mariadb/target';

testLastRelease(MARIADB);
