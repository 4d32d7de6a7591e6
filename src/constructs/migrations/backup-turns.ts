/** A dump locks its tables. A migration would wait for it, and the application behind the migration. */
import { ApiObject } from 'cdk8s';
import { Migrations } from './migrations';
import { taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { editRendered } from '../render/phases';
import { containersOf, requirePod } from '../render/workloads';
import { literal } from '../pod-parts/container-parts';

const BACKUP = 'backup';
const USERS = 'MIGRATION_USERS';

const hasLockingBackup = ({ backups, profile }: Servers): boolean =>
  backups?.method === 'dumps' && profile.backups.locksTables;

/** Lets backups wait for the sessions of this login, and end a dump that blocks one. */
export function yieldToMigrationsOf(servers: Servers, user: string): void {
  if (!hasLockingBackup(servers)) return;
  const task = servers.workload.node.tryFindChild(BACKUP);
  if (!task) return;
  const cronJob = ApiObject.of(task);
  editRendered(cronJob, 'connect', (json) => {
    const dump = containersOf(requirePod(cronJob, json)).find(({ name }) => name === BACKUP);
    if (!dump?.env) return;
    const users = new Set(dump.env.find(({ name }) => name === USERS)?.value?.split('\n'));
    users.add(literal(user));
    dump.env = [...dump.env.filter(({ name }) => name !== USERS), { name: USERS, value: [...users].join('\n') }];
  });
}

/**
 * The label selector of the pods for which a migration waits. It has to list them, which another namespace should not
 * be able to do.
 */
export function awaitedBackups({ servers, isElsewhere }: Migrations): string | undefined {
  if (isElsewhere || !hasLockingBackup(servers)) return undefined;
  const labels = Object.entries(taskLabels(servers.workload, BACKUP));
  return labels.map((label) => label.join('=')).join(',');
}
