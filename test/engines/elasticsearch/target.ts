import { elasticsearch } from './descriptor';
import { elasticsearchImage } from './images';
import { Target } from '../../fixture/fixture';

export const ELASTICSEARCH: Target = {
  descriptor: elasticsearch,
  server: 'Elasticsearch 9.5.2',
  earlierVersions: ['8.19.0'],
  imageOf: elasticsearchImage,
  memory: 1024,
  needsIsFormed: true,
  administrator: 'elastic',
  secretKeys: ['password'],
  mayHangAfterFullVolumes: true,
  linearizable: 'swaps',
};
