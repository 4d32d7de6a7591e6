/** The generators of an ApplicationSet that the repository alone decides (argo-cd, applicationset/generators). */
import { posix } from 'path';
import { isAtHand, merged, pathInSource } from './context';
import { isObject, type Json, type JsonObject, type LabelSelector } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { flag, list, object, objectIf, text } from '../../manifest/values';
import { glob } from '../units/glob';
import { foldersAbove, pathIn } from '../units/paths';
import type { Reader } from '../units/reader';
import { documentValues } from '../units/yaml-objects';

/** The parameters of one Application. */
export interface Parameters {
  readonly values: JsonObject;
  /** The files that they come from. */
  readonly reads: readonly string[];
  /** The generator's own template, which overrides that of the set. */
  readonly template?: JsonObject;
}

/** A generator whose result is not in the repository, or a template that cannot be rendered. */
export class NotGenerated extends Error {}

export interface Generating {
  readonly reader: Reader;
  /** Fills parameters into all texts of an object, once for each set of them. */
  readonly fill: (template: JsonObject, all: readonly JsonObject[]) => JsonObject[];
}

/** The most Applications of one set. */
const MOST = 10_000;

export function parametersOf(generator: JsonObject, generating: Generating): Parameters[] {
  const { selector, ...kinds } = generator;
  const [[kind, options] = ['empty', null]] = Object.entries(kinds);
  const all = isObject(options) ? generatedBy(kind, options, generating) : undefined;
  if (all === undefined || !isObject(options)) {
    throw new NotGenerated(`the result of its ${kind} generator is not in the repository`);
  }
  const template = objectIf(options, 'template');
  return all
    .filter(({ values }) => !isObject(selector) || selects(selector as LabelSelector, flattened(values)))
    .map((each) => ({ ...each, ...(template && { template }) }));
}

function generatedBy(kind: string, options: JsonObject, generating: Generating): Parameters[] | undefined {
  switch (kind) {
    case 'list':
      return listed(options);
    case 'git':
      return ofGit(options, generating);
    case 'matrix':
      return matrix(options, generating);
    default:
      return undefined;
  }
}

/** Parameters by their paths, as templates without `goTemplate` name them: `cluster.name`. */
export const flattened = (values: Json | undefined, path = ''): { readonly [name: string]: string } =>
  typeof values === 'object' && values !== null
    ? Object.assign(
        {},
        ...Object.entries(values).map(([name, each]) => flattened(each, path === '' ? name : `${path}.${name}`)),
      )
    : { [path]: String(values) };

const listed = (options: JsonObject): Parameters[] =>
  [...list(options, 'elements'), ...documentValues(text(options, 'elementsYaml')).flat().filter(isObject)].map(
    (values) => ({ values, reads: [] }),
  );

/** The second generator may use the parameters of the first, and those of the first win. */
function matrix(options: JsonObject, generating: Generating): Parameters[] {
  const [first = {}, second = {}] = list(options, 'generators');
  const outer = parametersOf(first, generating);
  const inner = generating.fill(
    second,
    outer.map(({ values }) => values),
  );
  let count = 0;
  return outer.flatMap((one, at) =>
    parametersOf(inner[at], generating).map((other) => {
      if (++count > MOST) throw new NotGenerated(`it generates more than ${MOST} Applications`);
      return { values: merged(other.values, one.values), reads: [...one.reads, ...other.reads] };
    }),
  );
}

function ofGit(options: JsonObject, { reader, fill }: Generating): Parameters[] {
  const isFiles = list(options, 'files').length > 0;
  const entries = list(options, isFiles ? 'files' : 'directories');
  const patterns = entries.map((each) => ({
    pattern: text(each, 'path').replace(/^\.?\//, ''),
    isExcluded: flag(each, 'exclude'),
  }));
  const source = { kind: 'git', repository: text(options, 'repoURL'), revision: text(options, 'revision') } as const;
  const starts = [...new Set(patterns.map(({ pattern }) => posix.dirname(`${pattern.replace(/[*?{[].*/s, '')}x`)))];
  if (!starts.some((start) => isAtHand(source, start, reader)) && (reader.remotes?.() ?? []).length > 0) {
    throw new NotGenerated('its git generator reads another repository, or a tag');
  }
  const files = starts
    .map((start) => pathInSource(reader.repository, start))
    .filter(reader.exists)
    .flatMap(reader.filesBelow)
    .map((file) => pathIn(reader.repository, file));
  // Directories are matched by path.Match, and files by git, whose star also matches a slash.
  const tests = patterns.map(({ pattern, isExcluded }) => ({ matches: glob(pattern, isFiles), isExcluded }));
  const isChosen = (path: string): boolean => {
    const matching = tests.filter(({ matches }) => matches(path));
    return matching.length > 0 && !matching.some(({ isExcluded }) => isExcluded);
  };
  const paths = [...new Set(isFiles ? files : files.flatMap(foldersAbove))]
    .filter((path) => path !== '.' && isChosen(path))
    .sort();
  const prefix = text(options, 'pathParamPrefix');
  const all = paths.flatMap((path): Parameters[] => {
    const own = {
      path: pathParameters(isFiles ? posix.dirname(path) : path, isFiles ? posix.basename(path) : undefined),
    };
    const ofPath = prefix === '' ? own : { [prefix]: own };
    if (!isFiles) return [{ values: ofPath, reads: [] }];
    const file = pathInSource(reader.repository, path);
    const contents = documentValues(reader.textAt(file) ?? '')
      .flat()
      .filter(isObject);
    return (contents.length === 0 ? [{}] : contents).map((content) => ({
      values: { ...content, ...ofPath },
      reads: [file],
    }));
  });
  const added = fill(
    { values: object(options, 'values') },
    all.map(({ values }) => values),
  );
  return all.map((each, at) => ({ ...each, values: merged(each.values, added[at]) }));
}

/** git.go:generateParamsFromGitFile, and utils.SanitizeName. */
function pathParameters(folder: string, file: string | undefined): JsonObject {
  const normalized = (name: string): string =>
    name
      .toLowerCase()
      .replace(/[^-a-z0-9.]/g, '-')
      .slice(0, 253)
      .replace(/^[-.]+|[-.]+$/g, '');
  const basename = posix.basename(folder);
  return {
    path: folder,
    basename,
    basenameNormalized: normalized(basename),
    segments: folder.split('/'),
    ...(file !== undefined && { filename: file, filenameNormalized: normalized(file) }),
  };
}
