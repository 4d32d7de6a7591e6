import { opensearchImage } from './images';
import { Engine } from '../../../src';
import { testSearchEngine } from '../search/trial';

const answerTo = testSearchEngine({
  name: 'OpenSearch',
  engine: Engine.opensearch,
  version: '3.4.0',
  imageOf: opensearchImage,
  user: 'admin',
  variable: 'OPENSEARCH_INITIAL_ADMIN_PASSWORD',
  open: { 'plugins.security.disabled': 'true' },
  leader: '_cat/cluster_manager',
  changePassword: (from, to) => ['PUT', '_plugins/_security/api/account', { current_password: from, password: to }],
  // A server may keep trying to copy data to servers that are gone:
  // https://github.com/opensearch-project/OpenSearch/issues/20177
  givesCopiesBack: false,
  restored: '*,-.opendistro_security',
});

test('the default passwords of the image do not work', async () => {
  expect([await answerTo('admin:admin'), await answerTo('kibanaserver:kibanaserver')]).toEqual(['401', '401']);
});
