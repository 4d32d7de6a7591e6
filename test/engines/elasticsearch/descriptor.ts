import { Descriptor } from '../shared/descriptor';

export const elasticsearch: Descriptor = {
  name: 'elasticsearch',
  title: 'Elasticsearch',
  version: '9.2.3',
  since: '1.0.0',
  sample: { name: 'search' },
  needsTls: true,
  modes: { open: { options: { configuration: { 'xpack.security.enabled': 'false' } }, isOpen: true } },
  voting: true,
  replicated: {
    accepted: ['8.0.0', '9.2.3'],
    refused: ['7.17.29', '9', '9.2', 'latest'],
    setting: ['node.store.allow_mmap', 'true', 'node.store.allow_mmap=true'],
    keys: "key 'password'",
    metrics: 9114,
  },
  applications: {
    environment: {
      ELASTICSEARCH_URL: 'https://db-client:9200',
      ELASTICSEARCH_INDEX: 'stock',
      ELASTICSEARCH_USERNAME: 'clerk',
    },
    password: 'ELASTICSEARCH_PASSWORD',
    reserved: [{ user: 'elastic' }, { user: 'kibana_system' }],
    invalid: [{ name: 'Stock' }, { name: '*' }, { name: '_all' }, { user: 'a/b' }],
    longest: 200,
  },
};
