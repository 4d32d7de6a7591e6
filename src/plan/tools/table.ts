/**
 * The objects that each tool creates, replaces, prunes, uninstalls and keeps. For one tool and one event, the first
 * row whose conditions are all met decides. docs/reference/tools.md is generated from the rows, and test/tools has a
 * trial with the real tool for each.
 */
import {
  argoMark,
  argoOption,
  automatedSyncOf,
  type Condition,
  deletedBetweenRuns,
  either,
  fluxMark,
  helmKeep,
  hook,
  not,
  ofKind,
  releaseChange,
  setting,
  settings,
  type Situation,
} from './conditions';
import { typed } from '../../manifest/api/typed';
import { type Applier, helmReleaseSpec, type Tool } from '../../manifest/applier';
import { ARGO_OPTIONS, FLUX_MARKS, HELM_KEEP } from '../../manifest/keep-marks';
import { metadataOf } from '../../manifest/metadata';
import { ARGO_HOOK, HELM_HOOK } from '../../manifest/sync-step';

/** The objects of an ApplicationSet are its Applications, and it has rules of its own for them. */
export type Controller = Tool | 'ApplicationSet';

/** The events, each with its possible effects. */
export interface Effects {
  /** The new manifests lack an object. */
  readonly dropped: 'keeps' | 'deletes';
  /** The Kustomization, HelmRelease, Application or entry of a helmfile is removed. */
  readonly removed: 'leaves' | 'uninstalls';
  /** It stays, with other settings. */
  readonly reconfigured: 'uninstalls' | 'fails';
  /** All objects are uninstalled: the event of each of them. */
  readonly uninstalled: 'keeps' | 'deletes';
  /** An object is in both versions. Without a row, it is updated. */
  readonly synced: 'drops' | 'skips' | 'recreates' | 'replaces' | 'fails';
  /** The API server answers an update with Invalid. */
  readonly refused: 'recreates' | 'uninstalls' | 'fails';
  /** The API server refuses an object while a release is installed. */
  readonly install: 'uninstalls' | 'fails';
  /** An object is larger than the annotation of client-side `kubectl apply` may be. Without a row, it is refused. */
  readonly large: 'applies';
}

export type Event = keyof Effects;

export interface Row<E extends Event = Event> {
  readonly id: string;
  readonly tools: readonly Controller[];
  readonly when: readonly Condition[];
  readonly effect: Effects[E];
  /** The case in which an object that is kept is deleted after all. */
  readonly unless?: string;
  /** The way to prevent the effect. */
  readonly advice?: string;
  /** The annotation, as `KEY=VALUE`, that prevents the effect if kubectl sets it on the live object. */
  readonly annotate?: string;
  /** The consequences for the other objects. */
  readonly rest?: string;
  readonly source: string;
  /** The decision was read in the source, and no test runs the controller that makes it. */
  readonly isRead?: true;
}

const ARGO: readonly Controller[] = ['Argo CD'];
const KUSTOMIZATION: readonly Controller[] = ['Flux Kustomization'];
const HELM_RELEASE: readonly Controller[] = ['Flux HelmRelease'];
const HELMFILE: readonly Controller[] = ['Helm'];
/** helm-controller upgrades and uninstalls with Helm's library. */
const HELM: readonly Controller[] = ['Helm', 'Flux HelmRelease'];

const HELM_UPDATE = 'Helm, pkg/kube/client.go:update';
const HELM_HOOKS = 'Helm, pkg/action/hooks.go:execHook';
const HELM_UNINSTALL = 'Helm, pkg/action/uninstall.go:deleteRelease';
const FLUX_DELETE = 'fluxcd/pkg, ssa/manager_delete.go:Delete';
const FLUX_APPLY = 'fluxcd/pkg, ssa/manager_apply.go:ApplyAll';
const FLUX_FINALIZE = 'kustomize-controller, kustomization_controller.go:finalizerShouldDeleteResources';
const FLUX_TARGET = 'helm-controller, internal/action/verify.go:ReleaseTargetChanged';
const FLUX_RELEASE = 'helm-controller, internal/reconcile/atomic_release.go:actionForState';
const FLUX_RELEASE_DELETE = 'helm-controller, helmrelease_controller.go:reconcileDelete';
const ARGO_PRUNE = 'Argo CD, gitops-engine/pkg/sync/sync_context.go:pruneObject';
const ARGO_APPLY = 'Argo CD, gitops-engine/pkg/sync/sync_context.go:applyObject';
const ARGO_HOOKS = 'Argo CD, gitops-engine/pkg/sync/hook';
const ARGO_DELETE = 'Argo CD, controller/appcontroller.go:shouldBeDeleted';
const ARGO_FINALIZE = 'Argo CD, controller/appcontroller.go:finalizeApplicationDeletion';
const ARGO_SET = 'Argo CD, applicationset/controllers/applicationset_controller.go';

