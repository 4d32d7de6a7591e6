import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { DatabaseTask } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The folder with the commands of BusyBox, such as `sh` and `tar`. */
export const SHELL = '/shell';
export const SHELL_VOLUME = 'shell';

/**
 * Brings BusyBox to an image that lacks it: `copy` runs first, and fills the volume of `mount`. The variant `musl` is
 * linked statically, so it runs in any image: https://github.com/docker-library/busybox
 */
export function copyShell(
  workload: StatefulWorkload,
  image: string = HELPERS.shell.image,
): { readonly copy: DatabaseTask & { readonly image: string }; readonly mount: kplus.VolumeMount } {
  const volume =
    (workload.node.tryFindChild('Shell') as kplus.Volume | undefined) ??
    kplus.Volume.fromEmptyDir(workload, 'Shell', SHELL_VOLUME);
  const mount = { path: SHELL, volume };
  const command = ['sh', '-c', script('shared/copy-shell.sh', { shell_folder: SHELL })];
  return { copy: { image, command, mounts: [mount] }, mount };
}
