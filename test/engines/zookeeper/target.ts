import { zookeeperImage } from './images';
import { Target } from '../../disasters/target';

export const ZOOKEEPER: Target = {
  name: 'zookeeper',
  server: 'ZooKeeper 3.9.3',
  versions: ['3.8.4', '3.9.3'],
  engine: ({ Engine, version }) => Engine.zookeeper({ version }),
  imageOf: zookeeperImage,
  revertsToRelease1: true,
  service: 'client',
  port: 2181,
  tlsPort: 2281,
  secretKeys: [],
  asksNoClient: true,
  linearizable: 'swaps',
};
