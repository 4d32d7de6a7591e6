import { testLastRelease, testOlderReleases } from './update';
import { NATS } from '../engines/nats/target';

testLastRelease(NATS);
testOlderReleases(NATS);
