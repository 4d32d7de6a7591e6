import { toolImage } from '../../engines/shared/tool-images';
import { bitnamiImage, isBitnami } from './bitnami-image';
import { exporter } from '../../engines/shared/exporter';
import { valkeyImage } from '../../engines/valkey/images';
import { Image } from '../../nodes/image';

/** The charts start the servers with their own scripts, so Bitnami's images need little more than the programs. */
export function imageOf(name: string): Image {
  if (name.includes('exporter')) return exporter('redis_exporter');
  const tool = toolImage(name);
  if (tool) return tool;
  const product = name.includes('valkey') ? 'valkey' : 'redis';
  const base = valkeyImage(product === 'valkey' ? 'valkey/valkey:8' : 'redis:8');
  return isBitnami(name) ? bitnamiImage(product, { ...base, build: '' }, '') : base;
}
