/** The folder of the data, and the volume of the WAL archive. */
import * as kplus from '../../../kplus';
import { officialImage } from '../../../toolkit/images/official-image';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { ARCHIVE } from '../paths';

export function mountArchive(workload: StatefulWorkload, claim: kplus.IPersistentVolumeClaim): kplus.VolumeMount {
  const present = workload.node.tryFindChild('Archive') as kplus.Volume | undefined;
  const volume = present ?? kplus.Volume.fromPersistentVolumeClaim(workload, 'Archive', claim, { name: 'archive' });
  return { path: ARCHIVE, volume };
}

/** The data are always below the mount: a new volume may contain `lost+found`, and PostgreSQL needs an empty folder. */
export function dataDirectories(version: number): { mount: string; data: string } {
  const {
    dataPath,
    folders: [{ path }],
  } = officialImage(`postgres:${version}`);
  return { mount: dataPath, data: path === dataPath ? `${path}/pgdata` : path };
}
