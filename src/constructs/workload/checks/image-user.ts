import * as kplus from '../../kplus';
import { warn } from '../../validation/refuse';

type Choice = Pick<kplus.ContainerSecurityContextProps, 'user' | 'ensureNonRoot'>;

const hasChosen = ({ user, ensureNonRoot }: Choice = {}): boolean => user !== undefined || ensureNonRoot !== undefined;

/** A construct cannot see the user of an image. The security contexts are those that the program has written. */
export function warnOfImageUsers(
  workload: kplus.Workload,
  pod: Choice | undefined,
  containers: ReadonlyMap<kplus.Container, Choice>,
): void {
  if (hasChosen(pod)) return;
  for (const container of [...workload.initContainers, ...workload.containers]) {
    const { name, image, securityContext } = container;
    if (hasChosen(containers.get(container)) || securityContext.user !== undefined || !securityContext.ensureNonRoot)
      continue;
    warn(
      workload,
      `container '${name}' has no user, and may not run as root`,
      `the kubelet refuses it unless ${image} has a numeric USER other than 0`,
      'In securityContext, write a user, or ensureNonRoot: false if the image needs root, or ensureNonRoot: true if it has such a USER',
    );
  }
}
