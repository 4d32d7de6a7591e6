import { testDrill } from './drill';
import { VALKEY_DRILL } from './valkey';

testDrill(VALKEY_DRILL);
