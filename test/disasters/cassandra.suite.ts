import { CASSANDRA } from './engines/cassandra';
import { testDisasters } from './suite';

testDisasters(CASSANDRA);
