/** The rows of table.ts that say how a tool applies an object, and what the tool does if the API server refuses it. */
import {
  argoMark,
  argoOption,
  type Condition,
  deletedBetweenRuns,
  either,
  fluxMark,
  hook,
  not,
  ofKind,
  setting,
  settings,
} from './conditions';
import { ARGO, HELM, HELM_RELEASE, HELMFILE, KUSTOMIZATION, type Row } from './row';
import { ARGO_APPLY, ARGO_HOOKS, FLUX_APPLY, FLUX_RELEASE, HELM_HOOKS, HELM_UPDATE } from './sources';
import { helmReleaseSpec } from '../../manifest/applier';
import { ARGO_HOOK, HELM_HOOK } from '../../manifest/sync-step';

const ARGO_FORCE = argoMark('Force=true', 'wanted', 'live');
const ARGO_REPLACE = either(argoMark('Replace=true', 'wanted', 'live'), argoOption('Replace=true'));
export const ARGO_SERVER_SIDE = either(
  argoMark('ServerSideApply=true', 'wanted'),
  argoOption('ServerSideApply=true', 'wanted'),
);
const ARGO_SYNC_HOOK = either(
  hook(ARGO_HOOK, 'wanted', /^(?:Pre|Post)?Sync$/, `\`${ARGO_HOOK}\` for a phase of a sync`),
  hook(HELM_HOOK, 'wanted', /^(?:pre|post)-(?:install|upgrade)$/, `\`${HELM_HOOK}\` for an install or an upgrade`),
);
const HELM_UPGRADE_HOOK = hook(HELM_HOOK, 'wanted', /-upgrade$/, `\`${HELM_HOOK}\` for an upgrade`);
const WAS_NO_HOOK = not(hook(HELM_HOOK, 'live'), 'the live object is no hook');

export const SYNCED: readonly Row<'synced'>[] = [
  {
    id: 'helm-upgrade-hook',
    tools: HELM,
    when: [HELM_UPGRADE_HOOK, deletedBetweenRuns(HELM_HOOK)],
    effect: 'recreates',
    source: HELM_HOOKS,
  },
  {
    id: 'helm-becomes-hook',
    tools: HELM,
    when: [hook(HELM_HOOK, 'wanted'), not(HELM_UPGRADE_HOOK, 'not for an upgrade'), WAS_NO_HOOK],
    effect: 'drops',
    source: HELM_UPDATE,
  },
  {
    id: 'helm-other-hook',
    tools: HELM,
    when: [hook(HELM_HOOK, 'wanted'), not(HELM_UPGRADE_HOOK, 'not for an upgrade')],
    effect: 'skips',
    source: HELM_HOOKS,
  },
  { id: 'helmfile-force', tools: HELMFILE, when: [setting('force', true)], effect: 'replaces', source: HELM_UPDATE },
  {
    id: 'flux-skips',
    tools: KUSTOMIZATION,
    when: [
      either(
        fluxMark('reconcile', 'disabled', 'wanted'),
        fluxMark('ssa', 'Ignore', 'wanted'),
        fluxMark('ssa', 'IfNotPresent', 'wanted'),
      ),
    ],
    effect: 'skips',
    source: FLUX_APPLY,
  },
  {
    id: 'argo-becomes-hook',
    tools: ARGO,
    when: [
      hook(HELM_HOOK, 'wanted', /^(?!crd-install$)/),
      not(either(ARGO_SYNC_HOOK, hook(ARGO_HOOK, 'wanted')), 'not for an install or an upgrade'),
      WAS_NO_HOOK,
    ],
    effect: 'drops',
    source: 'Argo CD, gitops-engine/pkg/sync/reconcile.go:splitHooks',
  },
  {
    id: 'argo-skips',
    tools: ARGO,
    when: [
      either(hook(ARGO_HOOK, 'wanted'), hook(HELM_HOOK, 'wanted', /^(?!crd-install$)/)),
      not(ARGO_SYNC_HOOK, 'not for a sync, such as `Skip` or `pre-delete`'),
    ],
    effect: 'skips',
    source: ARGO_HOOKS,
  },
  {
    id: 'argo-hook',
    tools: ARGO,
    when: [ARGO_SYNC_HOOK, deletedBetweenRuns(ARGO_HOOK, HELM_HOOK)],
    effect: 'recreates',
    source: ARGO_HOOKS,
  },
  {
    id: 'argo-force-replace',
    tools: ARGO,
    when: [ARGO_FORCE, ARGO_REPLACE, not(ofKind('CustomResourceDefinition', 'Namespace'), 'no CRD or Namespace')],
    effect: 'recreates',
    source: ARGO_APPLY,
  },
  { id: 'argo-replace', tools: ARGO, when: [ARGO_REPLACE], effect: 'replaces', source: ARGO_APPLY },
  {
    id: 'argo-force-server-side',
    tools: ARGO,
    when: [ARGO_FORCE, ARGO_SERVER_SIDE],
    effect: 'fails',
    rest: 'the sync fails: Argo CD cannot force a server-side apply',
    advice: 'remove Force=true from the manifest, and from the object in the cluster if it has it',
    source: ARGO_APPLY,
  },
];

