import { RABBITMQ } from './engines/rabbitmq';
import { testDisasters } from './suite';

testDisasters(RABBITMQ);
