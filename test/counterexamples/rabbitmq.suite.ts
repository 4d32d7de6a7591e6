import { typeCounterexamples } from './counterexamples';
import { RABBITMQ } from '../engines/rabbitmq/target';

typeCounterexamples(RABBITMQ);
