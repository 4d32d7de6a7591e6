import { OPENSEARCH } from './target';
import { NAMESAKE } from '../../disasters/intruders';
import { testDisasters } from '../../disasters/suite';
import { KNOWN_ISSUES } from '../../known-fault';

testDisasters(OPENSEARCH, new Map([[NAMESAKE, KNOWN_ISSUES.opensearchJoinsNamesake]]));
