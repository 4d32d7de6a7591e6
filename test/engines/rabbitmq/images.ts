import { join } from 'node:path';
import { Image } from '../../nodes/image';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/** RabbitMQ of Debian or conda-forge, arranged like https://github.com/docker-library/rabbitmq */
const image = (programs: string, own: Partial<Image>): Image => ({
  users: { rabbitmq: 999 },
  environment: { HOME: '/var/lib/rabbitmq', PATH: `${programs}:/usr/bin:/bin`, LANG: 'C.UTF-8' },
  build: 'install -d -m 1777 -o rabbitmq /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq',
  ...own,
  folders: { '/programs': __dirname, ...own.folders },
});

const IMAGES: { readonly [name: string]: () => Image } = {
  'rabbitmq:4.0': () => image('/usr/lib/rabbitmq/bin', { system: installed('trixie') }),
  'rabbitmq:4.2': () =>
    image('/opt/rabbitmq/lib/rabbitmq/sbin:/opt/rabbitmq/bin', {
      packages: ['curl', 'python3'],
      folders: { '/opt/rabbitmq': join(installed('rabbitmq-4.2'), 'programs') },
    }),
  'rabbitmq:4.3': () => image('/usr/lib/rabbitmq/bin', { system: installed('rabbitmq') }),
};

/** The stand-in for an image that the manifests name. */
export const rabbitmqImage = (name: string): Image => toolImage(name) ?? IMAGES[name]();
