/** The variables that Argo CD fills into values files and parameters (docs/user-guide/build-environment.md). */
import type { ApplicationSpec, ArgoSource } from '../../manifest/api/types';

/** Stands for the commit, and is the same in both versions. */
const REVISION = 'abcdef0123'.repeat(4);

export function withBuildVariables(source: ArgoSource, name: string, spec: ApplicationSpec): ArgoSource {
  if (source.helm === undefined) return source;
  const variables = new Map(
    Object.entries({
      $: '$',
      ARGOCD_APP_NAME: name,
      ARGOCD_APP_NAMESPACE: spec.destination?.namespace,
      ARGOCD_APP_PROJECT_NAME: spec.project,
      ARGOCD_APP_REVISION: REVISION,
      ARGOCD_APP_REVISION_SHORT: REVISION.slice(0, 7),
      ARGOCD_APP_REVISION_SHORT_8: REVISION.slice(0, 8),
      ARGOCD_APP_SOURCE_PATH: source.path,
      ARGOCD_APP_SOURCE_REPO_URL: source.repoURL,
      ARGOCD_APP_SOURCE_TARGET_REVISION: source.targetRevision,
    }),
  );
  // Another name stays: it can be the `ref` of a source.
  const fill = (text: string): string =>
    text.replace(/\$(?:\{(\w+)\}|(\w+|\$))/g, (whole, braced, bare) => variables.get(braced ?? bare) ?? whole);
  const { valueFiles = [], parameters = [] } = source.helm;
  const filled = parameters.map((parameter) => ({ ...parameter, value: fill(String(parameter.value ?? '')) }));
  return { ...source, helm: { ...source.helm, valueFiles: valueFiles.map(fill), parameters: filled } };
}
