/** A folder can go to another image, and back, without any change if the version and the user stay the same. */
import { compared, parsed } from '../../../images/versions';
import { labelsOf } from '../../../manifest/metadata';
import type { ChartWorkload } from '../../release/chart-workload';
import { CannotAdopt } from '../adopter';

/** USER in the Dockerfiles of github.com/bitnami/containers. */
const BITNAMI_USER = 1001;

/**
 * The version with all three numbers. For a tag such as `latest` it is a guess from the label of the chart, so the
 * migration has to compare it with the running server.
 *
 * @throws CannotAdopt if neither has it
 */
export function exactVersion({ tag, set, name }: ChartWorkload): string {
  const label = labelsOf(set.raw)['app.kubernetes.io/version'] ?? '';
  const [known] = /^\d+(?:\.\d+)*/.exec(tag) ?? [''];
  const [version] = [tag, label]
    .flatMap((each) => /^\d+\.\d+\.\d+/.exec(each)?.[0] ?? [])
    .filter((each) => known === '' || `${known}.`.startsWith(`${each}.`) || `${each}.`.startsWith(`${known}.`));
  if (version !== undefined) return version;
  throw new CannotAdopt(
    `the image of StatefulSet ${name} does not name its exact version. A newer server would ` +
      'upgrade the data, and prevent a rollback. Ask the running server for its version, such as 8.0.41, ' +
      // The tag has to stay, because the first step compares it with the cluster.
      'and write that into the label app.kubernetes.io/version of the StatefulSet in the input',
  );
}

/** @throws CannotAdopt if the engine does not run this version */
export function requireSince({ name }: ChartWorkload, version: string, since: string): void {
  if (compared(parsed(version), parsed(since)) >= 0) return;
  throw new CannotAdopt(
    `StatefulSet ${name} runs ${version}, and the construct needs ${since} or later. ` +
      'Upgrade the release first, with an image of bitnamilegacy,' +
      ' or deploy a StatefulDatabase under another name and ' +
      'load a dump into it',
  );
}

export interface User {
  readonly user: number;
  readonly group?: number;
  readonly fsGroup?: number;
}

/** The user who owns the files. @throws CannotAdopt for root, because the image then changes to a user of its own */
export function userOf({ pod, container, name }: ChartWorkload): User {
  const context = { ...pod.securityContext, ...container.securityContext };
  const user = context.runAsUser ?? BITNAMI_USER;
  if (user === 0) {
    throw new CannotAdopt(
      `StatefulSet ${name} starts as root, so the owner of its files is not known. ` +
        `Run the release as the user ${BITNAMI_USER} first, with volumePermissions.enabled=true`,
    );
  }
  return { user, group: context.runAsGroup, fsGroup: context.fsGroup };
}

/** @throws CannotAdopt unless all sets have the same version */
export function requireOneVersion(versions: readonly string[], servers: readonly ChartWorkload[]): string {
  if (new Set(versions).size === 1) return versions[0];
  throw new CannotAdopt(
    `${servers.map(({ name }) => name).join(' and ')} have the versions ${versions.join(' and ')}. ` +
      'Finish the upgrade first',
  );
}
