import { shortName } from './default-image';
import { engineOf } from '../../../images';
import { imageFactsOf, userOf } from '../../../images/data-folders';
import type { ImageFacts } from '../../../images/engine';
import * as kplus from '../../kplus';
import { warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** Facts about the default image of an engine. */
export interface OfficialImage extends ImageFacts {
  /** The mount path of the PVC. */
  readonly dataPath: string;
  /** Runs containers as the user of the image, with write access to the claims. */
  readonly securityContext: kplus.PodSecurityContextProps;
}

/**
 * @param image such as `mysql`, or `postgres:17-alpine` if a fact depends on the version: without a tag, the facts are
 * about the newest version
 */
export function officialImage(image: string): OfficialImage {
  const facts = imageFactsOf({ name: '', image })!;
  const [{ path, volume = path }] = facts.folders;
  const user = userOf({ name: '', image });
  return { ...facts, dataPath: volume, securityContext: { user, group: user, fsGroup: user } };
}

/** The ports for clients of an image, by purpose. */
export const clientPorts = (image: string): { readonly [purpose: string]: number } =>
  engineOf({ name: '', image })!.clientPorts!;

/** The ports for traffic between the servers of an image, by purpose. */
export const memberPorts = (image: string): { readonly [purpose: string]: number } =>
  engineOf({ name: '', image })!.memberPorts!;

/**
 * For an engine whose scripts log in through the socket, where the server asks the system for the name of their user.
 * Of another image than the official one, the users are not known.
 *
 * @param official the name of the official image, such as `mariadb`
 * @param name the user in that image
 */
export function requireSocketUser(workload: StatefulWorkload, image: string, official: string, name: string): void {
  if (!shortName(image).startsWith(`${official}:`)) return;
  const own = officialImage(official).securityContext.user;
  const { user = own } = workload.securityContext;
  if (user === own) return;
  warn(
    workload,
    `the servers run as user ${user}, and the image is '${image}'`,
    `their probes log in under the name of their user, so they become ready only if /etc/passwd has user ${user}`,
    `Leave securityContext out, or write an image in which ${name} is user ${user}`,
  );
}
