import { elasticsearchImage } from './images';
import { Engine } from '../../../src';
import { testSearchEngine } from '../search/trial';

testSearchEngine({
  name: 'Elasticsearch',
  engine: Engine.elasticsearch,
  version: '9.1.0',
  imageOf: elasticsearchImage,
  user: 'elastic',
  variable: 'ELASTIC_PASSWORD',
  open: { 'xpack.security.enabled': 'false' },
  leader: '_cat/master',
  changePassword: (_, password) => ['POST', '_security/user/elastic/_password', { password }],
  givesCopiesBack: true,
  restored: '*',
});
