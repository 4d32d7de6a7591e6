import { Engine } from '../../../src';
import { etcdImage } from '../../constructs/engines/etcd-images';
import { Target } from '../target';

export const ETCD: Target = {
  name: 'etcd',
  server: 'etcd 3.7.1',
  versions: ['3.6.0', '3.7.1'],
  engine: Engine.etcd,
  imageOf: etcdImage,
  service: 'client',
  port: 2379,
  secretKeys: [],
  linearizable: 'all',
};
