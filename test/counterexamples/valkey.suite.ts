import { typeCounterexamples } from './counterexamples';
import { VALKEY } from '../engines/valkey/target';

typeCounterexamples(VALKEY);
