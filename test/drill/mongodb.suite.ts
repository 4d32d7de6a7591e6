import { testDrill } from './drill';
import { MONGODB_DRILL } from './mongodb';

testDrill(MONGODB_DRILL);
