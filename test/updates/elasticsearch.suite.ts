import { testLastRelease, testOlderReleases } from './update';
import { ELASTICSEARCH } from '../engines/elasticsearch/target';

testLastRelease(ELASTICSEARCH);
testOlderReleases(ELASTICSEARCH);
