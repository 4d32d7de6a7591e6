import { Descriptor } from '../shared/descriptor';

export const etcd: Descriptor = {
  name: 'etcd',
  title: 'etcd',
  version: '3.7.1',
  since: '1.0.0',
  sample: { name: 'locks' },
  needsSecret: false,
  voting: true,
  replicated: {
    accepted: ['3.6.0', '3.7.1', '4.0.0'],
    refused: ['3.5.15', '3.6', 'latest', ''],
    setting: ['auto-compaction-retention', '5m', '--auto-compaction-retention=5m'],
    metrics: 8080,
  },
};
