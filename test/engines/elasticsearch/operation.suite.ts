import { elasticsearchImage } from './images';
import { Engine } from '../../../src';
import { testSearchOperation } from '../search/operation';

testSearchOperation({
  engine: Engine.elasticsearch({ version: '9.5.2' }),
  imageOf: elasticsearchImage,
  login: 'elastic:$ELASTIC_PASSWORD',
  hasDataStreams: false,
});
