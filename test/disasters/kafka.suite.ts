import { KAFKA } from './engines/kafka';
import { testDisasters } from './suite';

testDisasters(KAFKA);
