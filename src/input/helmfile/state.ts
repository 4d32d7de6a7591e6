/**
 * Reads the state of a helmfile for one environment (helmfile.readthedocs.io, "Writing Helmfile"). helmfile renders the
 * templates, but never gets the state itself: `helmfile build` runs the hooks of whoever wrote it.
 */
import { posix } from 'path';
import { filesLike } from './find';
import { typed } from '../../manifest/api/typed';
import type { Helmfile } from '../../manifest/api/types';
import { deepMerge, isObject, type Json, type JsonObject } from '../../manifest/json';
import { renderTemplates } from '../gitops/go-templates';
import type { ProgramFailure } from '../render/run-program';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import { syntaxError } from '../units/yaml-objects';

/** A template that fails, or a part that is missing or no YAML. */
export class NotEvaluated extends Error {
  constructor(
    message: string,
    /** With a `mistake`, the user's helmfile fails too. */
    readonly kind: 'mistake' | 'not installed' | 'not available',
  ) {
    super(message);
  }
}

export interface State {
  readonly file: string;
  readonly environment: string;
  /** The parts and bases, merged. */
  readonly fields: Helmfile;
  /** The values of the state and of its environment, which templates see. */
  readonly values: JsonObject;
}

export interface Evaluation {
  readonly reader: Reader;
  /** Collects the files that are read. */
  readonly reads: Set<string>;
}

/** Parts without these fields decide nothing about releases, and may need values that only the owner's machine has. */
const MATTERS =
  /^["']?(?:releases|templates|environments|bases|helmfiles|repositories|values|helmDefaults|namespace)["']?:|^\{\{/m;
const MAX_DEPTH = 10;

/** The environments that a helmfile declares before any of its templates fails for the lack of one. */
export function environmentsOf(file: string, evaluation: Evaluation): string[] {
  const names = new Set<string>();
  try {
    evaluateState(file, 'default', {}, evaluation, ({ fields }) =>
      Object.keys(fields.environments ?? {}).forEach((name) => names.add(name)),
    );
  } catch (error) {
    if (!(error instanceof NotEvaluated) || names.size === 0) throw error;
  }
  return names.size === 0 ? ['default'] : [...names];
}

/** @param overrides the values from the helmfile that includes this one */
export function evaluateState(
  file: string,
  environment: string,
  overrides: JsonObject,
  evaluation: Evaluation,
  onPart?: (state: State) => void,
): State {
  const { reader, reads } = evaluation;
  const folder = posix.dirname(file);
  let state: State = { file, environment, fields: {}, values: overrides };
  const load = (path: string, depth: number): void => {
    const text = reader.textAt(path);
    if (text === undefined || depth > MAX_DEPTH) {
      throw new NotEvaluated(`its base ${path} is not in this repository, or includes itself`, 'not available');
    }
    reads.add(path);
    for (const part of text.split(/^---\r?\n/m).filter((candidate) => MATTERS.test(candidate))) {
      const [rendered] = render([part], templateData(state), path, reader);
      // A part has several documents if a comment or a space follows `---`.
      const documents = reader.parser.objectsIn(rendered);
      const error = syntaxError(path, rendered);
      if (error !== undefined) throw new NotEvaluated(error, 'mistake');
      if (documents.length === 0 && /^(?!---)[^#\s]/m.test(rendered)) {
        throw new NotEvaluated(`${path} has no fields`, 'mistake');
      }
      for (const document of documents) {
        const fields = typed(document, 'Helmfile');
        for (const base of fields.bases ?? []) load(joined(folder, base), depth + 1);
        state = { ...state, fields: withPart(state.fields, document) };
        onPart?.(state);
        const entries = [...(fields.values ?? []), ...(fields.environments?.[environment]?.values ?? [])];
        state = { ...state, values: deepMerge(loadValues(entries, state, evaluation), overrides) };
      }
    }
  };
  load(file, 0);
  return state;
}

/** Releases and repositories of all parts count (pkg/app/desired_state_file_loader.go). */
function withPart(fields: Helmfile, part: JsonObject): Helmfile {
  const { releases = [], repositories = [] } = typed(part, 'Helmfile');
  return {
    ...typed(deepMerge(fields, part), 'Helmfile'),
    releases: [...(fields.releases ?? []), ...releases],
    repositories: [...(fields.repositories ?? []), ...repositories],
  };
}

/** Adds maps and files to the values of a state. Files that are not in the repository are skipped. */
export function loadValues(entries: readonly Json[], state: State, { reader, reads }: Evaluation): JsonObject {
  const all = entries.flatMap((entry): readonly (JsonObject | string)[] =>
    isObject(entry) ? [entry] : filesLike(joined(posix.dirname(state.file), String(entry)), reader),
  );
  return all.reduce<JsonObject>((values, entry) => {
    if (typeof entry !== 'string') return deepMerge(values, entry);
    reads.add(entry);
    const text = reader.textAt(entry) ?? '';
    const [content] = entry.endsWith('.gotmpl')
      ? render([text], templateData({ ...state, values }), entry, reader)
      : [text];
    const [added] = reader.parser.objectsIn(content);
    const error = added === undefined ? syntaxError(entry, content) : undefined;
    if (error !== undefined) throw new NotEvaluated(error, 'mistake');
    return deepMerge(values, added ?? {});
  }, state.values);
}

/** pkg/state/types.go:EnvironmentTemplateData. */
export const templateData = ({ environment, values }: State): JsonObject => ({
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

/** Errors of Go's templates that do not come from a function, such as `requiredEnv` or `exec`. */
const TEMPLATE_MISTAKE =
  /map has no entry for key|nil pointer evaluating|error calling fail:|^(?:unexpected|unclosed|undefined variable) /;

export function notRendered(file: string, { reason, cause }: ProgramFailure): NotEvaluated {
  const message = `a template in ${posix.basename(file)} cannot be rendered: ${reason}`;
  if (cause === 'not installed') return new NotEvaluated(message, cause);
  return new NotEvaluated(message, TEMPLATE_MISTAKE.test(reason) ? 'mistake' : 'not available');
}

/** Whether the environments have values that cannot be read here. A template may then miss only those. */
export const hasSecretValues = ({ reader, reads }: Evaluation): boolean =>
  [...reads].some((path) => {
    const text = reader.textAt(path);
    return text === undefined || /^environments:.*(?:\r?\n(?:[ #{].*)?)*?\n +secrets:/m.test(text);
  });
