import { testLastRelease, testOlderReleases } from './update';
import { VALKEY } from '../engines/valkey/target';

testLastRelease(VALKEY);
testOlderReleases(VALKEY);
