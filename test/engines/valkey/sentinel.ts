import { Fixture } from '../../fixture/fixture';
import { commandsOfRefusal } from '../../refusals/advice';

/** Runs shell functions of the pod's own scripts, which log in as the administrator. */
export const valkeyShell = (script: string): string => `sh -c '. /pinned-scripts/library.sh; ${script}'`;

export const valkeyCommand = (command: string): string => valkeyShell(`send_command 127.0.0.1 6379 ${command}`);

/** A field of what the Sentinel of a pod knows about the primary. */
export const viewOf = (database: Fixture, pod: string, field: string): Promise<string> =>
  database.ask(pod, `${valkeyShell('sentinel master')} | sed -n '/^${field}$/{n;p}'`);

/** Stops one replica, and after more writes the other. Returns the primary, and then them. */
export async function stopReplicasInTurn(database: Fixture, moreWrites: () => Promise<void>): Promise<string[]> {
  const [primary, behind, ahead] = await database.roles();
  await database.cluster.powerOff(behind);
  await moreWrites();
  await database.cluster.powerOff(ahead);
  return [primary, behind, ahead];
}

/**
 * Returns the primary, and then its two replicas. One that has missed a failover is ready, but follows the former
 * primary until a Sentinel corrects it.
 */
export async function awaitDirectReplicas(database: Fixture): Promise<string[]> {
  const roles = await database.roles();
  await database.ask(roles[0], `${valkeyCommand('info replication')} | grep -c state=online | grep -x 2`);
  return roles;
}

/** Replaces the first pod, until it is one of two replicas that follow the primary. */
export async function makeFirstAReplica(database: Fixture): Promise<void> {
  const [first] = database.pods;
  while ((await database.roles())[0] === first) {
    await database.cluster.delete(first);
    await database.settled();
  }
  await awaitDirectReplicas(database);
}

/** Scales to one server while the two others have no power, and returns the command of the refusal. */
export async function scaleDownWithoutHandover(database: Fixture): Promise<string> {
  const [, ...others] = database.pods;
  await database.cluster.powerOff(...others);
  database.apply({ props: { replicas: 1 } });
  database.cluster.bringBack(...others);
  const [takeOver] = await commandsOfRefusal(database.cluster, 'primary-scaled-away');
  return takeOver;
}
