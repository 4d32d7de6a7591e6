import { dump } from 'js-yaml';
import { ELASTICSEARCH } from './elasticsearch';
import { ETCD } from './etcd';
import { KAFKA } from './kafka';
import { MONGODB } from './mongodb';
import { MYSQL } from './mysql';
import { POSTGRESQL } from './postgresql';
import { RABBITMQ } from './rabbitmq';
import { REDIS } from './redis';
import { ZOOKEEPER } from './zookeeper';

export const RELEASES: { readonly [name: string]: readonly object[] } = {
  ...ELASTICSEARCH,
  ...ETCD,
  ...KAFKA,
  ...MONGODB,
  ...MYSQL,
  ...POSTGRESQL,
  ...RABBITMQ,
  ...REDIS,
  ...ZOOKEEPER,
};

/** A new copy of the objects of a release. Tests change them as other values would. */
export const rendering = (name: string): any[] => JSON.parse(JSON.stringify(RELEASES[name]));

/** A release as `helm get manifest` prints it. */
export const renderedText = (name: string): string =>
  rendering(name)
    .map((each) => `---\n${dump(each, { lineWidth: -1 })}`)
    .join('');
