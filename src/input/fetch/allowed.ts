/** The addresses that `plan` may contact. The author of a change must not choose them. */
import { addressOf, type Source } from './source';
import { once } from '../../manifest/once';
import { linear } from '../../manifest/linear';

export interface Allowance {
  /** Records a source of the old version, which is trusted. */
  readonly trust: (source: Source) => void;
  readonly allows: (source: Source) => boolean;
}

/**
 * @param named the sources that the old version names, whether or not a touched unit uses them
 * @param prefixes the addresses that the settings of the old version allow, with all below them
 */
export function allowanceOf(named: () => readonly Source[], prefixes: readonly string[]): Allowance {
  const trusted: Source[] = [];
  const namedSources = once(named);
  return {
    trust: (source) => void trusted.push(source),
    allows: (source) => {
      const address = addressOf(source);
      if (address === undefined) return false;
      const isCovered = (known: Source): boolean => covers(known, source, address);
      return (
        prefixes.some((prefix) => isAtOrBelow(prefix.replace(linear(/\/+$/), ''), address)) ||
        trusted.some(isCovered) ||
        namedSources().some(isCovered)
      );
    },
  };
}

const isAtOrBelow = (prefix: string, address: string): boolean =>
  address === prefix || address.startsWith(`${prefix}/`);

/**
 * A host alone is not enough: anybody can publish an index on a shared one, and an index can name any address. So an
 * address stands for the same repository. In a registry it also stands for the other charts of its folder, and a file
 * stands for the files of its project, because the version is part of its path.
 */
function covers(known: Source, source: Source, address: string): boolean {
  const own = addressOf(known);
  if (own === undefined || known.kind !== source.kind) return false;
  const [scheme, , host, ...path] = own.split('/');
  const folder = (names: readonly string[]): string => [scheme, '', host, ...names].join('/');
  if (known.kind === 'file') return path.length > 2 ? isAtOrBelow(folder(path.slice(0, 2)), address) : own === address;
  if (known.kind === 'git') return own.replace(/\.git$/, '') === address.replace(/\.git$/, '');
  if (scheme !== 'oci:') return own === address;
  return isAtOrBelow(known.name === '' || path.length < 2 ? own : folder(path.slice(0, -1)), address);
}
