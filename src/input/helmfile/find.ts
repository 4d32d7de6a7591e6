/** Recognizes helmfiles, and guesses their inputs without a program: evaluating one takes up to seconds. */
import { posix } from 'path';
import { glob } from '../units/glob';
import { joined } from '../units/paths';
import type { RepositoryFiles } from '../units/repository-files';

/** By its name, or by a list of releases with charts. */
export function isHelmfile(path: string, text: string): boolean {
  if (/^helmfile\.ya?ml(?:\.gotmpl)?$/.test(posix.basename(path))) return true;
  return (
    /^(?:releases|helmfiles):/m.test(text) &&
    /^[ -]+(?:chart|path|<<|inherit):|^helmfiles:/m.test(text) &&
    !/^(?:kind|apiVersion):/m.test(text)
  );
}

const STATE = /^(?:releases|templates|environments|helmfiles|bases):/m;

/** A template action can stand for any part of a name. */
const withStars = (text: string): string => text.replace(/\{\{`.*?`\}\}|\{\{.*?\}\}/g, '*');

/** The files that a path with stars can mean. */
export function filesLike(pattern: string, { exists, filesBelow }: RepositoryFiles): readonly string[] {
  if (!pattern.includes('*')) return [pattern];
  const folder = posix.dirname(`${pattern.slice(0, pattern.indexOf('*'))}x`);
  return exists(folder) ? filesBelow(folder).filter(glob(pattern.replace(/\*+/g, '*'))) : [];
}

export interface Mentioned {
  /** The helmfile, and the files that it may read. */
  readonly files: readonly string[];
  /** The values of `chart`, each with the folder that it starts from. */
  readonly charts: readonly { readonly folder: string; readonly chart: string }[];
}

export function mentionedIn(file: string, repository: RepositoryFiles): Mentioned {
  const files = new Set([file]);
  const charts: Mentioned['charts'][number][] = [];
  for (const each of files) {
    const text = withStars(repository.textAt(each) ?? '');
    if (each !== file && !STATE.test(text)) continue;
    // Paths in a base start at the helmfile that uses it, and those in another helmfile at that one.
    for (const folder of new Set([file, each].map((path) => posix.dirname(path)))) {
      for (const name of new Set(text.match(/(?<![\w.*/-])[\w.*-][\w.*/-]*\.(?:ya?ml|json|gotmpl)(?![\w.])/g))) {
        filesLike(joined(folder, name), repository).forEach((path) => files.add(path));
      }
      for (const [, chart] of text.matchAll(/^[ -]+chart: *["']?([^\s"'#]+)/gm)) charts.push({ folder, chart });
    }
  }
  return { files: [...files], charts };
}
