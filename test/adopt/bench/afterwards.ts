import type { Cluster } from '../../nodes/cluster';

/** The database after the last step of `adopt`, while its client still writes. */
export interface Adopted {
  readonly cluster: Cluster;
  /** Runs commands in the working directory, and stops at the first that fails. */
  type(commands: string): Promise<string>;
  /** Repeats commands until they succeed. */
  typeUntilDone(commands: string): Promise<void>;
  /** Runs a script of the client until it succeeds, and returns its output. */
  ask(script: string): Promise<string>;
  rolledOut(): Promise<void>;
  /** Waits for new writes, and until each reader returns all acknowledged ones. */
  hasAllWrites(): Promise<void>;
}

/** Returns when each pod has a new claim, which is empty. */
export async function loseVolumes(database: Adopted, template: string, ...pods: readonly string[]): Promise<void> {
  const claims = pods.map((pod) => `${template}-${pod}`).join(' ');
  await database.type(`kubectl delete pvc ${claims} --wait=false; kubectl delete pod ${pods.join(' ')}`);
  await database.typeUntilDone(
    `found=$(kubectl get pvc ${claims} -o 'jsonpath={..deletionTimestamp}'); test -z "$found"`,
  );
}
