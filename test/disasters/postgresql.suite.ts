import { POSTGRESQL } from './engines/postgresql';
import { testDisasters } from './suite';

testDisasters(POSTGRESQL);
