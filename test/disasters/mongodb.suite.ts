import { MONGODB } from './engines/mongodb';
import { testDisasters } from './suite';

testDisasters(MONGODB);
