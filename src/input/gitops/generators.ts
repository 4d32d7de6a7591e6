/** The generators of an ApplicationSet that the repository alone decides (argo-cd, applicationset/generators). */
import { posix } from 'path';
import { isLocalSource, pathInSource } from './context';
import { typed } from '../../manifest/api/typed';
import type { ArgoGitGenerator, ArgoListGenerator, ArgoMatrixGenerator } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { deepMerge, isObject, type Json, type JsonObject } from '../../manifest/json';
import { selects } from '../../manifest/selector';
import { glob, globBase } from '../units/glob';
import { foldersAbove, pathIn } from '../units/paths';
import type { Reader } from '../units/reader';
import { documentValues, syntaxError } from '../units/yaml-objects';
import { linear } from '../../manifest/linear';

/** The parameters of one Application. */
export interface ApplicationParameters {
  readonly values: JsonObject;
  /** The files that they come from. */
  readonly reads: readonly string[];
  /** The generator's own template, which overrides the template of the set. */
  readonly template?: JsonObject;
}

/** A generator whose result is not in the repository, or a template that cannot be rendered. */
export class NotGenerated extends Error {}

/** Argo CD cannot generate the Applications either. */
export class InvalidYaml extends Error {
  /** @param reads the file with the text, unless that is in the ApplicationSet */
  constructor(
    message: string,
    public readonly reads: readonly string[],
  ) {
    super(message);
  }
}

export interface GeneratorContext {
  readonly reader: Reader;
  /** Fills parameters into all texts of an object, once for each set of them. */
  readonly fill: (template: JsonObject, all: readonly JsonObject[]) => JsonObject[];
}

/** The most Applications of one set. */
const MAX_APPLICATIONS = 10_000;

export function parametersOf(raw: JsonObject, context: GeneratorContext): ApplicationParameters[] {
  const { selector, list, git, matrix } = typed(raw, 'ArgoGenerator');
  const select = (all: readonly ApplicationParameters[], template: JsonObject | undefined) =>
    all
      .filter(({ values }) => selector === undefined || selects(selector, flattened(values)))
      .map((parameters) => ({ ...parameters, template }));
  const kind = Object.keys(raw).find((field) => field !== 'selector') ?? 'empty';
  if (kind === 'list' && list) return select(listParameters(list), list.template);
  if (kind === 'git' && git) return select(gitParameters(git, context), git.template);
  if (kind === 'matrix' && matrix) return select(matrixParameters(matrix, context), matrix.template);
  throw new NotGenerated(`the result of its ${kind} generator is not in the repository`);
}

/** Parameters by their paths, as templates without `goTemplate` name them: `cluster.name`. */
export function flattened(values: Json | undefined, path = ''): { readonly [name: string]: string } {
  if (typeof values === 'object' && values !== null) {
    return Object.assign(
      {},
      ...Object.entries(values).map(([name, each]) => flattened(each, path === '' ? name : `${path}.${name}`)),
    );
  }
  return { [path]: String(values) };
}

/**
 * The maps of a YAML text: its documents, or the items of a list.
 *
 * @param name the field or file that has the text
 */
export function mapsIn(name: string, yaml: string, reads: readonly string[] = []): JsonObject[] {
  const error = syntaxError(name, yaml);
  if (error !== undefined) throw new InvalidYaml(error, reads);
  return documentValues(yaml).flat().filter(isObject);
}

const listParameters = ({ elements = [], elementsYaml = '' }: ArgoListGenerator): ApplicationParameters[] =>
  [...elements, ...mapsIn('elementsYaml', elementsYaml)].map((values) => ({ values, reads: [] }));

/** The second generator may use the parameters of the first, and the parameters of the first win. */
function matrixParameters(
  { generators = [] }: ArgoMatrixGenerator,
  context: GeneratorContext,
): ApplicationParameters[] {
  const [first = {}, second = {}] = generators;
  const outer = parametersOf(first, context);
  const inner = context.fill(
    second,
    outer.map(({ values }) => values),
  );
  let count = 0;
  return outer.flatMap((one, at) =>
    parametersOf(inner[at], context).map((other) => {
      if (++count > MAX_APPLICATIONS) throw new NotGenerated(`it generates more than ${MAX_APPLICATIONS} Applications`);
      return { values: deepMerge(other.values, one.values), reads: [...one.reads, ...other.reads] };
    }),
  );
}

/** The files that a git generator selects, or else its folders, from the root of the repository. */
function selectedPaths(
  { files = [], directories = [], repoURL = '', revision = '' }: ArgoGitGenerator,
  reader: Reader,
): string[] {
  const isFiles = files.length > 0;
  const patterns = (isFiles ? files : directories).map(({ path, exclude }) => {
    const pattern = path.replace(/^\.?\//, '');
    const start = globBase(pattern);
    // Directories are matched by path.Match, and files by git, whose star also matches a slash.
    return { start, matches: glob(pattern, isFiles), exclude };
  });
  const starts = unique(patterns.map(({ start }) => start));
  const source = { kind: 'git', repository: repoURL, revision } as const;
  if (!starts.some((start) => isLocalSource(source, start, reader)) && (reader.remotes?.() ?? []).length > 0) {
    throw new NotGenerated('its git generator reads another repository, or a tag');
  }
  const found = starts
    .map((start) => pathInSource(reader.repository, start))
    .filter(reader.exists)
    .flatMap(reader.filesBelow)
    .map((file) => pathIn(reader.repository, file));
  const isSelected = (path: string): boolean => {
    const matching = patterns.filter(({ matches }) => matches(path));
    return path !== '.' && matching.length > 0 && !matching.some(({ exclude }) => exclude);
  };
  const candidates = unique(isFiles ? found : found.flatMap(foldersAbove));
  return candidates.filter(isSelected).sort();
}

function gitParameters(generator: ArgoGitGenerator, { reader, fill }: GeneratorContext): ApplicationParameters[] {
  const { files = [], pathParamPrefix, values = {} } = generator;
  const prefixed = (path: JsonObject): JsonObject => (pathParamPrefix ? { [pathParamPrefix]: { path } } : { path });
  const all = selectedPaths(generator, reader).flatMap((path): ApplicationParameters[] => {
    if (files.length === 0) return [{ values: prefixed(pathParameters(path, undefined)), reads: [] }];
    const pathValues = prefixed(pathParameters(posix.dirname(path), posix.basename(path)));
    const file = pathInSource(reader.repository, path);
    const contents = mapsIn(file, reader.textAt(file) ?? '', [file]);
    if (contents.length === 0) return [{ values: pathValues, reads: [file] }];
    return contents.map((content) => ({ values: { ...content, ...pathValues }, reads: [file] }));
  });
  const data = all.map((parameters) => parameters.values);
  const added = fill({ values }, data);
  return all.map(({ reads }, index) => ({ values: deepMerge(data[index], added[index]), reads }));
}

/** git.go:generateParamsFromGitFile, and utils.SanitizeName. */
function pathParameters(folder: string, file: string | undefined): JsonObject {
  const normalized = (name: string): string =>
    name
      .toLowerCase()
      .replace(/[^-a-z0-9.]/g, '-')
      .slice(0, 253)
      .replace(linear(/^[-.]+|[-.]+$/g), '');
  const basename = posix.basename(folder);
  return {
    path: folder,
    basename,
    basenameNormalized: normalized(basename),
    segments: folder.split('/'),
    ...(file !== undefined && { filename: file, filenameNormalized: normalized(file) }),
  };
}
