import { typeWithGuards } from './servers';
import { MONGODB } from '../engines/mongodb/target';

typeWithGuards(MONGODB);
