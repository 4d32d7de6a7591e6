/** The one list of rules, for StatefulSets and all other objects, and the order of their consequences. */
import { statedGuarantees } from './pods/stated-guarantees';
import { leftClaims } from './claims/left-claims';
import { takenClaim } from './claims/taken-claim';
import { secondUser } from './claims/second-user';
import { accountsDeployment } from './database/accounts-deployment';
import { withNamespaceFate } from './lifecycle/deleted-namespace';
import { malformedBefore } from './lifecycle/malformed';
import { withoutRestart } from './pods/changed-configuration';
import { brokenConnections } from './pods/connections';
import { newFindings } from './pods/new-findings';
import { stillNeeded } from './pods/still-needed';
import { erasedData } from './programs/erased-data';
import { otherUser } from './programs/other-user';
import { otherVersion } from './programs/other-version';
import { newRestrictions } from './programs/restrictions';
import { storageSettings } from './programs/storage-settings';
import { bitnamiImage } from './servers/bitnami-image';
import { brokenGuarantees } from './pods/broken-guarantees';
import { certificates, otherAuthority } from './database/certificates';
import { issuedCertificate } from './database/issued-certificate';
import { collation } from './servers/collation';
import { claimPolicy, dataLoss } from './claims/retention-policy';
import { dataPlace } from './servers/data-place';
import { defaults } from './database/defaults';
import { engineSettings } from './servers/engine-settings';
import { engineUpgrade } from './servers/engine-upgrade';
import { failover } from './database/failover';
import { fileOwner } from './servers/file-owner';
import { firstPods } from './servers/first-pods';
import { lastingSettings } from './servers/lasting-settings';
import { missingExtensions } from './database/extensions';
import { changedLocales } from './database/locales';
import { newPublications } from './database/publications';
import { fixedLayout } from './database/fixed-layout';
import { metrics } from './database/metrics';
import { pooledClient } from './database/pooler';
import { harmfulFirstParameters, harmfulParameters, weakerPersistence } from './servers/harmful-parameters';
import { changedParameters } from './servers/parameters';
import { kafkaPasswords } from './database/kafka-passwords';
import { logins } from './database/logins';
import { removedRoles } from './database/removed-roles';
import { newPasswords, rotations } from './database/rotations';
import { unencryptedClients } from './database/unencrypted-clients';
import { waitingCommits } from './database/waiting-commits';
import { secondWriter } from './database/second-writer';
import { continuousBackups } from './database/continuous-backups';
import { dumps, initialData } from './database/dumps';
import { losses } from './database/losses';
import { otherDatabase } from './database/other-database';
import { lostProtection, lostWatch, withoutBackups } from './database/protection';
import { becomesDisposable } from './lifecycle/disposable';
import { isHandedOver, movedObject } from './lifecycle/moved';
import { removedDatabase } from './lifecycle/removed-database';
import { stoppedBackups } from './lifecycle/stopped-backups';
import { automaticRollback } from './programs/rollback';
import { lostItems } from './pods/lost-items';
import { members } from './servers/members';
import { likelyMembers } from './servers/unknown-members';
import { raisedPartition } from './pods/raised-partition';
import { unevenSpread } from './pods/uneven-spread';
import { createdSet, removedSet, renamedSet, withoutNamespace } from './lifecycle/new-and-removed-sets';
import { sharedClusterName } from './database/cluster-name';
import { oldMajority } from './database/old-majority';
import { ownMembers } from './database/own-members';
import { damagedScripts, databasePods } from './database/platform';
import { isForced, refusedCreation, refusedMethod, refusedObject, refusedUpdate } from './lifecycle/refusal';
import { pendingPods, refusedAsBefore, setRollout, stuckSet } from './pods/set-rollout';
import { type Change, objectRule, type Rule } from './rule';
import { setScaling } from './pods/set-scaling';
import { lostSelectors } from './pods/set-selectors';
import { notApplied, recreatedSet } from './lifecycle/sync';
import { lateMigration, staleMigration } from './database/migrations';
import { changedSqlFiles } from './database/sql-files';
import { removedApplier, removedWithContents } from './lifecycle/contents';
import type { ObjectChange } from '../changes/object-change';
import { emptied, lostClaims, missingClaims } from './claims/lost-claims';
import { unusedClaims } from './claims/unused-claims';
import { foreignClaim } from './claims/foreign-claim';
import { changedGrowth } from './claims/growth';
import { grownClaim } from './claims/grown-claim';
import { cronJob, newJob } from './pods/jobs';
import { changedGuards } from './guards/changed';
import { refusedDeletion, weakenedMarker } from './guards/markers';
import { changedPolicy } from './guards/policies';
import { newWorkload } from './lifecycle/new-workload';
import { pinnedVolume } from './claims/pinned-volume';
import { recreatedObject } from './lifecycle/recreated';
import { releasedVolume } from './claims/released-volume';
import { keptClaim, removedClaim, removedWorkload } from './lifecycle/removed';
import { autoscaler, budget, workloadScaling } from './pods/replicas';
import { inPlace, workloadRollout } from './pods/workload-rollout';
import { unbound, unknownClasses } from './claims/unbound';
import { changedResource, unknownChanges } from './operators/changed';
import { createdResource, keptResource, removedResource } from './operators/new-and-removed';
import { withPreparations } from '../recipes/steps';
import { type Consequence, HEADLINES } from '../report';
import { changedFollower, newFollower, returningSource } from './database/followers';
import { contendedClaim } from './claims/contended-claim';
import { configuration, newNeeds, podSecurity, syncOrder } from './pods/dependencies';
import type { SetChange } from '../changes/set-change';
import { deployedRecoveryPoints, volumeBackups, volumeCronJob, volumeService } from './lifecycle/volume-backups';

