import { testLastRelease, testOlderReleases } from './update';
import { MARIADB } from '../engines/mariadb/target';

testLastRelease(MARIADB);
testOlderReleases(MARIADB);
