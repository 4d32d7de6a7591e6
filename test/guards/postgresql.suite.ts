import { typeWithGuards } from './servers';
import { POSTGRESQL } from '../engines/postgresql/target';

typeWithGuards(POSTGRESQL);
