/** The names of the images that the library chooses. An image that the program names stays as it is written. */
import { registryOf } from '../../../images/reference';

/** CRI-O 1.34 and later refuse a name without a registry if the node has several registries to search (cri-o/cri-o#9401). */
export function withRegistry(image: string): string {
  const name = shortName(image);
  if (registryOf(name) !== 'docker.io') return name;
  return name.includes('/') ? `docker.io/${name}` : `docker.io/library/${name}`;
}

/** `postgres:17` for `docker.io/library/postgres:17`. */
export const shortName = (image: string): string => image.replace(/^docker\.io\/(?:library\/)?/, '');
