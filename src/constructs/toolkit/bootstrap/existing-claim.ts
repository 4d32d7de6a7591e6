/** Lets a server that has no start script search an existing PVC for the data of another workload. */
import { ApiObject } from 'cdk8s';
import { editRendered } from '../../render/phases';
import { requirePod } from '../../render/workloads';
import { StatefulWorkload } from '../../workload/stateful-workload';

export interface VolumeSearch {
  /** The official image. Any other image may have no bash, or another entry point. */
  readonly image: string;
  /** Runs its arguments unless it finds such data. */
  readonly script: string;
  /** What the image runs if the container has no command. */
  readonly entrypoint?: readonly string[];
}

/**
 * Puts the script before the command after all JSON patches, so that they find the container as the engine wrote
 * it. Servers with a volumeClaimTemplate keep their command, because a new command would restart all of them.
 */
export function searchExistingClaim(workload: StatefulWorkload, { image, script, entrypoint }: VolumeSearch): void {
  const set = ApiObject.of(workload);
  editRendered(set, 'complete', (json) => {
    const { containers, volumes = [] } = requirePod(set, json).spec;
    const server = containers.find(({ name }) => name === workload.containers[0].name);
    const data = volumes.find(({ name }) => name === (workload._dataClaimName ?? 'data'));
    // Arguments without a command replace only a part of what the image runs.
    const command = server?.command ?? (server?.args ? undefined : entrypoint);
    if (!data?.persistentVolumeClaim || server?.image !== image || !command) return;
    Object.assign(server, { command: ['bash', '-c', script, 'start', ...command] });
  });
}
