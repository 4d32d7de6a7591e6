import { testLastRelease, testNewestDefaults } from './update';
import { POSTGRESQL } from '../engines/postgresql/target';

testLastRelease(POSTGRESQL);
testNewestDefaults(POSTGRESQL);
