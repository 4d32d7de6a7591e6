/** Decides whether a chart may fail only because `lookup` finds nothing without a cluster. */
import { linear } from '../../manifest/linear';

export const LOOKUP = /\blookup\s+["($.]/;

const ACTION = linear(/\{\{-?\s*([^]*?)\}\}/g);
const INCLUDE = /\b(?:include|template)\s+(?:"(?<name>[^"]*)"|[($.])/g;
const VARIABLE = /\$\w+/g;

const actionsIn = (template: string) =>
  [...template.matchAll(ACTION)]
    .map(({ 1: code, index }) => ({ code, index }))
    .filter(({ code }) => !code.startsWith('/*'));

/** An include whose name is computed can be any template. */
function callsLookup(code: string, helpers: ReadonlySet<string>): boolean {
  const included = [...code.matchAll(INCLUDE)].map(({ groups }) => groups?.name);
  return LOOKUP.test(code) || included.some((name) => name === undefined || helpers.has(name));
}

/** The named templates that call `lookup`, directly or through others. */
function helpersWithLookup(templates: readonly string[]): ReadonlySet<string> {
  const definitions = templates
    .flatMap((template) => template.split(/\{\{-?\s*define\s+"/).slice(1))
    .map((text) => ({ name: text.slice(0, text.indexOf('"')), actions: actionsIn(text) }));
  const helpers = new Set<string>();
  for (let count = -1; count < helpers.size;) {
    count = helpers.size;
    for (const { name, actions } of definitions) {
      if (actions.some(({ code }) => callsLookup(code, helpers))) helpers.add(name);
    }
  }
  return helpers;
}

/**
 * Whether the result of a `lookup` reaches a line of a template: by a call, a variable, or a condition around it.
 *
 * @param line from 1. Undefined stands for any line
 * @param templates all of the chart and its dependencies
 */
export function dependsOnLookup(template: string, line: number | undefined, templates: readonly string[]): boolean {
  const helpers = helpersWithLookup(templates);
  const actions = actionsIn(template);
  if (line === undefined) return actions.some(({ code }) => callsLookup(code, helpers));

  const end = template.split('\n').slice(0, line).join('\n').length;
  const start = template.lastIndexOf('\n', end - 1);
  const variables = new Set<string>();
  /** For each open block, whether its condition depends on a lookup. */
  const blocks: boolean[] = [];
  for (const { code, index } of actions.filter((action) => action.index < end)) {
    const names: string[] = code.match(VARIABLE) ?? [];
    const depends = blocks.includes(true) || callsLookup(code, helpers) || names.some((name) => variables.has(name));
    if (depends && index + code.length > start) return true;
    // These functions change a map in place, such as the values.
    if (depends && /\b(?:set|merge\w*) /.test(code)) return true;
    if (depends && /^\$\w+\s*:?=/.test(code)) variables.add(names[0]);
    if (/^(?:end|else)\b/.test(code)) blocks.pop();
    if (/^(?:if|else|with|range|define|block)\b/.test(code)) blocks.push(depends);
  }
  return false;
}
