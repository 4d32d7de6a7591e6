import { typeCounterexamples } from './counterexamples';
import { MYSQL } from '../engines/mysql/target';

typeCounterexamples(MYSQL);
