import { Image } from '../../nodes/image';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/** The official image has only these programs. The stand-in also has a shell, for the clients of the tests. */
const image = (name: 'etcd' | 'etcd-3.6'): Image => ({
  folders: { '/usr/local/bin': installed(name) },
  users: { etcd: 1000 },
  command: ['/usr/local/bin/etcd'],
});

/** The stand-in for an image that the manifests name. */
export const etcdImage = (name: string): Image =>
  toolImage(name) ?? image(name.includes(':v3.6') ? 'etcd-3.6' : 'etcd');
