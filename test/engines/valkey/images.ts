import { Image } from '../../nodes/image';
import { exporter } from '../shared/exporter';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

/**
 * Debian's Valkey, arranged like https://github.com/valkey-io/valkey-container. The official image also has the client
 * under its Redis name.
 */
const valkey = (name: 'valkey' | 'valkey-8.1'): Image => ({ system: installed(name), users: { valkey: 999 }, build: 'ln -s valkey-cli /usr/bin/redis-cli' });

/** Debian's Redis, arranged like https://github.com/redis/docker-library-redis */
const redis = (): Image => ({ system: installed('redis'), users: { redis: 999 } });

/** The stand-in for an image that the manifests name. */
export function valkeyImage(name: string): Image {
  if (name.startsWith('redis:')) return redis();
  if (name.startsWith('valkey/valkey:8')) return valkey('valkey-8.1');
  return name.startsWith('valkey/') ? valkey('valkey') : toolImage(name) ?? exporter('redis_exporter');
}
