import type { Variables } from './unit';

/**
 * `$${NAME}`, `${NAME}`, `${NAME:=default}` and `${NAME:-default}` (https://github.com/fluxcd/pkg/tree/main/envsubst).
 */
const VARIABLE = /\$(\$?)\{([A-Za-z_]\w*)(?::?[-=]([^{}\n]*))?\}/g;

/**
 * A variable that is the whole value of a field: its indentation and field, a quote, its name and its default, or its
 * name without braces, which envsubst takes, too.
 */
const WHOLE_VALUE =
  /^([ \t]*(?:- +)*([\w./-]+):[ \t]+)(["']?)\$(?:\{([A-Za-z_]\w*)(?::?[-=]([^{}\n]*))?\}|([A-Za-z_]\w*))\3(?=[ \t\r]*(?:#.*)?$)/gm;

/** As a label or an annotation (fluxcd/pkg, kustomize/kustomize_varsub.go). */
const NOT_SUBSTITUTED = /^ {4}kustomize\.toolkit\.fluxcd\.io\/substitute: *["']?disabled/m;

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

function fillInDocument(document: string, variables: Variables | undefined): Filled {
  const missing: string[] = [];
  const known =
    variables === undefined || NOT_SUBSTITUTED.test(document)
      ? document
      : document.replace(VARIABLE, (whole, escaped: string, name: string, otherwise?: string) => {
          if (escaped !== '') return whole.slice(1);
          if (Object.hasOwn(variables, name)) return variables[name];
          return otherwise ?? whole;
        });
  const text = known.replace(
    WHOLE_VALUE,
    (whole, before: string, field: string, quote: string, braced?: string, otherwise?: string, bare = '') => {
      if (field === ENVIRONMENT_VALUE) return whole;
      const name = braced ?? bare;
      if (otherwise === undefined && NUMBER.test(field)) missing.push(name);
      const value = otherwise ?? (NUMBER.test(field) ? '1' : name.toLowerCase().replaceAll('_', '-'));
      return `${before}${quote}${value}${quote}`;
    },
  );
  return { text, missing: /^kind:[ \t]*["']?StatefulSet/m.test(document) ? missing : [] };
}
