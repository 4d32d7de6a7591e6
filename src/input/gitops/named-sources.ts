/** All sources that the files of a repository name, as they are written. */
import { posix } from 'path';
import { argoSource, declaredSources } from './argo-application';
import { FLUX_SOURCES, gitSource, ociChart, repositoryChart } from './flux-source';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { apiGroup } from '../../manifest/registered';
import type { Source } from '../fetch/source';
import { repositorySource } from '../helmfile/releases';
import { DEPENDENCY_FILES, dependencySource } from '../charts/copy';
import { isRemote } from '../kustomize/kustomization';
import { chartEntries, entrySource } from '../kustomize/charts';
import { remoteOf } from '../kustomize/remotes';
import type { Layout } from '../units/layout';
import type { Reader } from '../units/reader';

/** URLs in other fields, such as in the values of a chart, are not sources. */
export function namedSources({ kustomizations, charts, helmfiles, manifests }: Layout, reader: Reader): Source[] {
  const { objectsAt, textAt, parser } = reader;
  return [
    ...manifests
      .filter((path) => /source\.toolkit\.fluxcd\.io\/|repoURL/.test(textAt(path)!))
      .flatMap(objectsAt)
      .flatMap(sourcesIn),
    ...[...kustomizations.values()].flatMap((kustomization) => [
      ...kustomization.parts.filter(isRemote).map((reference) => remoteOf(reference).source),
      ...chartEntries(kustomization, reader).flatMap((entry) => entrySource(entry) ?? []),
    ]),
    ...[...charts.keys()]
      .flatMap((folder) => DEPENDENCY_FILES.flatMap(([name]) => objectsAt(posix.join(folder, name))))
      .flatMap((chart) => typed(chart, 'ChartFile').dependencies ?? [])
      .flatMap((dependency) => dependencySource(dependency) ?? []),
    // The rest of a helmfile can be a template.
    ...helmfiles
      .flatMap((path) => textAt(path)!.match(/^repositories:.*(?:\r?\n(?:[ #-].*)?)*/gm) ?? [])
      .flatMap(parser.objectsIn)
      .flatMap((state) => typed(state, 'Helmfile').repositories ?? [])
      .map((repository) => repositorySource(repository, '', '')),
  ];
}

function sourcesIn(raw: JsonObject): Source[] {
  const { apiVersion, kind, items = [] } = typed(raw, 'KubernetesList');
  if (kind?.endsWith('List')) return items.flatMap(sourcesIn);
  const group = apiGroup({ apiVersion });
  if (group === 'argoproj.io') return declaredSources(raw).map(argoSource);
  if (group !== FLUX_SOURCES) return [];
  if (kind === 'OCIRepository') return [ociChart({ raw })];
  if (kind === 'HelmRepository') return [repositoryChart({ raw }, {})];
  const source = kind === 'GitRepository' ? gitSource({ raw }) : undefined;
  return source === undefined ? [] : [source];
}
