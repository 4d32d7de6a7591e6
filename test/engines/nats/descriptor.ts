import { Descriptor } from '../shared/descriptor';

export const nats: Descriptor = {
  name: 'nats',
  title: 'NATS',
  version: '2.14.2',
  since: '1.0.0',
  sample: { name: 'bus' },
  voting: true,
  replicated: {
    accepted: ['2.11', '2.14.2-alpine'],
    refused: ['2.10.29', '2', 'alpine'],
    setting: ['max_payload', '8MB', '\nmax_payload: 8MB\n'],
    keys: "keys 'password' and 'system-password'",
    metrics: 7777,
  },
  applications: {
    environment: { NATS_URL: 'nats://db-client:4222', NATS_USER: 'clerk' },
    password: 'NATS_PASSWORD',
    reserved: [{ name: 'SYSTEM' }, { user: 'application' }],
    invalid: [{ name: 'stock.old' }, { name: '../stock' }, { name: 'my stock' }, { user: "clerk's" }],
  },
};
