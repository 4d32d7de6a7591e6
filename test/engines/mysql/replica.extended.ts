/** Goal: a new replica keeps no dump with rows of time zones that the binary log repeats. Real servers make that a race. */
import { spawnSync } from 'node:child_process';
import { sourceOf } from '../../../projenrc/scripts';

const VALUES = `DATABASE=db SERVICE=db-headless REPLICATION_PASSWORD=secret closed_port=3307 replication_user=replicator
change='CHANGE MASTER TO' source=MASTER public_key='' position_option=--master-data`;

test.each([
  [0, 0, 0],
  [1800, 1800, 0],
  [900, 1800, 1],
])('a copy with %d time zones before the dump and %d after it ends with %d', (before, after, status) => {
  const primary = `loaded=${before}; remote_sql() { echo "$loaded"; }; remote_dump() { loaded=${after}; }`;
  const code = [VALUES, primary, 'admin_password() { :; }; quoted() { :; }', sourceOf('mysql/replica.sh')].join('\n');
  expect(spawnSync('bash', ['-c', code, 'replica.sh', 'print_copy']).status).toBe(status);
});
