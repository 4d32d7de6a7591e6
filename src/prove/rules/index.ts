/**
 * Static rules. In: a set and the manifests around it. Out: findings, each with its location and what to write instead.
 * A new rule is a file here and a line in STATIC_RULES; its page is docs/reference/guarantees/ID.md.
 */
import { admitted } from './admitted';
import { antiAffinity } from './anti-affinity';
import { architecture } from './architecture';
import { backupPath } from './backup-path';
import { plainConnections } from './plain-connections';
import { byHand } from './by-hand';
import { claimLabels } from './claim-labels';
import { claimMounts } from './claim-mounts';
import { claimNames } from './claim-names';
import { configKeys } from './config-keys';
import { dataPath } from './data-path';
import { dataVolume } from './data-volume';
import { databaseTraffic } from './database-traffic';
import { disruptionBudget } from './disruption-budget';
import { dnsPolicy } from './dns-policy';
import { droppedFields } from './dropped-fields';
import { droppedOptions } from './dropped-options';
import { extensions } from './extensions';
import { failover } from './failover';
import { fileShare } from './file-share';
import { folderMode } from './folder-mode';
import { governingService } from './governing-service';
import { gracePeriod } from './grace-period';
import { helperNodes } from './helper-nodes';
import { helperVersions } from './helper-versions';
import { historyLimit } from './history-limit';
import { imageMirror } from './image-mirror';
import { imageRegistry } from './image-registry';
import { imageTag } from './image-tag';
import { imageUser } from './image-user';
import { ipFamily } from './ip-family';
import { kernelSettings } from './kernel-settings';
import { keyFiles } from './key-files';
import { limitRange } from './limit-range';
import { literalSecret } from './literal-secret';
import { livenessProbe } from './liveness-probe';
import { memberId } from './member-id';
import { members } from './members';
import { memoryLimit } from './memory-limit';
import { meshInit } from './mesh-init';
import { nameLength } from './name-length';
import { namedObjects } from './named-objects';
import { networkPolicy } from './network-policy';
import { newVolume } from './new-volume';
import { openshiftUser } from './openshift-user';
import { overwrittenFields } from './overwritten-fields';
import { guards } from './guards';
import { partition } from './partition';
import { peerNames } from './peer-names';
import { forServersOnly } from './pod-rule';
import { pendingClaim } from './pending-claim';
import { podSecurity } from './pod-security';
import { preStop } from './pre-stop';
import { probeTimeout } from './probe-timeout';
import { growth } from './growth';
import { quota } from './quota';
import { readOnlyRoot } from './read-only-root';
import { readinessProbe } from './readiness-probe';
import { recoveryTime } from './recovery-time';
import { renewedCertificates } from './renewed-certificates';
import { replicasUnderAutoscaler } from './replicas-under-autoscaler';
import { replication } from './replication';
import { requiredVariables } from './required-variables';
import { resources } from './resources';
import { rewrittenFiles } from './rewritten-files';
import type { StaticRule } from './rule';
import { scriptVariables } from './script-variables';
import { secretValues } from './secret-values';
import { selectorLabels } from './selector-labels';
import { serverDefaults } from './server-defaults';
import { serverParameters } from './server-parameters';
import { serviceLinks } from './service-links';
import { sharedClaim } from './shared-claim';
import { sharedMemory } from './shared-memory';
import { stable } from './stable';
import { storageClass } from './storage-class';
import { substitution } from './substitution';
import { syncOrder } from './sync-order';
import { undisturbed } from './undisturbed';
import { variables } from './variables';
import { verticalAutoscaler } from './vertical-autoscaler';
import { volumeOwnership } from './volume-ownership';
import { volumeReach } from './volume-reach';
import { RequestError } from '../../base/request';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';

/**
 * Rules that must hold before anything is explored: the set gets pods, they start and reach each other, and its
 * controller runs. Only errors count.
 */
export const OBSTACLES: readonly StaticRule[] = [
  admitted,
  forServersOnly(podSecurity),
  forServersOnly(limitRange),
  configKeys,
  readinessProbe,
  serviceLinks,
  networkPolicy,
  historyLimit,
];

/** Throws a RequestError if one of these rules has an error: `what`, such as a replay, cannot start then. */
export function refuseObstacles(subject: Subject, manifests: Manifests, what: string): void {
  const obstacle = OBSTACLES.flatMap(({ check }) => check(subject, manifests)).find(
    ({ severity }) => severity === 'error',
  );
  if (obstacle !== undefined) throw new RequestError(`${what} cannot begin: ${obstacle.message}`);
}

/** In the order of the report. */
export const STATIC_RULES: readonly StaticRule[] = [
  admitted,
  podSecurity,
  openshiftUser,
  limitRange,
  configKeys,
  namedObjects,
  serviceLinks,
  syncOrder,
  substitution,
  scriptVariables,
  extensions,
  meshInit,
  helperNodes,
  imageRegistry,
  imageMirror,
  architecture,
  imageUser,
  requiredVariables,
  droppedOptions,
  serverParameters,
  serverDefaults,
  secretValues,
  keyFiles,
  folderMode,
  rewrittenFiles,
  readOnlyRoot,
  kernelSettings,
  stable,
  undisturbed,
  governingService,
  dnsPolicy,
  peerNames,
  variables,
  networkPolicy,
  databaseTraffic,
  ipFamily,
  historyLimit,
  droppedFields,
  overwrittenFields,
  nameLength,
  claimNames,
  claimLabels,
  selectorLabels,
  claimMounts,
  sharedClaim,
  dataPath,
  dataVolume,
  newVolume,
  fileShare,
  volumeOwnership,
  storageClass,
  volumeReach,
  backupPath,
  plainConnections,
  helperVersions,
  pendingClaim,
  replication,
  failover,
  members,
  memberId,
  partition,
  guards,
  gracePeriod,
  preStop,
  byHand,
  readinessProbe,
  livenessProbe,
  recoveryTime,
  probeTimeout,
  renewedCertificates,
  replicasUnderAutoscaler,
  verticalAutoscaler,
  disruptionBudget,
  antiAffinity,
  resources,
  memoryLimit,
  sharedMemory,
  quota,
  growth,
  imageTag,
  literalSecret,
];

export type { StaticRule };
