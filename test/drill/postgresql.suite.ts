import { testDrill } from './drill';
import { POSTGRESQL_DRILL } from './postgresql';

testDrill(POSTGRESQL_DRILL);