/**
 * These judge the request itself. If it is refused, the other rules describe the time after the steps that replace it.
 */
const REQUEST_RULES: readonly Rule[] = [
  refusedMethod,
  refusedCreation,
  refusedUpdate,
  objectRule(refusedObject),
  objectRule(({ applied, surroundings }) => lateMigration(applied, surroundings.results)),
  recreatedSet,
  objectRule(recreatedObject),
  notApplied,
  malformedBefore,
];

/** Consequences with the same headline are reported in this order. */
const RULES: readonly Rule[] = [
  ...REQUEST_RULES,

  // Claims and their data.
  objectRule(lostClaims),
  objectRule(removedWithContents),
  emptied,
  dataLoss,
  erasedData,
  secondWriter,
  takenClaim,
  otherDatabase,
  statedGuarantees,
  objectRule(deployedRecoveryPoints),
  changedGuards,
  objectRule(changedPolicy),
  objectRule(weakenedMarker),
  objectRule(refusedDeletion),

  // Servers.
  defaults,
  dataPlace,
  engineUpgrade,
  engineSettings,
  lastingSettings,
  certificates,
  issuedCertificate,
  otherAuthority,
  kafkaPasswords,
  unencryptedClients,
  collation,
  logins,
  removedRoles,
  rotations,
  newPasswords,
  ownMembers,
  oldMajority,
  sharedClusterName,
  fixedLayout,
  missingExtensions,
  changedLocales,
  newPublications,
  fileOwner,
  failover,

  // The protection of data.
  newFollower,
  changedFollower,
  returningSource,
  lostProtection,
  becomesDisposable,
  objectRule(stoppedBackups),
  volumeBackups,
  objectRule(volumeCronJob),
  objectRule(volumeService),
  lostWatch,
  waitingCommits,

  // Pods that do not start, or that nobody reaches.
  lostItems,
  brokenConnections,
  objectRule(missingClaims),
  objectRule(stillNeeded),
  newNeeds,
  objectRule(contendedClaim),
  secondUser,
  stuckSet,
  refusedAsBefore,
  pendingPods,
  unevenSpread,
  podSecurity,
  databasePods,
  damagedScripts,
  syncOrder,
  objectRule(releasedVolume),
  objectRule(unbound),
  unknownClasses,

  // Removed members and objects.
  members,
  likelyMembers,
  firstPods,
  renamedSet,
  removedSet,
  withoutNamespace,
  objectRule(removedWorkload),
  objectRule(removedApplier),
  objectRule(removedClaim),
  objectRule(keptClaim),

  // Rollouts and scaling.
  setRollout,
  raisedPartition,
  objectRule(workloadRollout),
  objectRule(inPlace),
  setScaling,
  objectRule(workloadScaling),
  createdSet,

  // Settings, and the objects around the pods.
  claimPolicy,
  changedGrowth,
  withoutBackups,
  continuousBackups,
  dumps,
  initialData,
  metrics,
  accountsDeployment,
  harmfulParameters,
  weakerPersistence,
  harmfulFirstParameters,
  changedParameters,
  pooledClient,
  objectRule(changedSqlFiles),
  objectRule(({ applied, surroundings }) => staleMigration(applied, surroundings.results)),
  configuration,
  lostSelectors,
  bitnamiImage,
  brokenGuarantees,
  objectRule(autoscaler),
  objectRule(budget),

  // Custom resources of operators.
  objectRule(removedResource),
  objectRule(keptResource),
  objectRule(changedResource),
  objectRule(unknownChanges),
  objectRule(createdResource),

  // Jobs, and edits of claims.
  objectRule(cronJob),
  objectRule(newJob),
  objectRule(pinnedVolume),
  objectRule(foreignClaim),
  objectRule(grownClaim),
];

