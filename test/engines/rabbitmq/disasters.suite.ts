import { RABBITMQ } from './target';
import { NAMESAKE } from '../../disasters/intruders';
import { testDisasters } from '../../disasters/suite';

// The known issue "RabbitMQ stops acknowledging writes".
testDisasters(RABBITMQ, new Map([[NAMESAKE, /^Error: not within \d+ seconds: \d+ more writes are answered/]]));
