import { NATS } from './engines/nats';
import { testDisasters } from './suite';

testDisasters(NATS);
