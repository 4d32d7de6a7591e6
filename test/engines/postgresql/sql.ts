import { Cluster } from '../../nodes/cluster';
import { Result } from '../../nodes/processes';

/** Passwords with quotes, and with the newline at the end of the file that they came from. */
export const CREDENTIALS = { 'password': "super user's\n", 'replication-password': "it's a\\b:c\n" };

export const PSQL = ['psql', '-XAtqw', '-v', 'ON_ERROR_STOP=1'];

/** Runs SQL as the superuser. */
export const execute = (cluster: Cluster, pod: string, sql: string, database = 'postgres'): Promise<Result> =>
  cluster.exec(pod, 'postgresql', [...PSQL, '-h', '/var/run/postgresql', '-d', database, '-c', sql]);

/** Returns the output, or throws the error. */
export async function ask(cluster: Cluster, pod: string, sql: string, database?: string): Promise<string> {
  const { status, stdout, stderr } = await execute(cluster, pod, sql, database);
  if (status !== 0) throw new Error(`${sql}: ${stderr}`);
  return stdout.trim();
}
