import { testLastRelease, testOlderReleases } from './update';
import { ETCD } from '../engines/etcd/target';

testLastRelease(ETCD);
testOlderReleases(ETCD);
