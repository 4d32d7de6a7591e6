/** The one judgement of the pods of any workload: they start, they cannot start, or that is not known. */
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';
import { OBSTACLES, STATIC_RULES } from '../rules';
import { architecture } from '../rules/architecture';
import { configKeys } from '../rules/config-keys';
import { droppedOptions } from '../rules/dropped-options';
import { folderMode } from '../rules/folder-mode';
import { imageRegistry } from '../rules/image-registry';
import { imageTag, invalidImages } from '../rules/image-tag';
import { rootImages, rootUsers } from '../rules/image-user';
import { kernelSettings } from '../rules/kernel-settings';
import { keyFiles } from '../rules/key-files';
import { members } from '../rules/members';
import { memoryLimit } from '../rules/memory-limit';
import { nameLength } from '../rules/name-length';
import { containersOf } from '../rules/pods';
import { probeTimeout } from '../rules/probe-timeout';
import { quota } from '../rules/quota';
import { readOnlyRoot } from '../rules/read-only-root';
import { unknownPorts } from '../rules/readiness-probe';
import { requiredVariables } from '../rules/required-variables';
import { rewrittenFiles } from '../rules/rewritten-files';
import type { WorkloadRule } from '../rules/rule';
import { secretValues } from '../rules/secret-values';
import { serverDefaults } from '../rules/server-defaults';
import { serverParameters } from '../rules/server-parameters';
import { type Server, serversOf } from '../rules/servers';
import { serviceLinks } from '../rules/service-links';
import { sharedClaim } from '../rules/shared-claim';

export interface StartJudgement {
  /** `starts`: each container runs a known server through its known entry, and meets all known preconditions. */
  readonly verdict: 'starts' | 'cannot start' | 'not known';
  /** An error is certain, and a warning is likely. */
  readonly findings: readonly Diagnostic[];
}

/** The checks that read only the pods. Each is also part of a rule in `STATIC_RULES`. */
const WORKLOAD_CHECKS: readonly WorkloadRule['check'][] = [
  invalidImages,
  rootImages,
  rootUsers,
  unknownPorts,
  configKeys.check,
  serviceLinks.check,
  imageRegistry.check,
  architecture.check,
  requiredVariables.check,
  droppedOptions.check,
  serverParameters.check,
  serverDefaults.check,
  secretValues.check,
  keyFiles.check,
  folderMode.check,
  rewrittenFiles.check,
  readOnlyRoot.check,
  kernelSettings.check,
  probeTimeout.check,
  memoryLimit.check,
];

const START_RULES = new Set(STATIC_RULES.filter(({ aboutStart }) => aboutStart).map(({ id }) => id));

/** Rules whose errors stop a pod, and whose warnings are about something else. */
const STOPPING_RULES = new Set([...OBSTACLES, imageTag, members, quota, sharedClaim, nameLength].map(({ id }) => id));

export const isAboutStart = ({ rule, severity }: Diagnostic): boolean =>
  START_RULES.has(rule) || (severity === 'error' && STOPPING_RULES.has(rule));

/** The findings for a workload that is no StatefulSet. A set gets those of all `STATIC_RULES`. */
export const checkWorkload = (workload: Pods, manifests: Manifests): Diagnostic[] =>
  WORKLOAD_CHECKS.flatMap((check) => check(workload, manifests));

/** The servers whose preconditions the rules know. */
export const knownServers = (workload: Pods, manifests: Manifests): Server[] =>
  serversOf(workload, manifests).filter(({ facts, start }) => facts !== undefined && start !== 'script');

export function judgeStart(workload: Pods, manifests: Manifests, allFindings: readonly Diagnostic[]): StartJudgement {
  const findings = allFindings.filter(isAboutStart);
  if (findings.some(({ severity }) => severity === 'error')) return { verdict: 'cannot start', findings };
  const isKnown = knownServers(workload, manifests).length === containersOf(workload).length;
  return { verdict: isKnown && findings.length === 0 ? 'starts' : 'not known', findings };
}
