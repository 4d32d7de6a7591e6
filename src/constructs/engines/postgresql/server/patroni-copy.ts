import { HELPERS } from '../../../../images/helpers';
import * as kplus from '../../../kplus';
import { script } from '../../../scripts/script';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { ContainerParts } from '../container-parts';
import { PostgresqlOptions } from '../options';

/** The image from which the pods copy Patroni and pgBackRest. */
export const patroniImageOf = ({ failover }: PostgresqlOptions): string =>
  failover?.patroniImage ?? HELPERS.patroni.image;

const FOLDER = '/patroni';
/** First on the default PATH of containers. The official image installs nothing there. */
const ON_PATH = '/usr/local/sbin';

/** Adds the init container that copies Patroni out of an image. Returns the mounts that put the copy on the PATH. */
export function addPatroniCopy(
  workload: StatefulWorkload,
  common: ContainerParts['common'],
  image: string,
): kplus.VolumeMount[] {
  const volume = kplus.Volume.fromEmptyDir(workload, 'Patroni', 'patroni');
  const code = script('postgresql/failover/copy-patroni.py', { FOLDER });
  workload.addInitContainer({
    ...common,
    name: 'patroni',
    image,
    command: ['sh', '-c', script('postgresql/failover/copy-patroni.sh'), 'sh', code],
    volumeMounts: [{ path: FOLDER, volume }],
  });
  return [
    { path: FOLDER, volume, readOnly: true },
    { path: ON_PATH, volume, subPath: 'bin', readOnly: true },
  ];
}
