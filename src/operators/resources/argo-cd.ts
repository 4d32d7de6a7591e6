/** Argo CD. Sources are files of github.com/argoproj/argo-cd at 37ee0097cf. */
import type { Settings } from '../resource';

export const ARGO_CD: readonly Settings[] = [
  {
    operator: 'Argo CD',
    configMap: 'argocd-rbac-cm',
    fields: [
      {
        paths: ['data.*'],
        effect: 'online',
        says: 'its API server applies the rules of access without a restart',
        source: 'util/rbac/rbac.go:syncUpdate',
      },
    ],
  },
];
