import { Size } from 'cdk8s';
import { opensearchImage } from './images';
import { replaceStuckPrimary } from './stuck-primary';
import { Target } from '../../disasters/target';

export const OPENSEARCH: Target = {
  name: 'opensearch',
  server: 'OpenSearch 3.4.0',
  versions: ['2.19.1', '3.4.0'],
  engine: ({ Engine, ...options }) => Engine.opensearch(options),
  props: { resources: { memory: { limit: Size.mebibytes(1024) } } },
  imageOf: opensearchImage,
  service: 'client',
  port: 9200,
  user: 'admin',
  secretKeys: ['password'],
  needsTls: true,
  linearizable: 'swaps',
  // https://github.com/opensearch-project/OpenSearch/issues/19150
  afterLostMajority: replaceStuckPrimary,
};
