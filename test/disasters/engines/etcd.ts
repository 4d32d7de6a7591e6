import { Engine } from '../../../src';
import { EARLIER_ETCD_IMAGE, ETCD_IMAGE } from '../../constructs/engines/etcd-images';
import { hostOf, PODS } from '../database';
import { Target } from '../target';

export const ETCD: Target = {
  name: 'etcd',
  server: 'etcd 3.7.1',
  versions: ['3.6.0', '3.7.1'],
  engine: Engine.etcd,
  imageOf: name => name.includes(':v3.6') ? EARLIER_ETCD_IMAGE : ETCD_IMAGE,
  service: 'client',
  port: 2379,
  secretKeys: [],
  linearizable: 'all',
  afterLostVolume: async (database, pod) => {
    const { cluster, props: { isEncrypted } } = database;
    const files = '--endpoints=https://localhost:2379 --cacert=/certificates/ca.crt --cert=/certificates/tls.crt --key=/certificates/tls.key';
    const etcdctl = `etcdctl ${isEncrypted ? files : ''}`;
    const url = `${isEncrypted ? 'https' : 'http'}://${hostOf(pod)}:2380`;
    const other = PODS.find(each => each !== pod)!;
    const id = await database.ask(other, `${etcdctl} member list | sed -n 's|, .*, ${url}, .*||p' | grep .`);
    await database.ask(other, `${etcdctl} member remove ${id}`);
    await database.ask(other, `${etcdctl} member add ${pod} --peer-urls=${url}`);
    const claims = database.claimsOf(pod);
    await cluster.powerOff(pod);
    for (const claim of claims) cluster.loseClaim(claim);
    cluster.bringBack(pod);
  },
};
