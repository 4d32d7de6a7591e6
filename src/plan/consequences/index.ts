/** The rules that look for consequences of a change, and those that they find for one set. */
import { accountsDeployment } from './accounts-deployment';
import { bitnamiImage } from './bitnami-image';
import { brokenGuarantees } from './broken-guarantees';
import { certificates } from './certificates';
import { collation } from './collation';
import { claimPolicy, dataLoss } from './data-loss';
import { dataPlace } from './data-place';
import { defaults } from './defaults';
import { engineSettings } from './engine-settings';
import { engineUpgrade } from './engine-upgrade';
import { failover } from './failover';
import { fileOwner } from './file-owner';
import { firstPods } from './first-pods';
import { lastingSettings } from './lasting-settings';
import { logins } from './logins';
import { losses } from './losses';
import { lostItems } from './lost-items';
import { members } from './members';
import { created, removed, renamed, withoutNamespace } from './new-and-removed-sets';
import { ownMembers } from './own-members';
import { damagedScripts, databasePods, lostClients } from './platform';
import { refusedCreation, refusedUpdate } from './refusal';
import { pending, rollout, stuck } from './rollout';
import type { Rule } from './rule';
import { scaling } from './scaling';
import { configuration, podSecurity, reach, syncOrder } from './surroundings';
import { notApplied, recreated } from './sync';
import { withPreparations } from '../recipes/steps';
import type { Consequence } from '../report';
import { HEADLINES } from '../report';
import type { SetChange } from '../set-change';

/** Consequences with the same headline are reported in this order. */
const RULES: readonly Rule[] = [
  refusedCreation,
  refusedUpdate,
  recreated,
  dataLoss,
  dataPlace,
  engineUpgrade,
  engineSettings,
  lastingSettings,
  certificates,
  collation,
  logins,
  ownMembers,
  fileOwner,
  failover,
  lostItems,
  stuck,
  pending,
  podSecurity,
  databasePods,
  damagedScripts,
  lostClients,
  syncOrder,
  members,
  firstPods,
  renamed,
  removed,
  withoutNamespace,
  notApplied,
  rollout,
  scaling,
  created,
  claimPolicy,
  losses,
  defaults,
  accountsDeployment,
  configuration,
  reach,
  bitnamiImage,
  brokenGuarantees,
];

/** Consequences that make others needless. */
const REPLACES: { readonly [Id in Consequence['rule']]?: readonly Consequence['rule'][] } = {
  // It also names the pods and claims of a scale-down.
  quorum: ['scaling'],
  // All pods stop together, so none has to be restarted.
  failover: ['rollout', 'configuration'],
  certificates: ['rollout', 'configuration'],
  recreated: ['configuration'],
};

/** The worst first; then those that a refused change has after the steps that replace it. */
export function consequencesOf(change: SetChange): Consequence[] {
  const found = consequencesNow(change);
  if (change.kind !== 'refused' || change.afterSteps === undefined) return withoutReplaced(found);
  const later = consequencesNow(change.afterSteps).filter(({ rule }) => !found.some((each) => each.rule === rule));
  const all = [...found, ...later.map((each) => ({ ...each, afterSteps: true as const }))];
  return withPreparations(withoutReplaced(all));
}

function consequencesNow(change: SetChange): Consequence[] {
  const found = RULES.flatMap((rule) => rule(change) ?? []).sort((a, b) => rankOf(a) - rankOf(b));
  // Its pods are deleted with it, and not one at a time.
  return found.some(({ rule }) => rule === 'recreated') ? found.filter(({ rule }) => rule !== 'rollout') : found;
}

const withoutReplaced = (all: readonly Consequence[]): Consequence[] =>
  all.filter(({ rule }) => !all.some((other) => REPLACES[other.rule]?.includes(rule)));

/** If a tool forces the change, the refusal stops nothing. */
const rankOf = ({ rule, headline, fails }: Consequence): number =>
  rule === 'recreated' && fails ? -1 : HEADLINES.indexOf(headline);
