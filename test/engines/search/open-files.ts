import { Image } from '../../nodes/image';
import { installed } from '../shared/servers';

/**
 * A server refuses to start with fewer than 65535 open files, and pods cannot have a higher limit than this machine. The
 * library tells it that number.
 */
export const withOpenFiles = (image: Image): Image => ({
  ...image,
  packages: ['curl', 'openssl', 'tini'],
  folders: { ...image.folders, '/opt/open-files': installed('open-files') },
  environment: { ...image.environment, LD_PRELOAD: '/opt/open-files/open-files.so' },
});
