import { opensearchImage } from './images';
import { Engine } from '../../../src';
import { testSearchOperation } from '../search/operation';

testSearchOperation({
  engine: Engine.opensearch({ version: '3.4.0' }),
  imageOf: opensearchImage,
  login: 'admin:$OPENSEARCH_INITIAL_ADMIN_PASSWORD',
  hasDataStreams: true,
});
