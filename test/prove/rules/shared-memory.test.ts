import { one, saidBy, withFile } from './server';

const said = saidBy('hygiene/shared-memory');
const tuned = (...settings: string[]) => ({ container: `args: [${settings.map((each) => `-c, ${each}`).join(', ')}]` });

it.each(['work_mem=64MB', 'maintenance_work_mem=1GB', 'shared_buffers=4GB', 'max_parallel_workers_per_gather=8'])(
  'reports %s',
  (setting) => {
    expect(said('pgvector/pgvector:pg17', tuned(setting))).toEqual(one('warning', `which is little for ${setting}`));
  },
);

it('reads a mounted configuration', () =>
  expect(said('postgres:17', withFile('/etc/pg', 'a.conf', 'work_mem = 32MB'))).toHaveLength(1));

it.each([
  ['the defaults', {}],
  ['small settings', tuned('work_mem=4096', 'shared_buffers=512MB')],
  ['no parallel queries', tuned('work_mem=64MB', 'max_parallel_workers_per_gather=0')],
  ['shared memory in files', tuned('work_mem=64MB', 'dynamic_shared_memory_type=mmap')],
  [
    'a volume there',
    {
      ...tuned('work_mem=64MB'),
      mounts: '{name: shm, mountPath: /dev/shm}',
      pod: 'volumes: [{name: shm, emptyDir: {medium: Memory}}]',
    },
  ],
])('accepts %s', (_, parts) => expect(said('postgres:17', parts)).toEqual([]));