const applyRules = (rules: readonly Rule[], change: Change): Consequence[] =>
  rules.flatMap((rule) => rule(change) ?? []);

/** These come last, and add what no rule above has said more exactly. */
const GENERAL_RULES = [
  removedDatabase,
  losses,
  leftClaims,
  unusedClaims,
  otherUser,
  otherVersion,
  automaticRollback,
  storageSettings,
  newFindings,
  newRestrictions,
];

function withGeneralRules(rules: readonly Rule[], change: Change): Consequence[] {
  const found = applyRules(rules, change);
  for (const rule of GENERAL_RULES) found.push(...rule(change, found));
  // The command that restarts the pods would bring the harm about.
  const harmsAtRestart = found.some(({ rule, fails }) => fails && ['engine-setting', 'start'].includes(rule));
  const consequences = harmsAtRestart ? found.map(withoutRestart) : found;
  return consequences.map((consequence) => withNamespaceFate(consequence, change));
}

const byHeadline = (a: Consequence, b: Consequence): number =>
  HEADLINES.indexOf(a.headline) - HEADLINES.indexOf(b.headline);

const markAfterSteps = (consequence: Consequence): Consequence => ({ ...consequence, afterSteps: true });

/** The worst first. A refusal comes before those that follow the steps that replace it. */
export function objectConsequences(change: ObjectChange): Consequence[] {
  if (isHandedOver(change.applied, change.surroundings)) return movedObject(change);
  if (change.applied.outcome === 'refused' && !isForced(change)) {
    const later = withGeneralRules(RULES.slice(REQUEST_RULES.length), change).sort(byHeadline);
    return withPreparations([...applyRules(REQUEST_RULES, change), ...later.map(markAfterSteps)]);
  }
  const found = withGeneralRules(RULES, change).sort(byHeadline);
  if (found.some(({ rule, headline }) => rule !== 'finding' || headline !== 'CHANGES')) return found;
  // That a workload is new is said only if there is nothing but suggestions.
  const created = newWorkload(change);
  return created === undefined ? found : [created, ...found];
}

/** Consequences that make others needless. */
const REPLACES: { readonly [Id in Consequence['rule']]?: readonly Consequence['rule'][] } = {
  // It also names the pods and claims of a scale-down.
  quorum: ['scaling', 'members'],
  // All pods stop together, so none has to be restarted.
  defaults: ['failover', 'rollout', 'configuration'],
  failover: ['rollout', 'configuration'],
  certificates: ['rollout', 'configuration'],
  recreated: ['configuration'],
};

/** The worst first; then those that a refused change has after the steps that replace it. */
export function setConsequences(change: SetChange): Consequence[] {
  if (isHandedOver(change.applied, change.surroundings)) return movedObject(change);
  const found = findSetConsequences(change);
  if (change.kind !== 'refused' || change.afterSteps === undefined) return withoutReplaced(found);
  const later = findSetConsequences(change.afterSteps).filter(
    ({ rule }) => !found.some((consequence) => consequence.rule === rule),
  );
  const all = [...found, ...later.map(markAfterSteps)];
  return withPreparations(withoutReplaced(all));
}

function findSetConsequences(change: SetChange): Consequence[] {
  const found = withGeneralRules(RULES, change).sort((a, b) => setRank(a) - setRank(b));
  // Its pods are deleted with it, and not one at a time.
  return found.some(({ rule }) => rule === 'recreated') ? found.filter(({ rule }) => rule !== 'rollout') : found;
}

/** A switch of certificates that passes is an ordinary rollout. */
const replacedBy = ({ rule, fails }: Consequence): readonly Consequence['rule'][] =>
  rule === 'certificates' && !fails ? ['configuration'] : (REPLACES[rule] ?? []);

const withoutReplaced = (all: readonly Consequence[]): Consequence[] =>
  all.filter(({ rule }) => !all.some((other) => replacedBy(other).includes(rule)));

/** If a tool forces the change, the refusal stops nothing. */
const setRank = ({ rule, headline, fails }: Consequence): number =>
  rule === 'recreated' && fails ? -1 : HEADLINES.indexOf(headline);
