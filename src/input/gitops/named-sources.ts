/** All sources that the files of a repository name, as they are written. */
import { posix } from 'path';
import { argoSource, sourcesOf } from './argo-application';
import { FLUX_SOURCES, gitSource, ociChart, repositoryChart } from './flux-source';
import type { JsonObject } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';
import type { Source } from '../fetch/source';
import { repositorySource } from '../helmfile/releases';
import { DEPENDENCY_FILES, dependencySource } from '../units/chart-copy';
import { isRemote } from '../units/kustomization';
import { chartEntries, entrySource } from '../units/kustomization-charts';
import { remoteOf } from '../units/kustomization-remotes';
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
    ...[...kustomizations.values()].flatMap((each) => [
      ...each.parts.filter(isRemote).map((reference) => remoteOf(reference).source),
      ...chartEntries(each, reader).flatMap((entry) => entrySource(entry) ?? []),
    ]),
    ...[...charts.keys()]
      .flatMap((folder) => DEPENDENCY_FILES.flatMap(([name]) => objectsAt(posix.join(folder, name))))
      .flatMap((chart) => list(chart, 'dependencies').flatMap((each) => dependencySource(each) ?? [])),
    // The rest of a helmfile can be a template.
    ...helmfiles
      .flatMap((path) => textAt(path)!.match(/^repositories:.*(?:\r?\n(?:[ #-].*)?)*/gm) ?? [])
      .flatMap(parser.objectsIn)
      .flatMap((state) => list(state, 'repositories').map((each) => repositorySource(each, '', ''))),
  ];
}

function sourcesIn(raw: JsonObject): Source[] {
  if (text(raw, 'kind').endsWith('List')) return list(raw, 'items').flatMap(sourcesIn);
  const group = text(raw, 'apiVersion').split('/')[0];
  const spec = object(raw, 'spec');
  if (group === 'argoproj.io') {
    return [spec, object(object(spec, 'template'), 'spec')].flatMap(sourcesOf).map(argoSource);
  }
  if (group !== FLUX_SOURCES) return [];
  if (raw.kind === 'GitRepository') return [gitSource({ raw }) ?? []].flat();
  if (raw.kind === 'OCIRepository') return [ociChart({ raw })];
  return raw.kind === 'HelmRepository' ? [repositoryChart({ raw }, {})] : [];
}
