import { join } from 'node:path';
import { installed } from './servers';
import { Image } from '../../nodes/image';

/** Stands in for Alpine and for the image of BusyBox: its programs come before those of Debian. */
export const BUSYBOX = {
  packages: ['busybox'],
  users: {},
  environment: { PATH: '/busybox:/usr/local/bin:/usr/bin' },
  build: 'mkdir /busybox; busybox --install -s /busybox',
} satisfies Image;

/** One layer with Java 17, and with the programs that only some of the images with Java have. */
export const withJava = (): Pick<Image, 'system' | 'packages'> => ({
  system: installed('debian-12'),
  packages: ['openjdk-17-jre-headless', 'busybox', 'netcat-openbsd', 'python3', 'procps'],
});

/** https://github.com/docker-library/haproxy */
const HAPROXY: Image = { users: { haproxy: 99 }, user: 99, stopSignal: 'SIGUSR1' };

/** The stand-in for the image of BusyBox, curl, HAProxy or rclone. Undefined for other images. */
export function toolImage(name: string): Image | undefined {
  if (name.startsWith('busybox:')) return BUSYBOX;
  if (name.includes('haproxy')) return { ...HAPROXY, system: installed('sid') };
  if (name.includes('/curl:'))
    return { ...BUSYBOX, packages: ['busybox', 'curl'], users: { curl_user: 100 }, user: 100, without: ['bash'] };
  if (!name.startsWith('rclone/rclone')) return undefined;
  const folders = { '/opt/rclone': join(installed('rclone'), 'programs') };
  return {
    ...BUSYBOX,
    folders,
    environment: { PATH: `/opt/rclone/bin:${BUSYBOX.environment.PATH}` },
    entrypoint: ['rclone'],
    without: ['bash'],
  };
}
