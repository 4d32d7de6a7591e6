import { etcdImage } from './images';
import { Target } from '../../disasters/target';

export const ETCD: Target = {
  name: 'etcd',
  server: 'etcd 3.7.1',
  versions: ['3.6.0', '3.7.1'],
  engine: ({ Engine, ...options }) => Engine.etcd(options),
  imageOf: etcdImage,
  service: 'client',
  port: 2379,
  secretKeys: [],
  linearizable: 'all',
};
