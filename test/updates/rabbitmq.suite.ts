import { testLastRelease, testOlderReleases } from './update';
import { RABBITMQ } from '../engines/rabbitmq/target';

testLastRelease(RABBITMQ);
testOlderReleases(RABBITMQ);
