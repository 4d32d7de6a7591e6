import { testLastRelease, testOlderReleases } from './update';
import { KAFKA } from '../engines/kafka/target';

testLastRelease(KAFKA);
testOlderReleases(KAFKA);
