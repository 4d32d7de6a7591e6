/** The objects of Flux's source-controller (docs/spec/v1 of fluxcd/source-controller). */
import { typed } from '../../manifest/api/typed';
import type { HelmChartSpec } from '../../manifest/api/types';
import type { WrittenObject } from '../../manifest/objects';
import { isEncrypted } from '../../plan/apply/other-kinds';
import { chartInRegistry, type ChartSource, type GitSource } from '../fetch/source';

export const FLUX_SOURCES = 'source.toolkit.fluxcd.io';

/** Undefined for a range of tags, which only the server can resolve. `commit` wins, then `name`, `semver` and `tag`. */
export function gitSource({ raw }: Pick<WrittenObject, 'raw'>): GitSource | undefined {
  const { url = '', ref = {} } = typed(raw.spec, 'FluxSourceSpec');
  const exact = ref.commit ?? ref.name;
  if (exact === undefined && ref.semver !== undefined) return undefined;
  return { kind: 'git', repository: url, revision: exact ?? (ref.tag || ref.branch || '') };
}

/** `digest` wins over `semver`, and that over `tag`. Renovate writes a digest behind the tag. */
export function ociChart({ raw }: Pick<WrittenObject, 'raw'>): ChartSource {
  const { url = '', ref = {}, insecure } = typed(raw.spec, 'FluxSourceSpec');
  const [tag, digestInTag] = (ref.tag || 'latest').split('@');
  return {
    ...chartInRegistry(url, ref.semver || tag),
    digest: ref.digest ?? digestInTag,
    isTag: ref.semver ? undefined : true,
    isInsecure: insecure || undefined,
  };
}

/** helm resolves a range among all tags, so it could pull another version than Flux. */
export function filtersTags({ raw }: Pick<WrittenObject, 'raw'>): boolean {
  const { digest, semver, semverFilter } = typed(raw.spec, 'FluxSourceSpec').ref ?? {};
  return !digest && Boolean(semver && semverFilter);
}

export function repositoryChart(
  { raw }: Pick<WrittenObject, 'raw'>,
  { chart = '', version }: HelmChartSpec,
): ChartSource {
  const { url = '', insecure } = typed(raw.spec, 'FluxSourceSpec');
  return { kind: 'chart', repository: url, name: chart, version: version || '*', isInsecure: insecure || undefined };
}

/** The keys of a ConfigMap or a Secret. Undefined if SOPS has encrypted it. */
export function decodedData(config: WrittenObject): ReadonlyMap<string, string> | undefined {
  if (isEncrypted(config)) return undefined;
  const { data = {}, stringData = {} } = typed(config.raw, 'Secret');
  const decode = (value: string) => (config.kind === 'Secret' ? Buffer.from(value, 'base64').toString() : value);
  const decoded = Object.entries(data).map(([key, value]) => [key, decode(value)] as const);
  return new Map([...decoded, ...Object.entries(stringData)]);
}
