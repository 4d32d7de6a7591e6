import { Size } from 'cdk8s';
import { elasticsearchImage } from './images';
import { Target } from '../../disasters/target';

export const ELASTICSEARCH: Target = {
  name: 'elasticsearch',
  server: 'Elasticsearch 9.1.0',
  versions: ['8.19.0', '9.1.0'],
  engine: ({ Engine, ...options }) => Engine.elasticsearch(options),
  props: { resources: { memory: { limit: Size.mebibytes(1024) } } },
  imageOf: elasticsearchImage,
  service: 'client',
  port: 9200,
  user: 'elastic',
  secretKeys: ['password'],
  needsTls: true,
  linearizable: 'swaps',
};
