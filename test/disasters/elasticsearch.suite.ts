import { ELASTICSEARCH } from './engines/elasticsearch';
import { testDisasters } from './suite';

testDisasters(ELASTICSEARCH);
