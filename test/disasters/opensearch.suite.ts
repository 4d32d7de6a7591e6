import { OPENSEARCH } from './engines/opensearch';
import { testDisasters } from './suite';

testDisasters(OPENSEARCH);
