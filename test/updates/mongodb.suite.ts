import { testLastRelease } from './update';
import { MONGODB } from '../engines/mongodb/target';

testLastRelease(MONGODB);
