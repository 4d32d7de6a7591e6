import { testOlderFailover } from './update';
import { POSTGRESQL } from '../engines/postgresql/target';

testOlderFailover(POSTGRESQL);
