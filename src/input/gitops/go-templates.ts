/** Renders Go templates with the engine of helm or helmfile, which have the same functions as their users' tools. */
import { posix } from 'path';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { object, text } from '../../manifest/values';
import type { NotWritten } from '../render/run-program';
import type { Reader } from '../units/reader';

export interface Template {
  readonly text: string;
  readonly data: JsonObject;
}

export type Texts = { readonly texts: readonly string[]; readonly reason?: undefined } | NotWritten;

/** Functions of helmfile that ask other machines or run programs, and `tpl`, by which a name could be put together. */
const UNSAFE = /(?<![\w./-])(fetchSecretValue|expandSecretRefs|getHostByName|tpl)(?!\w)/;

export function renderTemplates(templates: readonly Template[], program: 'helm' | 'helmfile', reader: Reader): Texts {
  const simple = templates.map(withFields);
  const open = templates.filter((_, at) => simple[at] === undefined);
  if (open.length === 0) return { texts: simple as string[] };
  const rendered = program === 'helm' ? byHelm(open, reader) : byHelmfile(open, reader);
  if (rendered.reason !== undefined) return rendered;
  const rest = [...rendered.texts];
  return { texts: simple.map((each) => each ?? rest.shift()!) };
}

/** The same value, with each text and each key replaced. */
export function mapTexts(value: Json | undefined, replace: (text: string) => string): Json {
  if (typeof value === 'string') return replace(value);
  if (Array.isArray(value)) return value.map((each) => mapTexts(each, replace));
  if (!isObject(value)) return value ?? null;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [replace(key), mapTexts(each, replace)]));
}

/** Renders each text of an object by itself, once for each of the data. */
export function filledIn(
  template: JsonObject,
  all: readonly JsonObject[],
  program: 'helm' | 'helmfile',
  reader: Reader,
): { readonly objects: JsonObject[]; readonly reason?: undefined } | NotWritten {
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
  return { objects: all.map((_, at) => mapTexts(template, textIn(at)) as JsonObject) };
}

/** A template whose actions are only fields, such as `{{ .path.basename }}`, needs no program. */
function withFields({ text: template, data }: Template): string | undefined {
  let isWhole = true;
  const filled = template.replace(/\{\{ *((?:\.\w+)+) *\}\}|\{\{/g, (_, path?: string) => {
    const value = path
      ?.slice(1)
      .split('.')
      .reduce<Json | undefined>((at, name) => (isObject(at) && Object.hasOwn(at, name) ? at[name] : undefined), data);
    isWhole &&= typeof value === 'string';
    return String(value);
  });
  return isWhole ? filled : undefined;
}

/** The results are encoded, so that neither program takes them for YAML or for references to secrets. */
const decoded = (joined: string): string[] =>
  joined
    .split(',')
    .slice(0, -1)
    .map((each) => Buffer.from(each, 'base64').toString());

const ALL_TEMPLATES =
  'out: "{{ range .Values.templates }}{{ tpl .text (set .data "Template" $.Template) | b64enc }},{{ end }}"\n';

function byHelm(templates: readonly Template[], { render, repository, parser }: Reader): Texts {
  const folder = posix.join(repository, '.templates');
  const written = render({
    program: 'helm',
    folder,
    copy: new Map([
      [`${folder}/Chart.yaml`, 'apiVersion: v2\nname: template\nversion: 0.0.0\n'],
      [`${folder}/values.yaml`, JSON.stringify({ templates })],
      [`${folder}/templates/all.yaml`, ALL_TEMPLATES],
    ]),
  });
  if (written.reason !== undefined) return { ...written, reason: causeIn(written.reason) };
  return { texts: decoded(text(parser.objectsIn(new TextDecoder().decode(written.output))[0] ?? {}, 'out')) };
}

/** helmfile gets a state of our own: with the repository's, it would run hooks and read any file of the machine. */
function byHelmfile(templates: readonly Template[], { render, repository }: Reader): Texts {
  const unsafe = templates.flatMap(({ text: each }) => UNSAFE.exec(each.replaceAll('{{-', '{{ '))?.[1] ?? []);
  if (unsafe.length > 0) {
    return { reason: `it calls ${unsafe[0]}, with which a change could reach secrets or other machines` };
  }
  const quoted = (value: string): string => `("${Buffer.from(value).toString('base64')}" | b64dec)`;
  const actions = templates.map(
    (each) => `{{ tpl ${quoted(each.text)} (fromYaml ${quoted(JSON.stringify(each.data))}) | b64enc }},`,
  );
  const folder = posix.join(repository, '.templates');
  const state = `values:\n- out: "${actions.join('')}"\nreleases: [{name: none, chart: none/none}]\n`;
  const written = render({ program: 'helmfile', folder, copy: new Map([[`${folder}/helmfile.yaml.gotmpl`, state]]) });
  if (written.reason !== undefined) return { ...written, reason: causeIn(written.reason) };
  const [environment] = [JSON.parse(new TextDecoder().decode(written.output)) as JsonObject | JsonObject[]].flat();
  return { texts: decoded(text(object(environment, 'values'), 'out')) };
}

/** The innermost error: the outer ones quote the template of our own. */
const causeIn = (error: string): string =>
  error.replace(/^[^]*template: [^ ]+:\d+(?::\d+)?: (?:executing "[^"]*" )?/, '');
