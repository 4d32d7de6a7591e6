/** The remote resources and components of a kustomization. kustomize never gets their addresses, only their files. */
import { posix } from 'path';
import { isRemote, type Kustomization, kustomizationOf } from './kustomization';
import { FIELDS } from './fields';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import { FETCHED_FILE } from '../fetch/load-manifest';
import type { FileSource, GitSource, NotFetched } from '../fetch/source';

/** @param failures collects the reasons for the references that stay, by reference */
export function withRemotes(
  kustomization: Kustomization,
  reader: Reader,
  failures: Map<string, NotFetched>,
): Kustomization {
  if (!kustomization.parts.some(isRemote)) return kustomization;
  const local = (reference: string): string => {
    if (!isRemote(reference)) return reference;
    const { source, path } = remoteOf(reference);
    const opened = reader.open(source);
    if (opened.failure === undefined) return posix.relative(kustomization.folder, joined(opened.folder, path));
    failures.set(reference, opened.failure);
    return reference;
  };
  const fields = FIELDS.parts
    .filter((field) => field in kustomization.raw)
    .map((field) => [field, (kustomization.fields[field] ?? []).map(local)]);
  return kustomizationOf(kustomization.file, { ...kustomization.raw, ...Object.fromEntries(fields) });
}

/** The source of a reference, and the path in it (kustomize, api/internal/git/repospec.go). */
export function remoteOf(reference: string): { readonly source: GitSource | FileSource; readonly path: string } {
  const [url, query] = reference
    .trim()
    .replace(/^git::/, '')
    .replace(/^gh:/, 'github.com/')
    .split('?');
  if (query === undefined && /^https?:\/\/.*\.(?:ya?ml|json)$/i.test(url)) {
    return { source: { kind: 'file', url }, path: FETCHED_FILE };
  }
  const [, host = '', rest = ''] = /^((?:[a-z+]+:\/\/[^/]+\/|[^/:]+[:/]))(.*)$/is.exec(url) ?? [];
  // The repository ends at `//`, with `.git`, after the name that follows `_git/`, or after two names.
  const [, repository = rest, path = ''] =
    /^(.*_git\/[^/]+)(?:\/(.*))?$/s.exec(rest) ??
    /^(.*?)\/\/(.*)$/s.exec(rest) ??
    /^(.*?\.git)(?:\/(.*))?$/s.exec(rest) ??
    /^([^/]+\/[^/]+)(?:\/(.*))?$/s.exec(rest) ??
    [];
  const options = new URLSearchParams(query);
  const revision = options.get('ref') ?? options.get('version') ?? '';
  return {
    source: { kind: 'git', repository: host + repository, revision },
    path: posix.normalize(`/${path}`).slice(1),
  };
}
