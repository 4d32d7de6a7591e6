/** Renders Go templates with the engine of helm or helmfile, which have the same functions as their users' tools. */
import { posix } from 'path';
import { fieldAt, isObject, type Json, type JsonObject } from '../../manifest/json';
import type { ProgramFailure } from '../render/run-program';
import type { Reader } from '../units/reader';

export interface Template {
  readonly text: string;
  readonly data: JsonObject;
}

export type Texts = { readonly texts: readonly string[]; readonly reason?: undefined } | ProgramFailure;

/** Functions of helmfile that ask other machines or run programs, and `tpl`, by which a name could be put together. */
const UNSAFE = /(?<![\w./-])(fetchSecretValue|expandSecretRefs|getHostByName|tpl)(?!\w)/;

export function renderTemplates(templates: readonly Template[], program: 'helm' | 'helmfile', reader: Reader): Texts {
  const simple = templates.map(fillPlainFields);
  const open = templates.filter((_, at) => simple[at] === undefined);
  if (open.length === 0) return { texts: simple as string[] };
  const rendered = program === 'helm' ? renderWithHelm(open, reader) : renderWithHelmfile(open, reader);
  if (rendered.reason !== undefined) return rendered;
  const rest = [...rendered.texts];
  return { texts: simple.map((each) => each ?? rest.shift()!) };
}

/** The same object, with each text and each key replaced. */
export function mapTexts(object: JsonObject, replace: (text: string) => string): JsonObject {
  const mapValue = (value: Json = null): Json => {
    if (typeof value === 'string') return replace(value);
    if (Array.isArray(value)) return value.map(mapValue);
    return isObject(value) ? mapTexts(value, replace) : value;
  };
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [replace(key), mapValue(value)]));
}

/** Renders each text of an object by itself, once for each of the data. */
export function renderObject(
  template: JsonObject,
  all: readonly JsonObject[],
  program: 'helm' | 'helmfile',
  reader: Reader,
): { readonly objects: JsonObject[]; readonly reason?: undefined } | ProgramFailure {
  const found = new Map<string, number>();
  mapTexts(template, (each) => {
    if (each.includes('{{') && !found.has(each)) found.set(each, found.size);
    return each;
  });
  const templates = all.flatMap((data) => [...found.keys()].map((each) => ({ text: each, data })));
  const rendered = renderTemplates(templates, program, reader);
  if (rendered.reason !== undefined) return rendered;
  const textIn =
    (at: number) =>
    (each: string): string =>
      found.has(each) ? rendered.texts[at * found.size + found.get(each)!] : each;
  return { objects: all.map((_, at) => mapTexts(template, textIn(at))) };
}

/** A template whose actions are only fields, such as `{{ .path.basename }}`, needs no program. */
function fillPlainFields({ text: template, data }: Template): string | undefined {
  let isWhole = true;
  const filled = template.replace(/\{\{ *((?:\.\w+)+) *\}\}|\{\{/g, (_, path?: string) => {
    const value = path && fieldAt(data, path.slice(1).split('.'));
    isWhole &&= typeof value === 'string';
    return String(value);
  });
  return isWhole ? filled : undefined;
}

/** The results in the field `out`. They are encoded, so that no program takes them for YAML or for secrets. */
function decodeResults(output: Json | undefined): string[] {
  if (!isObject(output) || typeof output.out !== 'string') return [];
  const results = output.out.split(',').slice(0, -1);
  return results.map((base64) => Buffer.from(base64, 'base64').toString());
}

const ALL_TEMPLATES =
  'out: "{{ range .Values.templates }}{{ tpl .text (set .data "Template" $.Template) | b64enc }},{{ end }}"\n';

function renderWithHelm(templates: readonly Template[], { render, repository, parser }: Reader): Texts {
  const folder = posix.join(repository, '.templates');
  const result = render({
    program: 'helm',
    folder,
    copy: new Map([
      [`${folder}/Chart.yaml`, 'apiVersion: v2\nname: template\nversion: 0.0.0\n'],
      [`${folder}/values.yaml`, JSON.stringify({ templates })],
      [`${folder}/templates/all.yaml`, ALL_TEMPLATES],
    ]),
  });
  if (result.reason !== undefined) return { ...result, reason: causeIn(result.reason) };
  const [document] = parser.objectsIn(new TextDecoder().decode(result.output));
  return { texts: decodeResults(document) };
}

/** helmfile gets a state of our own: with the repository's, it would run hooks and read any file of the machine. */
function renderWithHelmfile(templates: readonly Template[], { render, repository }: Reader): Texts {
  const unsafe = templates.flatMap(({ text: each }) => UNSAFE.exec(each.replaceAll('{{-', '{{ '))?.[1] ?? []);
  if (unsafe.length > 0) {
    return { reason: `it calls ${unsafe[0]}, with which a change could reach secrets or other machines` };
  }
  const quoted = (value: string): string => `("${Buffer.from(value).toString('base64')}" | b64dec)`;
  const actions = templates.map(
    (template) => `{{ tpl ${quoted(template.text)} (fromYaml ${quoted(JSON.stringify(template.data))}) | b64enc }},`,
  );
  const folder = posix.join(repository, '.templates');
  const state = `values:\n- out: "${actions.join('')}"\nreleases: [{name: none, chart: none/none}]\n`;
  const result = render({ program: 'helmfile', folder, copy: new Map([[`${folder}/helmfile.yaml.gotmpl`, state]]) });
  if (result.reason !== undefined) return { ...result, reason: causeIn(result.reason) };
  const output: JsonObject | JsonObject[] = JSON.parse(new TextDecoder().decode(result.output));
  const environment = Array.isArray(output) ? output[0] : output;
  return { texts: decodeResults(environment.values) };
}

/** The innermost error: the outer ones quote the template of our own. */
const causeIn = (error: string): string =>
  error.replace(/^[^]*template: [^ ]+:\d+(?::\d+)?: (?:executing "[^"]*" )?/, '');
