/** The upstream functions that several rows of table.ts name as their source. */

export const HELM_UPDATE = 'Helm, pkg/kube/client.go:update';
export const HELM_HOOKS = 'Helm, pkg/action/hooks.go:execHook';
export const HELM_UNINSTALL = 'Helm, pkg/action/uninstall.go:deleteRelease';
export const FLUX_DELETE = 'fluxcd/pkg, ssa/manager_delete.go:Delete';
export const FLUX_APPLY = 'fluxcd/pkg, ssa/manager_apply.go:ApplyAll';
export const FLUX_FINALIZE = 'kustomize-controller, kustomization_controller.go:finalizerShouldDeleteResources';
export const FLUX_TARGET = 'helm-controller, internal/action/verify.go:ReleaseTargetChanged';
export const FLUX_RELEASE = 'helm-controller, internal/reconcile/atomic_release.go:actionForState';
export const FLUX_RELEASE_DELETE = 'helm-controller, helmrelease_controller.go:reconcileDelete';
export const ARGO_PRUNE = 'Argo CD, gitops-engine/pkg/sync/sync_context.go:pruneObject';
export const ARGO_APPLY = 'Argo CD, gitops-engine/pkg/sync/sync_context.go:applyObject';
export const ARGO_HOOKS = 'Argo CD, gitops-engine/pkg/sync/hook';
export const ARGO_DELETE = 'Argo CD, controller/appcontroller.go:shouldBeDeleted';
export const ARGO_FINALIZE = 'Argo CD, controller/appcontroller.go:finalizeApplicationDeletion';
export const ARGO_SET = 'Argo CD, applicationset/controllers/applicationset_controller.go';