/** Without retries, a failure is remediated only on request (helm-controller, api/v2/helmrelease_types.go). */
const remediates = (action: 'install' | 'upgrade'): Condition =>
  settings(
    `\`${action}.remediation\` has \`retries\` or \`remediateLastFailure: true\`, ` +
      `and \`${action}.strategy\` is not \`RetryOnFailure\``,
    '',
    (applier) => {
      const { strategy, remediation = {} } = helmReleaseSpec(applier)[action] ?? {};
      const { retries = 0, remediateLastFailure = false } = remediation;
      return strategy?.name !== 'RetryOnFailure' && (retries !== 0 || remediateLastFailure);
    },
  );

export const INSTALL: readonly Row<'install'>[] = [
  {
    id: 'release-install-remediation',
    tools: HELM_RELEASE,
    when: [remediates('install')],
    effect: 'uninstalls',
    rest: 'the install fails, and Flux uninstalls after it: that also deletes objects that the release has taken over',
    advice: 'write install.strategy.name: RetryOnFailure',
    source: FLUX_RELEASE,
    isRead: true,
  },
  {
    id: 'helm-install-refused',
    tools: HELM,
    when: [],
    effect: 'fails',
    rest: 'the install fails',
    source: 'Helm, pkg/action/install.go:performInstall',
  },
];

export const REFUSED: readonly Row<'refused'>[] = [
  {
    id: 'release-remediation-uninstalls',
    tools: HELM_RELEASE,
    when: [setting('spec.upgrade.remediation.strategy', 'uninstall'), remediates('upgrade')],
    effect: 'uninstalls',
    advice: 'remove upgrade.remediation.strategy: uninstall',
    source: FLUX_RELEASE,
    isRead: true,
  },
  {
    id: 'release-rolls-back',
    tools: HELM_RELEASE,
    when: [remediates('upgrade')],
    effect: 'fails',
    rest: 'the upgrade fails, and Flux rolls the release back',
    source: FLUX_RELEASE,
    isRead: true,
  },
  {
    id: 'helm-refused',
    tools: HELM,
    when: [],
    effect: 'fails',
    rest: 'the upgrade fails: Helm updates the other objects, and deletes none yet',
    source: HELM_UPDATE,
  },
  {
    id: 'flux-force',
    tools: KUSTOMIZATION,
    when: [either(fluxMark('force', 'enabled', 'wanted', 'live'), setting('spec.force', true))],
    effect: 'recreates',
    source: FLUX_APPLY,
  },
  {
    id: 'flux-refused',
    tools: KUSTOMIZATION,
    when: [],
    effect: 'fails',
    rest: 'the dry run fails, so Flux does not apply the other objects either',
    source: FLUX_APPLY,
  },
  {
    id: 'argo-force',
    tools: ARGO,
    when: [ARGO_FORCE, not(ARGO_SERVER_SIDE, 'no `ServerSideApply=true`')],
    effect: 'recreates',
    source: ARGO_APPLY,
  },
  {
    id: 'argo-refused',
    tools: ARGO,
    when: [],
    effect: 'fails',
    rest: 'the sync fails: Argo CD applies the other objects of this wave, and no later ones',
    source: ARGO_APPLY,
  },
];

export const LARGE: readonly Row<'large'>[] = [
  { id: 'helm-large', tools: HELM, when: [], effect: 'applies', source: HELM_UPDATE },
  { id: 'flux-large', tools: KUSTOMIZATION, when: [], effect: 'applies', source: FLUX_APPLY },
  {
    id: 'argo-large',
    tools: ARGO,
    when: [either(ARGO_SERVER_SIDE, ARGO_REPLACE)],
    effect: 'applies',
    source: ARGO_APPLY,
  },
];
