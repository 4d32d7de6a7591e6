import { testLastRelease } from './update';
import { POSTGRESQL } from '../engines/postgresql/target';

testLastRelease(POSTGRESQL);
