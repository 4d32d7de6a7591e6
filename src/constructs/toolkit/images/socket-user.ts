import { officialImage } from './official-image';
import { warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/**
 * For an engine whose scripts log in through the socket, where the server asks the system for the name of their user.
 * Of another image than the official one, the users are not known.
 *
 * @param official the name of the official image, such as `mariadb`
 * @param name the user in that image
 */
export function requireSocketUser(workload: StatefulWorkload, image: string, official: string, name: string): void {
  if (!image.startsWith(`${official}:`)) return;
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
