import { testLastRelease, testOlderReleases } from './update';
import { MONGODB } from '../engines/mongodb/target';

testLastRelease(MONGODB);
testOlderReleases(MONGODB);
