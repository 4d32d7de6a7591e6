import { ETCD } from './engines/etcd';
import { testDisasters } from './suite';

testDisasters(ETCD);
