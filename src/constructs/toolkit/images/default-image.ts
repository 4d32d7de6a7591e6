/** The names of the images that the library chooses. An image that the program names stays as it is written. */
import { DefaultsVersion, isOn } from '../../../defaults/features';
import { HELPERS } from '../../../images/helpers';
import { registryOf } from '../../../images/reference';

/** The properties of a database, or the request to its engine. */
export interface WithDefaults {
  readonly defaults?: DefaultsVersion;
}

/**
 * CRI-O 1.34 and later refuse a name without a registry if the node has several registries to search
 * (cri-o/cri-o#9401). Earlier defaults keep the short name, because another name restarts the pods.
 */
export function defaultImage(database: WithDefaults, image: string): string {
  const name = shortName(image);
  if (!isOn(database, 'imageRegistries') || registryOf(name) !== 'docker.io') return name;
  return name.includes('/') ? `docker.io/${name}` : `docker.io/library/${name}`;
}

export const curlImage = (database: WithDefaults): string => defaultImage(database, HELPERS.curl.image);

/** `postgres:17` for `docker.io/library/postgres:17`. */
export const shortName = (image: string): string => image.replace(/^docker\.io\/(?:library\/)?/, '');
