import { typeCounterexamples } from './counterexamples';
import { ETCD } from '../engines/etcd/target';

typeCounterexamples(ETCD);
