/** Recognizes helmfiles, and guesses their inputs without a program: evaluating one takes up to seconds. */
import { posix } from 'path';
import { glob, globBase } from '../units/glob';
import { joined } from '../units/paths';
import type { RepositoryFiles } from '../units/repository-files';
import { unique } from '../../manifest/grouped';
import { linear } from '../../manifest/linear';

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
export const withStars = (text: string): string => text.replace(linear(/\{\{`[^`\n]*`\}\}|\{\{.*?\}\}/g), '*');

/** The files that a path with stars can mean. */
export function filesLike(pattern: string, { exists, filesBelow }: RepositoryFiles): readonly string[] {
  if (!pattern.includes('*')) return [pattern];
  const folder = globBase(pattern);
  return exists(folder) ? filesBelow(folder).filter(glob(pattern.replace(/\*+/g, '*'))) : [];
}

export interface Mentioned {
  /** The helmfile, and the files that it may read. */
  readonly files: readonly string[];
  /** The values of `chart`, each with the folder that it starts from. */
  readonly charts: readonly { readonly folder: string; readonly chart: string }[];
}

/** The words of a template that can be paths, also those in its actions, as in `printf "%s.env"`. */
function possiblePaths(template: string): string[] {
  const actions = template.match(linear(/\{\{.*?\}\}/g)) ?? [];
  const quoted = actions.flatMap((action) => action.match(/"[^"]*"/g) ?? []);
  const text = [withStars(template), ...quoted].join(' ').replace(/%[svd]/g, '*');
  const words = unique(text.match(/(?<![\w.*/-])[\w.*-][\w.*/-]*/g) ?? []);
  return words.filter((word) => !word.includes('*') || /\w\/|[./]\w/.test(word));
}

export function mentionedIn(file: string, repository: RepositoryFiles): Mentioned {
  const files = new Set([file]);
  const charts: Mentioned['charts'][number][] = [];
  // The loop also visits the files that it adds.
  for (const current of files) {
    const text = (repository.textAt(current) ?? '').replace(/^[ \t]*#[^{\n]*$/gm, '');
    const isState = current === file || STATE.test(text);
    if (!isState && !text.includes('readFile')) continue;
    // A helmfile that bootstraps Flux reads `apps/%s/helmrelease.yaml`, which must not stand for every release.
    const names = possiblePaths(text).filter((name) => isState || !linear(/\*.*\.ya?ml$/).test(name));
    const references = [...withStars(text).matchAll(/^[ -]+chart: *["']?([^\s"'#]+)/gm)];
    // Paths in a base start at the helmfile that uses it, and those in another helmfile at that one.
    for (const folder of new Set([posix.dirname(file), posix.dirname(current)])) {
      for (const path of names.flatMap((name) => filesLike(joined(folder, name), repository))) {
        if (repository.bytesAt(path) !== undefined) files.add(path);
      }
      for (const [, chart] of references) charts.push({ folder, chart });
    }
  }
  return { files: [...files], charts };
}
