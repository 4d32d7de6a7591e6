import { typeWithGuards } from './servers';
import { ETCD } from '../engines/etcd/target';

typeWithGuards(ETCD);
