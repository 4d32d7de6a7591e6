import { testLastRelease, testOlderReleases } from './update';
import { MYSQL } from '../engines/mysql/target';

testLastRelease(MYSQL);
testOlderReleases(MYSQL);
