import { RABBITMQ } from './target';
import { NAMESAKE } from '../../disasters/intruders';
import { testDisasters } from '../../disasters/suite';
import { KNOWN_ISSUES } from '../../known-fault';

testDisasters(RABBITMQ, new Map([[NAMESAKE, KNOWN_ISSUES.rabbitmqStopsAcknowledging]]));
