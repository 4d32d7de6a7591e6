import type { Variables } from './unit';
import { envsubst, unknownValue } from '../gitops/envsubst';
import { SUBSTITUTE_ANNOTATION } from '../../manifest/annotations';
import { annotationOf, labelOf } from '../../manifest/metadata';
import { objectsIn } from './yaml-objects';

/**
 * A variable that is the whole value of a field: its indentation and field, a quote, its name and its default, or its
 * name without braces, which envsubst takes, too.
 */
const WHOLE_VALUE =
  /^([ \t]*(?:- +)*([\w./-]+):[ \t]+)(["']?)\$(?:\{([A-Za-z_]\w*)(?::?[-=]([^{}\n]*))?\}|([A-Za-z_]\w*))\3(?=[ \t\r]*(?:#.*)?$)/gm;

/** Whether a label or an annotation keeps Flux from substituting. */
export function isExempt(document: string): boolean {
  if (!document.includes(SUBSTITUTE_ANNOTATION)) return false;
  const [raw] = objectsIn(document);
  return labelOf(raw, SUBSTITUTE_ANNOTATION) === 'disabled' || annotationOf(raw, SUBSTITUTE_ANNOTATION) === 'disabled';
}

/** A block of text, or a field whose whole value is a variable in quotes. */
const QUOTED_VARIABLE =
  /^( *)\S.*[|>][-+]?\r?(?:\n(?:\1 .*|)\r?$)*|^([ -]*[\w./][\w./-]*: +)(["'])(\$\{[\w:=.-]+\})\3(?=[ \r]*$)/gm;

/** Flux writes each object anew before it substitutes, without needless quotes. So `"${PORT}"` becomes a number. */
const withoutQuotes = (document: string): string =>
  document.replace(QUOTED_VARIABLE, (whole, _indent, field?: string, _quote?: string, variable?: string) =>
    field === undefined ? whole : field + variable,
  );

/** The value of an environment variable: `$NAME` in it is for the container, not for envsubst. */
const ENVIRONMENT_VALUE = 'value';

/** Fields that take a number or a quantity. */
const NUMBER =
  /^(?:replicas|storage|cpu|memory|partition|(?:host|container|target|node)?[pP]ort|m(?:in|ax)[A-Z]\w*|\w+(?:Seconds|Threshold|Limit|User|Group|Replicas))$/;

export interface Filled {
  readonly text: string;
  /** Variables without a value in number fields of a StatefulSet: without them it cannot be proved. */
  readonly missing: readonly string[];
}

/**
 * Fills in the variables of Flux and envsubst. If no Flux Kustomization applies the text, only variables that are a
 * whole value are replaced: others may belong to a script. A variable without value and default becomes its own name in
 * a text field, and 1 in a number field. Line numbers do not change.
 */
export function fillIn(text: string, variables: Variables | undefined): Filled {
  if (!text.includes('$')) return { text, missing: [] };
  const documents = text.split(/^(?=---)/m).map((document) => fillInDocument(document, variables));
  return {
    text: documents.map((document) => document.text).join(''),
    missing: [...new Set(documents.flatMap(({ missing }) => missing))],
  };
}

const BLOCK = /^( *)\S.*[|>][-+]?\r?(?:\n(?:\1 .*|)\r?$)*/gm;

/** Whether a position is within a file of a ConfigMap. Servers such as NATS and Elasticsearch expand variables there. */
function filesIn(document: string): (position: number) => boolean {
  const blocks = /^kind:[ \t]*["']?ConfigMap/m.test(document) ? [...document.matchAll(BLOCK)] : [];
  return (position) => blocks.some(({ 0: block, index }) => position > index && position < index + block.length);
}

function fillInDocument(document: string, variables: Variables | undefined): Filled {
  const missing: string[] = [];
  const isSubstituted = variables !== undefined && !isExempt(document);
  const known = isSubstituted ? envsubst(withoutQuotes(document), variables).text : document;
  const isInFile = filesIn(known);
  const text = known.replace(
    WHOLE_VALUE,
    (whole, before: string, field: string, quote: string, braced?: string, otherwise?: string, bare = '', at = 0) => {
      if (field === ENVIRONMENT_VALUE || (isInFile(at) && !NUMBER.test(field))) return whole;
      const name = braced ?? bare;
      if (variables?.[name] === unknownValue(name) && !NUMBER.test(field)) return whole;
      if (otherwise === undefined && NUMBER.test(field)) missing.push(name);
      const value = otherwise ?? (NUMBER.test(field) ? '1' : name.toLowerCase().replaceAll('_', '-'));
      return `${before}${quote}${value}${quote}`;
    },
  );
  return { text, missing: /^kind:[ \t]*["']?StatefulSet/m.test(document) ? missing : [] };
}
