import { testLastRelease, testOlderReleases } from './update';
import { OPENSEARCH } from '../engines/opensearch/target';

testLastRelease(OPENSEARCH);
testOlderReleases(OPENSEARCH);