const mergeFirst = (mark: string, tool: string): string =>
  `merge the annotation ${mark} first, and wait until ${tool} has applied it`;

/** Flux deletes in one way, whether it prunes or the Kustomization is removed. */
const fluxDeletion = <E extends 'dropped' | 'uninstalled'>(event: E): Row<E>[] =>
  (
    [
      { id: 'prune-disabled', when: [fluxMark('prune', 'disabled', 'live')], effect: 'keeps' },
      {
        id: 'not-reconciled',
        when: [either(fluxMark('reconcile', 'disabled', 'live'), fluxMark('ssa', 'Ignore', 'live'))],
        effect: 'keeps',
        unless: 'Flux does not apply this annotation itself: if the live object lacks it, Flux deletes it',
      },
      {
        id: 'deletes',
        when: [],
        effect: 'deletes',
        advice: mergeFirst(`${FLUX_MARKS}/prune: disabled`, 'Flux'),
      },
    ] as const
  ).map((row) => ({ ...row, id: `flux-${event}-${row.id}`, tools: KUSTOMIZATION, source: FLUX_DELETE }));

const DROPPED: readonly Row<'dropped'>[] = [
  { id: 'kubectl-dropped', tools: ['kubectl'], when: [], effect: 'keeps', source: 'kubectl apply, without --prune' },
  {
    id: 'helm-dropped-keep',
    tools: HELM,
    when: [helmKeep('(live)')],
    effect: 'keeps',
    source: HELM_UPDATE,
  },
  { id: 'helm-dropped-hook', tools: HELM, when: [hook(HELM_HOOK, 'live')], effect: 'keeps', source: HELM_HOOKS },
  { id: 'helm-dropped', tools: HELM, when: [], effect: 'deletes', annotate: `${HELM_KEEP}=keep`, source: HELM_UPDATE },
  {
    id: 'flux-prune-false',
    tools: KUSTOMIZATION,
    when: [setting('spec.prune', false)],
    effect: 'keeps',
    source: 'kustomize-controller, kustomization_controller.go:prune',
    isRead: true,
  },
  ...fluxDeletion('dropped'),
  {
    id: 'argo-prune-false',
    tools: ARGO,
    when: [either(argoMark('Prune=false', 'live'), argoOption('Prune=false', 'live'))],
    effect: 'keeps',
    source: ARGO_PRUNE,
  },
  {
    id: 'argo-dropped-hook',
    tools: ARGO,
    when: [either(hook(ARGO_HOOK, 'live', /^(?!Skip$)/), hook(HELM_HOOK, 'live', /^(?!crd-install$)/))],
    effect: 'keeps',
    source: ARGO_HOOKS,
  },
  {
    id: 'argo-no-automated-pruning',
    tools: ARGO,
    when: [
      settings(
        'no automated sync with `prune: true`',
        'no automated pruning',
        (applier) => automatedSyncOf(applier)?.prune !== true,
      ),
    ],
    effect: 'keeps',
    unless: 'the first sync with pruning deletes it',
    source: ARGO_PRUNE,
  },
  {
    id: 'argo-dropped',
    tools: ARGO,
    when: [],
    effect: 'deletes',
    advice: mergeFirst(`${ARGO_OPTIONS}: Prune=false`, 'Argo CD'),
    source: ARGO_PRUNE,
  },
  {
    id: 'set-deletes-none',
    tools: ['ApplicationSet'],
    when: [setting('spec.syncPolicy.applicationsSync', 'create-only', 'create-update')],
    effect: 'keeps',
    unless: 'an ApplicationSet controller that is started with --policy deletes it',
    source: ARGO_SET,
  },
  { id: 'set-dropped', tools: ['ApplicationSet'], when: [], effect: 'deletes', source: ARGO_SET },
];

