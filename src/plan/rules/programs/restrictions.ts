/** Restrictions of a security context that many programs do not start under. Only new ones count. */
import { engineOf } from '../../../images';
import { startOf } from '../../../images/container';
import { imageFactsOf, isIn, userOf } from '../../../images/data-folders';
import type { Container, EnvVar, PodSecurityContext, SecurityContext } from '../../../manifest/api/types';
import type { Sentence } from '../../../manifest/diagnostic';
import { allContainers } from '../../../manifest/workloads';
import { podOf, securityOf } from '../../../prove/rules/pods';
import { podChangeOf } from '../../changes/pod-change';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';
import type { Change } from '../rule';

interface Risk {
  readonly cause: Sentence;
  readonly advice: Sentence;
}

type Check = (container: Container, security: PodSecurityContext & SecurityContext) => Risk | undefined;

const unknownUser: Check = (container, { runAsNonRoot, runAsUser }) => {
  if (!runAsNonRoot || runAsUser !== undefined || userOf(container) !== undefined) return undefined;
  return {
    cause: 'gets runAsNonRoot without runAsUser: the kubelet refuses it if its image has root, or a user by name',
    advice: 'write runAsUser with the number of the user of the image',
  };
};

const readOnlyFolder: Check = ({ env = [], volumeMounts = [] }, { readOnlyRootFilesystem }) => {
  const isUnwritable = ({ name, value = '' }: EnvVar) =>
    ['HOME', 'TMPDIR'].includes(name) &&
    /^\/(?!dev\/)/.test(value) &&
    !volumeMounts.some(({ mountPath }) => isIn(value, mountPath) || isIn(mountPath, value));
  const variable = readOnlyRootFilesystem ? env.find(isUnwritable) : undefined;
  return (
    variable && {
      cause: `has ${variable.name}=${variable.value} on a read-only root, and cannot write there`,
      advice: `mount an emptyDir at ${variable.value}`,
    }
  );
};

const rootWithoutCapabilities: Check = (container, { capabilities = {}, runAsUser }) => {
  const { drop = [], add = [] } = capabilities;
  const leavesRoot = imageFactsOf(container)?.startsAsRoot && startOf(container, engineOf(container)) === 'entry point';
  if (!leavesRoot || runAsUser || !drop.includes('ALL') || add.includes('SETUID')) return undefined;
  return {
    cause: 'drops all capabilities, without which its entry point cannot change from root to the user of the server',
    advice: `write runAsUser: ${userOf(container)}`,
  };
};

export function newRestrictions(change: Change, others: readonly Consequence[]): Consequence[] {
  const { before, after } = podChangeOf(change) ?? {};
  // OpenShift chooses the user of a pod.
  if (after === undefined || after.cluster.isOpenShift) return [];
  if (others.some(({ rule }) => rule === 'start' || rule === 'platform')) return [];
  const oldContainers = before ? allContainers(podOf(before)) : [];
  const details: Detail[] = [];
  for (const container of allContainers(podOf(after))) {
    const oldContainer = oldContainers.find(({ name }) => name === container.name);
    // Most charts ask for runAsNonRoot from the start, for images that are made for it.
    const checks = [readOnlyFolder, rootWithoutCapabilities, ...(oldContainer ? [unknownUser] : [])];
    for (const check of checks) {
      const risk = check(container, securityOf(after, container));
      const isOld = before && oldContainer && check(oldContainer, securityOf(before, oldContainer));
      if (risk === undefined || isOld) continue;
      details.push(detail('may fail', `container ${container.name} ${risk.cause}`), detail('instead', risk.advice));
    }
  }
  return details.length === 0 ? [] : [warning('start', details)];
}
