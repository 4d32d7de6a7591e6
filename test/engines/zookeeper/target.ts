import { zookeeper } from './descriptor';
import { zookeeperImage } from './images';
import { Target } from '../../fixture/fixture';

export const ZOOKEEPER: Target = {
  descriptor: zookeeper,
  server: 'ZooKeeper 3.9.3',
  earlierVersions: ['3.8.4'],
  imageOf: zookeeperImage,
  memory: 512,
  port: 2181,
  tlsPort: 2281,
  secretKeys: [],
  asksNoClient: true,
  linearizable: 'swaps',
};
