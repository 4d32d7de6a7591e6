import { join } from 'node:path';
import { HELPERS } from '../../../src/images/helpers';
import { standIn } from './official-images';
import { installed } from './servers';
import { Image } from '../../nodes/image';

/** Stands in for Alpine and for the image of BusyBox: its applets replace the programs of Debian. */
export const BUSYBOX = {
  packages: ['busybox'],
  users: {},
  build: 'for each in $(busybox --list); do [ "$each" = busybox ] || busybox ln -sf busybox "/usr/bin/$each"; done',
} satisfies Image;

/** One layer with Java 17, and with the programs that only some of the images with Java have. */
export const withJava = (): Pick<Image, 'system' | 'packages'> => ({
  system: installed('debian-12'),
  packages: ['openjdk-17-jre-headless', 'busybox', 'netcat-openbsd', 'python3', 'procps'],
});

/** Gives that layer the JAVA_HOME of Eclipse Temurin's images, and a locale with the name of theirs. */
export const TEMURIN = `mkdir /opt/java; ln -s /usr/lib/jvm/java-17-openjdk-* /opt/java/openjdk
  ln -s C.utf8 /usr/lib/locale/en_US.utf8`;

/** A client of the tests. The images of several servers have no `openssl`. */
export const OPENSSL_IMAGE = 'alpine/openssl';

const HAPROXY: Image = { users: { haproxy: 99 }, user: 99, stopSignal: 'SIGUSR1' };

const curl = (): Image => ({
  packages: ['busybox'],
  folders: { '/opt/curl': join(installed('curl'), 'programs') },
  users: { curl_user: 100 },
  user: 100,
  build: `touch /cacert.pem; ln -s /opt/curl/bin/curl /usr/bin; ${BUSYBOX.build}`,
});

const restic = (): Image => ({
  packages: ['busybox', 'jq'],
  folders: { '/opt/restic': installed('restic') },
  users: {},
  build: `ln -s /opt/restic/restic /usr/bin; ${BUSYBOX.build}`,
});

/** The stand-in for the image of BusyBox, curl, HAProxy, OpenSSL, rclone or restic. Undefined for other images. */
export function toolImage(name: string): Image | undefined {
  if (name.startsWith('busybox:')) return standIn(HELPERS.shell.image, BUSYBOX);
  if (name === OPENSSL_IMAGE) return { packages: ['openssl'], users: {} };
  if (name.includes('haproxy')) return standIn(HELPERS.haproxy.image, { ...HAPROXY, system: installed('helpers') });
  if (name.includes('/curl:')) return standIn(HELPERS.curl.image, curl());
  if (name.startsWith('restic/restic')) return standIn(HELPERS.restic.image, restic());
  if (!name.startsWith('rclone/rclone')) return undefined;
  const programs = name.includes(':1.73.') ? join(installed('rclone'), 'programs/bin') : installed('rclone-of-pods');
  return standIn(HELPERS.rclone.image, {
    ...BUSYBOX,
    folders: { '/opt/rclone/bin': programs },
    build: `ln -s /opt/rclone/bin/rclone /usr/local/bin; ${BUSYBOX.build}`,
    entrypoint: ['rclone'],
  });
}
