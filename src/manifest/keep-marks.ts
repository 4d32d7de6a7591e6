/** The annotations with which a tool keeps an object that its manifests no longer have. See plan/tools/table.ts. */

export const HELM_KEEP = 'helm.sh/resource-policy';
export const ARGO_OPTIONS = 'argocd.argoproj.io/sync-options';
export const FLUX_MARKS = 'kustomize.toolkit.fluxcd.io';

export const KEEP_MARKS = {
  argo: { [ARGO_OPTIONS]: 'Prune=false,Delete=false' },
  helm: { [HELM_KEEP]: 'keep' },
  flux: { [`${FLUX_MARKS}/prune`]: 'disabled' },
} as const;

/** Without it, a kept object that Argo CD still tracks leaves the Application out of sync. */
export const ARGO_IGNORES = { 'argocd.argoproj.io/compare-options': 'IgnoreExtraneous' } as const;

/** Argo CD, Flux and Helm keep such an object when it leaves the manifests, and when they uninstall them. */
export const KEPT = { ...ARGO_IGNORES, ...KEEP_MARKS.argo, ...KEEP_MARKS.helm, ...KEEP_MARKS.flux } as const;