const finalizersOf = (applier: Applier): readonly string[] => metadataOf(applier.object).finalizers ?? [];

/** The controller adds the finalizer only if the template has none (applicationset/utils/utils.go). */
const getsFinalizersFromSet = (applier: Applier): boolean =>
  applier.parent?.object.kind === 'ApplicationSet' && finalizersOf(applier).length === 0;

const REMOVED: readonly Row<'removed'>[] = [
  { id: 'helmfile-removed', tools: HELMFILE, when: [], effect: 'leaves', source: 'helmfile, pkg/app/app.go:sync' },
  {
    id: 'release-suspended',
    tools: HELM_RELEASE,
    when: [setting('spec.suspend', true)],
    effect: 'leaves',
    source: FLUX_RELEASE_DELETE,
    isRead: true,
  },
  {
    id: 'release-removed',
    tools: HELM_RELEASE,
    when: [],
    effect: 'uninstalls',
    source: FLUX_RELEASE_DELETE,
    isRead: true,
  },
  {
    id: 'flux-orphan',
    tools: KUSTOMIZATION,
    when: [either(setting('spec.suspend', true), setting('spec.deletionPolicy', 'Orphan'))],
    effect: 'leaves',
    source: FLUX_FINALIZE,
    isRead: true,
  },
  {
    id: 'flux-mirror-prune',
    tools: KUSTOMIZATION,
    when: [
      setting('spec.prune', false),
      not(setting('spec.deletionPolicy', 'Delete', 'WaitForTermination'), 'no `deletionPolicy` that deletes'),
    ],
    effect: 'leaves',
    source: FLUX_FINALIZE,
    isRead: true,
  },
  {
    id: 'flux-removed',
    tools: KUSTOMIZATION,
    when: [],
    effect: 'uninstalls',
    advice: 'merge deletionPolicy: Orphan for the Kustomization first',
    source: FLUX_FINALIZE,
    isRead: true,
  },
  {
    id: 'set-preserves',
    tools: ARGO,
    when: [
      settings(
        'its ApplicationSet has `preserveResourcesOnDeletion: true`, and no finalizers in the template',
        'preserveResourcesOnDeletion: true',
        (applier) =>
          getsFinalizersFromSet(applier) &&
          typed(applier.parent?.object, 'ApplicationSet').spec?.syncPolicy?.preserveResourcesOnDeletion === true,
      ),
    ],
    effect: 'leaves',
    source: ARGO_SET,
  },
  {
    id: 'set-adds-finalizer',
    tools: ARGO,
    when: [settings('its ApplicationSet has no finalizers in the template', '', getsFinalizersFromSet)],
    effect: 'uninstalls',
    advice: 'merge preserveResourcesOnDeletion: true for the ApplicationSet first',
    source: ARGO_SET,
  },
  {
    id: 'argo-no-finalizer',
    tools: ARGO,
    when: [
      settings(
        'no finalizer `resources-finalizer.argocd.argoproj.io`',
        'no resources finalizer',
        (applier) =>
          !finalizersOf(applier).some(
            (candidate) => candidate.split('/')[0] === 'resources-finalizer.argocd.argoproj.io',
          ),
      ),
    ],
    effect: 'leaves',
    source: ARGO_FINALIZE,
  },
  {
    id: 'argo-removed',
    tools: ARGO,
    when: [],
    effect: 'uninstalls',
    advice: 'merge the Application without its finalizer first',
    source: ARGO_FINALIZE,
  },
  { id: 'set-removed', tools: ['ApplicationSet'], when: [], effect: 'uninstalls', source: ARGO_SET },
];

const otherTarget = (id: string, when: readonly Condition[], advice: string): Row<'reconfigured'> => ({
  id,
  tools: HELM_RELEASE,
  when,
  effect: 'uninstalls',
  advice,
  source: FLUX_TARGET,
  isRead: true,
});

