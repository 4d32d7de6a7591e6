import { ZOOKEEPER } from './engines/zookeeper';
import { testDisasters } from './suite';

testDisasters(ZOOKEEPER);
