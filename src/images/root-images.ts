import { repositoryOf } from './reference';

/** Official images without an entry in `servers` whose Dockerfiles have no USER. */
const NAMES = 'alpine bash busybox caddy debian golang httpd nginx node php python ruby ubuntu wordpress'.split(' ');

export const isPlainRootImage = (image: string): boolean =>
  NAMES.some((name) => repositoryOf(image) === `library/${name}`);
