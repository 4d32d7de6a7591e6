/** The folder of the data. */
import { officialImage } from '../../../toolkit/images/official-image';

/** The data are always below the mount: a new volume may contain `lost+found`, and PostgreSQL needs an empty folder. */
export function dataDirectories(version: number): { mount: string; data: string } {
  const {
    dataPath,
    folders: [{ path }],
  } = officialImage(`postgres:${version}`);
  return { mount: dataPath, data: path === dataPath ? `${path}/pgdata` : path };
}
