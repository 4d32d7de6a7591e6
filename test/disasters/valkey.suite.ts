import { VALKEY } from './engines/valkey';
import { testDisasters } from './suite';

testDisasters(VALKEY);
