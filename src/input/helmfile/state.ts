/**
 * Reads the state of a helmfile for one environment (helmfile.readthedocs.io, "Writing Helmfile"). helmfile renders the
 * templates, but never gets the state itself: `helmfile build` runs the hooks of whoever wrote it.
 */
import { posix } from 'path';
import { filesLike } from './find';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { list, object, texts } from '../../manifest/values';
import { merged } from '../gitops/context';
import { renderTemplates } from '../gitops/go-templates';
import type { NotWritten } from '../render/run-program';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';

/** A template that fails, or a part that is missing or no YAML. */
export class NotEvaluated extends Error {
  constructor(
    message: string,
    readonly isInstalled = true,
  ) {
    super(message);
  }
}

export interface State {
  readonly file: string;
  readonly environment: string;
  /** The parts and bases, merged. */
  readonly fields: JsonObject;
  /** The values of the state and of its environment, which templates see. */
  readonly values: JsonObject;
}

export interface Evaluating {
  readonly reader: Reader;
  /** Collects the files that are read. */
  readonly reads: Set<string>;
}

/** Parts without these fields decide nothing about releases, and may need values that only the owner's machine has. */
const MATTERS =
  /^["']?(?:releases|templates|environments|bases|helmfiles|repositories|values|helmDefaults|namespace)["']?:|^\{\{/m;
const MOST_DEPTH = 10;

/** The environments that a helmfile declares before any of its templates fails for the lack of one. */
export function environmentsOf(file: string, evaluating: Evaluating): string[] {
  const names = new Set<string>();
  try {
    stateOf(file, 'default', {}, evaluating, ({ fields }) =>
      Object.keys(object(fields, 'environments')).forEach((name) => names.add(name)),
    );
  } catch (error) {
    if (!(error instanceof NotEvaluated) || names.size === 0) throw error;
  }
  return names.size === 0 ? ['default'] : [...names];
}

/** @param overrides the values from the helmfile that includes this one */
export function stateOf(
  file: string,
  environment: string,
  overrides: JsonObject,
  evaluating: Evaluating,
  onPart?: (state: State) => void,
): State {
  const { reader, reads } = evaluating;
  const folder = posix.dirname(file);
  let state: State = { file, environment, fields: {}, values: overrides };
  const load = (path: string, depth: number): void => {
    const text = reader.textAt(path);
    if (text === undefined || depth > MOST_DEPTH) {
      throw new NotEvaluated(`its base ${path} is not in this repository, or includes itself`);
    }
    reads.add(path);
    for (const part of text.split(/^---\r?\n/m).filter((each) => MATTERS.test(each))) {
      const [rendered] = render([part], dataOf(state), path, reader);
      // A part has several documents if a comment or a space follows `---`.
      const documents = reader.parser.objectsIn(rendered);
      if (documents.length === 0 && /^(?!---)[^#\s]/m.test(rendered)) {
        throw new NotEvaluated(`${path} is not valid YAML`);
      }
      for (const fields of documents) {
        texts(fields, 'bases').forEach((base) => load(joined(folder, base), depth + 1));
        state = { ...state, fields: withPart(state.fields, fields) };
        onPart?.(state);
        const ofEnvironment = object(object(fields, 'environments'), environment);
        const entries = [fields, ofEnvironment].flatMap(({ values }) => entriesOf(values));
        state = { ...state, values: merged(valuesOf(entries, state, evaluating), overrides) };
      }
    }
  };
  load(file, 0);
  return state;
}

/** The entries of a list of any types. */
export const entriesOf = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : []);

/** Releases and repositories of all parts count (pkg/app/desired_state_file_loader.go). */
const withPart = (fields: JsonObject, part: JsonObject): JsonObject => ({
  ...merged(fields, part),
  ...Object.fromEntries(
    ['releases', 'repositories'].map((field) => [field, [...list(fields, field), ...list(part, field)]]),
  ),
});

/** Adds maps and files to the values of a state. Files that are not in the repository are skipped. */
export function valuesOf(entries: readonly Json[], state: State, { reader, reads }: Evaluating): JsonObject {
  const all = entries.flatMap((entry): readonly (JsonObject | string)[] =>
    isObject(entry) ? [entry] : filesLike(joined(posix.dirname(state.file), String(entry)), reader),
  );
  return all.reduce<JsonObject>((values, entry) => {
    if (typeof entry !== 'string') return merged(values, entry);
    reads.add(entry);
    const text = reader.textAt(entry) ?? '';
    const [content] = entry.endsWith('.gotmpl') ? render([text], dataOf({ ...state, values }), entry, reader) : [text];
    return merged(values, reader.parser.objectsIn(content)[0] ?? {});
  }, state.values);
}

/** pkg/state/types.go:EnvironmentTemplateData. */
export const dataOf = ({ environment, values }: State): JsonObject => ({
  Environment: { Name: environment, KubeContext: '', Values: values },
  Values: values,
  StateValues: values,
  Namespace: '',
});

export function render(
  templates: readonly string[],
  data: JsonObject,
  file: string,
  reader: Reader,
): readonly string[] {
  const rendered = renderTemplates(
    templates.map((text) => ({ text, data })),
    'helmfile',
    reader,
  );
  if (rendered.reason === undefined) return rendered.texts;
  throw notRendered(file, rendered);
}

export const notRendered = (file: string, { reason, cause }: NotWritten): NotEvaluated =>
  new NotEvaluated(`a template in ${posix.basename(file)} cannot be rendered: ${reason}`, cause !== 'not installed');
