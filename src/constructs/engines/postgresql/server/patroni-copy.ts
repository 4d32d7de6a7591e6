import * as kplus from '../../../kplus';
import { script } from '../../../scripts/script';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { ContainerParts } from '../container-parts';

/**
 * Release 3.1.0 of Percona's operator names this tag, with a digest for each architecture and none for all of them. It
 * has Patroni 4.1.5 and pgBackRest 2.59.0: https://github.com/percona/postgres-packaging/blob/17.11/versions.sh
 */
export const PATRONI_IMAGE = 'percona/percona-distribution-postgresql:17.11.1-1';

const FOLDER = '/patroni';
/** First on the default PATH of containers. The official image installs nothing there. */
const ON_PATH = '/usr/local/sbin';

/** Adds the init container that copies Patroni out of an image. Returns the mounts that put the copy on the PATH. */
export function addPatroniCopy(
  workload: StatefulWorkload,
  common: ContainerParts['common'],
  image = PATRONI_IMAGE,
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
