/** The objects of Flux's source-controller (docs/spec/v1 of fluxcd/source-controller). */
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { flag, object, text, textIf } from '../../manifest/values';
import { chartInRegistry, type ChartSource, type GitSource } from '../fetch/source';
import { versionIn } from '../units/chart-copy';

export const FLUX_SOURCES = 'source.toolkit.fluxcd.io';

/** Undefined for a range of tags, which only the server can resolve. `commit` wins, then `name`, `semver` and `tag`. */
export function gitSource({ raw }: Pick<WrittenObject, 'raw'>): GitSource | undefined {
  const spec = object(raw, 'spec');
  const ref = object(spec, 'ref');
  const exact = textIf(ref, 'commit') ?? textIf(ref, 'name');
  if (exact === undefined && textIf(ref, 'semver') !== undefined) return undefined;
  return {
    kind: 'git',
    repository: text(spec, 'url'),
    revision: exact ?? (versionIn(ref, 'tag') || text(ref, 'branch')),
  };
}

/** `digest` wins over `semver`, and that over `tag`. Renovate writes a digest behind the tag. */
export function ociChart({ raw }: Pick<WrittenObject, 'raw'>): ChartSource {
  const spec = object(raw, 'spec');
  const ref = object(spec, 'ref');
  const [tag, pinned] = (versionIn(ref, 'tag') || 'latest').split('@');
  const range = versionIn(ref, 'semver');
  const digest = textIf(ref, 'digest') ?? pinned;
  return {
    ...chartInRegistry(text(spec, 'url'), range || tag),
    ...(digest !== undefined && { digest }),
    ...(range === '' && { isTag: true }),
    ...(flag(spec, 'insecure') && { isInsecure: true }),
  };
}

/** @param chart the `spec` of a HelmChart */
export function repositoryChart({ raw }: Pick<WrittenObject, 'raw'>, chart: JsonObject): ChartSource {
  const spec = object(raw, 'spec');
  return {
    kind: 'chart',
    repository: text(spec, 'url'),
    name: text(chart, 'chart'),
    version: versionIn(chart) || '*',
    ...(flag(spec, 'insecure') && { isInsecure: true }),
  };
}

/** The keys of a ConfigMap or a Secret. Undefined if SOPS has encrypted it. */
export function dataOf({ kind, raw }: WrittenObject): { readonly [key: string]: string | undefined } | undefined {
  if (raw.sops !== undefined) return undefined;
  const decoded = (value: string): string => (kind === 'Secret' ? Buffer.from(value, 'base64').toString() : value);
  return Object.fromEntries([
    ...Object.entries(object(raw, 'data')).map(([key, value]) => [key, decoded(String(value))]),
    ...Object.entries(object(raw, 'stringData')).map(([key, value]) => [key, String(value)]),
  ]);
}
