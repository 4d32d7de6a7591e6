import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { checksumOfFiles } from '../workload/configuration-files';
import { StatefulWorkload } from '../workload/stateful-workload';

/** The folder from which servers run their scripts. Its files stay as they were when the container started. */
export const PINNED = '/pinned-scripts';

/** The usual mount path of the whole ConfigMap, whose files change in running pods. */
export const SCRIPTS = '/scripts';

/** The file with the number of servers. In the pod template, a new number would restart every server. */
export const REPLICAS_FILE = `${SCRIPTS}/replicas`;

/**
 * Lets a changed script reach the servers one by one. The kubelet never updates a file that is mounted with `subPath`,
 * and the checksum in the pod template starts a rollout.
 *
 * The ConfigMap keeps its name: one with a hash in its name would be pruned while old pods still need it. It also has
 * to keep its keys, because pods of releases before 1.2.0 run their scripts from a mount of the whole ConfigMap.
 *
 * @param volume a ConfigMap that has these scripts
 */
export function pinScripts(
  workload: StatefulWorkload,
  containers: readonly kplus.Container[],
  volume: kplus.Volume,
  scripts: { readonly [name: string]: string },
): void {
  workload.podMetadata.addAnnotation(SCRIPTS_ANNOTATION, checksumOfFiles(scripts));
  for (const container of containers) {
    for (const name of Object.keys(scripts)) {
      container.mount(`${PINNED}/${name}`, volume, { subPath: name, readOnly: true });
    }
  }
}
