import { OPENSEARCH } from './target';
import { NAMESAKE } from '../../disasters/intruders';
import { testDisasters } from '../../disasters/suite';

// The known issue "OpenSearch tries to join another cluster".
testDisasters(OPENSEARCH, new Map([[NAMESAKE, /^Error: not within \d+ seconds: shop is rolled out/]]));
