/** Locates the fields of rendered objects in the files and templates that they were made from. */
import type { Location } from '../../manifest/diagnostic';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { mapLists, type WrittenManifests, type WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { linear } from '../../manifest/linear';

type Path = readonly (string | number)[];

/** Finds where the fields of an object are written. */
export type FieldLocator = (object: WrittenObject) => WrittenObject['at'];

/** The same manifests, whose fields are located by another function. */
export const withLocators = (manifests: WrittenManifests, locatorOf: FieldLocator): WrittenManifests =>
  mapLists(manifests, (objects) => objects.map((object) => withLocator(object, locatorOf)));

/** Most objects are never located, so the search begins with the first field that is asked for. */
export function withLocator(object: WrittenObject, locatorOf: FieldLocator): WrittenObject {
  const at = once(() => locatorOf(object));
  return withFields(object, { at: (...path) => at()(...path) });
}

/** Copies property descriptors, because reading `raw` would parse the object. */
export const withFields = (object: WrittenObject, fields: Partial<WrittenObject>): WrittenObject =>
  Object.defineProperties({} as WrittenObject, {
    ...Object.getOwnPropertyDescriptors(object),
    ...Object.getOwnPropertyDescriptors(fields),
  });

/**
 * Locates the fields of kustomize's output in the files that it was made from.
 *
 * @param candidates the objects in those files of the unit that may be parts of one, patches last
 */
export function kustomizeLocator(
  candidates: (object: WrittenObject) => readonly WrittenObject[],
  otherwise: Location,
): FieldLocator {
  return (object) => {
    // kustomize can add a prefix and a suffix to a name.
    const namesakes = candidates(object).filter(
      ({ kind, name }) => kind === object.kind && name !== '' && object.name.includes(name),
    );
    const longest = Math.max(...namesakes.map(({ name }) => name.length));
    const parts = namesakes.filter(({ name }) => name.length === longest);
    return (...path) => {
      const found = parts
        .map((part) => ({ part, path: pathInPart(part.raw, object.raw, path) }))
        .map(({ part, path: own }) => ({ part, own, ...followPath(part.raw, own) }));
      const deepest = Math.max(...found.map(({ depth }) => depth));
      const known = found.filter(({ depth }) => depth === deepest);
      // A value is written in the last file that changes it. A missing field belongs to the first file, which defines
      // the object.
      const changes = known.filter(
        ({ value }, index) => index === 0 || JSON.stringify(value) !== JSON.stringify(known[index - 1].value),
      );
      const best = deepest === path.length && known.some(({ value }) => !isObject(value)) ? changes.at(-1) : known[0];
      return best === undefined ? otherwise : best.part.at(...best.own);
    };
  };
}

/** Translates a path in a rendered object to one in a part of it. Items of a list are matched by name. */
function pathInPart(part: JsonObject, rendered: JsonObject, path: Path): Path {
  const nameOf = (item: Json | undefined) => (isObject(item) ? item.name : undefined);
  let inPart: Json | undefined = part;
  let inRendered: Json | undefined = rendered;
  return path.map((step) => {
    inRendered = childAt(inRendered, step);
    const name = nameOf(inRendered);
    const index = Array.isArray(inPart) && name !== undefined ? inPart.findIndex((item) => nameOf(item) === name) : -1;
    const ownStep = index < 0 ? step : index;
    inPart = childAt(inPart, ownStep);
    return ownStep;
  });
}

function childAt(value: Json | undefined, step: string | number): Json | undefined {
  if (Array.isArray(value)) return value[Number(step)];
  return isObject(value) ? value[step] : undefined;
}

/** helm writes this line above each document. */
const SOURCE = /^# Source: (.+)$/;

/** Finds a template by the name that helm gives it, such as `db/templates/set.yaml`. */
export type Templates = (source: string) => { readonly file: string; readonly lines: readonly string[] };

function sourceAbove(output: readonly string[], line: number): string {
  const above = output
    .slice(0, line)
    .reverse()
    .find((candidate) => SOURCE.test(candidate));
  return SOURCE.exec(above ?? '')?.[1] ?? '';
}

/**
 * Locates the fields of helm's output in the templates, by the names of the fields.
 *
 * @param output helm's output, in which the objects are located so far
 */
export function templateLocator(output: string, templates: Templates): FieldLocator {
  const outputLines = once(() => output.split('\n'));
  return (object) => {
    const { file, lines } = templates(sourceAbove(outputLines(), object.at().line));
    return (...path) => ({ file, ...locateInTemplate(lines, object.kind, path) });
  };
}

/** Locates a line of helm's output at a line with the same key, as near as possible to the kind of its object. */
export function locateOutputLine(output: string, line: number, templates: Templates): Location {
  const outputLines = output.split('\n');
  const { file, lines } = templates(sourceAbove(outputLines, line));
  const start = outputLines.lastIndexOf('---', line - 1);
  const kind = outputLines.find((outputLine, at) => at > start && outputLine.startsWith('kind:'))?.trim();
  const wanted = (outputLines[line - 1] ?? '').trim();
  const key = wanted.slice(0, wanted.indexOf(':') + 1);
  const trimmed = lines.map((each) => each.trim());
  const distance = (at: number): number => Math.abs(at - trimmed.indexOf(kind ?? ''));
  const [found = 0] = trimmed
    .flatMap((each, at) => (key !== '' && each.startsWith(key) ? at : []))
    .sort((a, b) => distance(a) - distance(b));
  return { file, line: found + 1, column: 1 };
}

/**
 * The first template that an error of helm names, as in `execution error at (db/templates/set.yaml:12:3)`. The line in
 * `YAML parse error on db/templates/set.yaml: ... line 7` is one of the output, and is not taken.
 */
export function failedTemplate(error: string): { readonly source: string; readonly line?: number } {
  const { source = '', line } =
    linear(/(?<source>[^\s("]+\/templates\/[^\s:)"]+)(?::(?<line>\d+))?/).exec(error)?.groups ?? {};
  return line === undefined ? { source } : { source, line: Number(line) };
}

export function locateError(error: string, templates: Templates): Location {
  const { source, line = 1 } = failedTemplate(error);
  const { file, lines } = templates(source);
  return { file, line: Math.max(1, Math.min(line, lines.length)), column: 1 };
}

/** Looks for the fields of the path one after the other, from the line with the object's kind on. */
function locateInTemplate(template: readonly string[], kind: string, path: Path): Pick<Location, 'line' | 'column'> {
  let found = Math.max(
    0,
    template.findIndex((line) => line.trim() === `kind: ${kind}`),
  );
  for (const step of path.filter((candidate) => typeof candidate === 'string')) {
    const next = template.findIndex(
      (line, number) => number > found && line.trimStart().replace(/^- /, '').startsWith(`${step}:`),
    );
    if (next < 0) break;
    found = next;
  }
  return { line: found + 1, column: Math.max(0, template[found]?.search(/\S/) ?? 0) + 1 };
}

/** Follows a path into a value as far as it exists. Returns the number of steps and the value there. */
function followPath(value: Json | undefined, path: Path): { readonly depth: number; readonly value: Json | undefined } {
  let at = value;
  for (const [depth, step] of path.entries()) {
    const next = childAt(at, step);
    if (next === undefined) return { depth, value: at };
    at = next;
  }
  return { depth: path.length, value: at };
}
