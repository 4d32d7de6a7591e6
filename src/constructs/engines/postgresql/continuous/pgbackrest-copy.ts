import * as kplus from '../../../kplus';
import { DatabaseTask } from '../../../model/contract/request-and-tasks';
import { script } from '../../../scripts/script';
import { StatefulWorkload } from '../../../workload/stateful-workload';

export const COPY_FOLDER = '/pgbackrest';

/** Brings pgBackRest to any image: `copy` runs first, and fills the volume of `mount`. */
export function copyPgbackrest(
  workload: StatefulWorkload,
  image: string,
): { readonly copy: DatabaseTask & { readonly image: string }; readonly mount: kplus.VolumeMount } {
  const present = workload.node.tryFindChild('Pgbackrest') as kplus.Volume | undefined;
  const volume = present ?? kplus.Volume.fromEmptyDir(workload, 'Pgbackrest', 'pgbackrest');
  const text = script('postgresql/continuous/copy-pgbackrest.sh', { copy_folder: COPY_FOLDER });
  const mount = { path: COPY_FOLDER, volume };
  return { copy: { image, command: ['sh', '-c', text], mounts: [mount] }, mount: { ...mount, readOnly: true } };
}
