import { testLastRelease } from './update';
import { MYSQL } from '../engines/mysql/target';

testLastRelease(MYSQL);
