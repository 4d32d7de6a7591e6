/** The names of the images that the library chooses. An image that the program names stays as it is written. */
import { DefaultsVersion, isOn } from '../../../defaults/features';
import { registryOf } from '../../../images/reference';
import { CURL_IMAGE, NEWER_CURL_IMAGE } from '../../workload/container-parts';

/** The properties of a database, or the request to its engine. */
export interface WithDefaults {
  readonly defaults?: DefaultsVersion;
}

/**
 * CRI-O 1.34 and later refuse a name without a registry if the node has several registries to search
 * (cri-o/cri-o#9401). Earlier defaults keep the short name, because another name restarts the pods.
 */
export function defaultImage(database: WithDefaults, image: string): string {
  if (!isOn(database, 'imageRegistries') || registryOf(image) !== 'docker.io') return image;
  return image.includes('/') ? `docker.io/${image}` : `docker.io/library/${image}`;
}

export const curlImage = (database: WithDefaults): string =>
  defaultImage(database, isOn(database, 'newerCurl') ? NEWER_CURL_IMAGE : CURL_IMAGE);

/** `postgres:17` for `docker.io/library/postgres:17`. */
export const shortName = (image: string): string => image.replace(/^docker\.io\/(?:library\/)?/, '');