const RECONFIGURED: readonly Row<'reconfigured'>[] = [
  {
    id: 'helmfile-not-installed',
    tools: HELMFILE,
    when: [setting('installed', false)],
    effect: 'uninstalls',
    source: 'helmfile, pkg/state/state.go:DetectReleasesToBeDeletedForSync',
  },
  {
    id: 'helmfile-other-owner',
    tools: HELMFILE,
    when: [
      either(releaseChange('name', 'its name'), releaseChange('namespace', 'its namespace')),
      not(setting('takeOwnership', true), 'no `takeOwnership: true`'),
    ],
    effect: 'fails',
    rest: 'the old release stays installed, and Helm refuses to install another one with its objects',
    advice: 'keep the name and the namespace of the release',
    source: 'Helm, pkg/action/validate.go:existingResourceConflict',
  },
  otherTarget('release-namespace', [releaseChange('namespace', 'its namespace')], 'keep the old targetNamespace'),
  otherTarget('release-name', [releaseChange('name', 'its name')], 'write the old name as releaseName'),
  otherTarget(
    'release-storage',
    [releaseChange('storageNamespace', 'its storageNamespace')],
    'keep the old storageNamespace',
  ),
  otherTarget(
    'release-chart',
    [
      releaseChange('chart', 'the name of its chart'),
      not(setting('spec.upgrade.chartNameChangeStrategy', 'InPlaceUpdate'), 'not with `InPlaceUpdate`'),
    ],
    'write upgrade.chartNameChangeStrategy: InPlaceUpdate',
  ),
];

const UNINSTALLED: readonly Row<'uninstalled'>[] = [
  {
    id: 'helm-uninstalled-keep',
    tools: HELM,
    when: [helmKeep('in the manifest of the last upgrade, even a failed one')],
    effect: 'keeps',
    source: HELM_UNINSTALL,
  },
  {
    id: 'helm-uninstalled-hook',
    tools: HELM,
    when: [hook(HELM_HOOK, 'live')],
    effect: 'keeps',
    source: HELM_UNINSTALL,
  },
  {
    id: 'helm-uninstalled',
    tools: HELM,
    when: [],
    effect: 'deletes',
    advice:
      `first upgrade the release with values or a post-renderer that add the annotation ${HELM_KEEP}: keep. ` +
      'kubectl annotate does not help: Helm uninstalls by its stored manifest',
    source: HELM_UNINSTALL,
  },
  ...fluxDeletion('uninstalled'),
  {
    id: 'argo-delete-false',
    tools: ARGO,
    when: [either(argoMark('Delete=false', 'live'), argoOption('Delete=false', 'live'))],
    effect: 'keeps',
    source: ARGO_DELETE,
  },
  { id: 'argo-helm-keep', tools: ARGO, when: [helmKeep('(live)')], effect: 'keeps', source: ARGO_DELETE },
  {
    id: 'argo-definition',
    tools: ARGO,
    when: [ofKind('CustomResourceDefinition')],
    effect: 'keeps',
    source: ARGO_DELETE,
  },
  {
    id: 'argo-uninstalled',
    tools: ARGO,
    when: [],
    effect: 'deletes',
    advice: mergeFirst(`${ARGO_OPTIONS}: Delete=false`, 'Argo CD'),
    source: ARGO_DELETE,
  },
  { id: 'set-uninstalled', tools: ['ApplicationSet'], when: [], effect: 'deletes', source: ARGO_SET },
];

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

const SYNCED: readonly Row<'synced'>[] = [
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

const INSTALL: readonly Row<'install'>[] = [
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

const REFUSED: readonly Row<'refused'>[] = [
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

const LARGE: readonly Row<'large'>[] = [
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

export const TABLE: { readonly [E in Event]: readonly Row<E>[] } = {
  synced: SYNCED,
  refused: REFUSED,
  install: INSTALL,
  large: LARGE,
  dropped: DROPPED,
  removed: REMOVED,
  reconfigured: RECONFIGURED,
  uninstalled: UNINSTALLED,
};

export interface Decision<E extends Event> extends Row<E> {
  readonly tool: Controller;
  /** The marks and settings that decide, as they are written. Empty for the default of the tool. */
  readonly reason: string;
}

export function decide<E extends Event>(event: E, tool: Controller, situation: Situation): Decision<E> | undefined {
  for (const row of TABLE[event]) {
    if (!row.tools.includes(tool)) continue;
    const found = row.when.map(({ find }) => find(situation));
    if (!found.includes(undefined))
      return { ...row, tool, reason: found.filter((candidate) => candidate !== '').join(' and ') };
  }
  return undefined;
}

export const controllerOf = (applier: Applier): Controller =>
  applier.object.kind === 'ApplicationSet' ? 'ApplicationSet' : applier.tool;
