import { Descriptor } from '../shared/descriptor';

export const opensearch: Descriptor = {
  name: 'opensearch',
  title: 'OpenSearch',
  version: '3.4.0',
  since: '1.0.0',
  sample: { name: 'search' },
  needsTls: true,
  modes: { open: { options: { configuration: { 'plugins.security.disabled': 'true' } }, isOpen: true } },
  voting: true,
  replicated: {
    accepted: ['2.12.0', '2.19.4', '3.4.0'],
    refused: ['2.11.1', '3', '3.4', 'latest'],
    setting: ['node.store.allow_mmap', 'true', 'node.store.allow_mmap=true'],
    keys: "key 'password'",
    metrics: 9114,
  },
  applications: {
    environment: { OPENSEARCH_URL: 'https://db-client:9200', OPENSEARCH_INDEX: 'stock', OPENSEARCH_USERNAME: 'clerk' },
    password: 'OPENSEARCH_PASSWORD',
    reserved: [{ user: 'admin' }],
    invalid: [{ name: 'my stock' }, { name: '-stock' }, { user: '*' }],
    longest: 200,
  },
};
