import { Descriptor } from '../shared/descriptor';

export const clickhouse: Descriptor = {
  name: 'clickhouse',
  title: 'ClickHouse',
  version: '25.8',
  since: '1.0.0',
  sample: { name: 'facts' },
  hasBackups: false,
  voting: true,
  replicated: {
    accepted: ['25.3', '25.8.1-alpine'],
    refused: ['24.8', '25', 'lts'],
    setting: ['max_concurrent_queries', '50', '<max_concurrent_queries>50</max_concurrent_queries>'],
    keys: "keys 'password' and 'interserver-password'",
    metrics: 9363,
  },
  applications: {
    environment: {
      CLICKHOUSE_HOST: 'db-http',
      CLICKHOUSE_PORT: '8123',
      CLICKHOUSE_DATABASE: 'stock',
      CLICKHOUSE_USER: 'clerk',
    },
    password: 'CLICKHOUSE_PASSWORD',
    reserved: [{ name: 'default' }, { name: 'System' }, { user: 'default' }, { user: 'include' }],
    invalid: [{ user: "o'hara" }, { user: '2nd' }, { user: 'a.b' }],
    longest: 63,
  },
};
