/** The rows of table.ts that say whether a tool deletes an object, or uninstalls all objects. */
import {
  argoMark,
  argoOption,
  automatedSyncOf,
  type Condition,
  either,
  fluxMark,
  helmKeep,
  hook,
  not,
  ofKind,
  releaseChange,
  setting,
  settings,
} from './conditions';
import { ARGO, HELM, HELM_RELEASE, HELMFILE, KUSTOMIZATION, type Row } from './row';
import {
  ARGO_DELETE,
  ARGO_FINALIZE,
  ARGO_HOOKS,
  ARGO_PRUNE,
  ARGO_SET,
  FLUX_DELETE,
  FLUX_FINALIZE,
  FLUX_RELEASE_DELETE,
  FLUX_TARGET,
  HELM_HOOKS,
  HELM_UNINSTALL,
  HELM_UPDATE,
} from './sources';
import { typed } from '../../manifest/api/typed';
import type { Applier } from '../../manifest/applier';
import { ARGO_OPTIONS, FLUX_MARKS, HELM_KEEP } from '../../manifest/keep-marks';
import { metadataOf } from '../../manifest/metadata';
import { ARGO_HOOK, HELM_HOOK } from '../../manifest/sync-step';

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

export const DROPPED: readonly Row<'dropped'>[] = [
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

export const REMOVED: readonly Row<'removed'>[] = [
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

export const RECONFIGURED: readonly Row<'reconfigured'>[] = [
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

export const UNINSTALLED: readonly Row<'uninstalled'>[] = [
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
