import { typeCounterexamples } from './counterexamples';
import { MARIADB } from '../engines/mariadb/target';

typeCounterexamples(MARIADB);
