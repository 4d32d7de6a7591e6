apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: wiki, namespace: argocd}
spec:
  project: default
  source: {repoURL: https://git.example.com/platform.git, targetRevision: main, path: apps/wiki}
  destination: {name: in-cluster, namespace: wiki}
  syncPolicy:
    automated: {prune: true}
    syncOptions: [CreateNamespace=true]
