import { testLastRelease, testOlderReleases } from './update';
import { CASSANDRA } from '../engines/cassandra/target';

testLastRelease(CASSANDRA);
testOlderReleases(CASSANDRA);
