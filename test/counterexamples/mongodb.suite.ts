import { typeCounterexamples } from './counterexamples';
import { MONGODB } from '../engines/mongodb/target';

typeCounterexamples(MONGODB);
