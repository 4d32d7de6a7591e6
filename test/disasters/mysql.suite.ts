import { MYSQL } from './engines/mysql';
import { testDisasters } from './suite';

testDisasters(MYSQL);
