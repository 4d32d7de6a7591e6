import { testLastRelease, testOlderReleases } from './update';
import { ZOOKEEPER } from '../engines/zookeeper/target';

testLastRelease(ZOOKEEPER);
testOlderReleases(ZOOKEEPER);
