import { testLastRelease } from './update';
import { VALKEY } from '../engines/valkey/target';

testLastRelease(VALKEY);
