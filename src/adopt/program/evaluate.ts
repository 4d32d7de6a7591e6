/** Runs a program with the real constructs, which the command line hands in. No text of the input becomes code. */
import { Code, type Program, type Value } from './code';
import type { JsonObject } from '../../manifest/json';

/** The exports of cdk8s and of this package, and `kplus`. */
export type Library = { readonly [name: string]: any };

/** @throws the errors of the constructs */
export function evaluate(program: Program, library: Library): JsonObject[] {
  const app = new library.App();
  const chart = new library.Chart(app, program.name, { namespace: program.namespace });
  const scope = new Map<string, unknown>([...Object.entries(library), ['this', chart]]);
  const lookUp = ([first, ...rest]: readonly string[]): any =>
    rest.reduce((owner: any, key) => owner[key], scope.get(first));

  const valueOf = (value: Value): any => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(valueOf);
    if (!(value instanceof Code)) {
      return Object.fromEntries(
        Object.entries(value).flatMap(([key, item]) => (item === undefined ? [] : [[key, valueOf(item)]])),
      );
    }
    const { node } = value;
    if (node.kind === 'octal' || node.kind === 'comment') return valueOf(node.value);
    if (node.kind === 'method') return valueOf(node.of)[node.name](...node.args.map(valueOf));
    const path = node.path.split('.');
    if (node.kind === 'name') return lookUp(path);
    const args = node.args.map(valueOf);
    return node.kind === 'new' ? new (lookUp(path))(...args) : lookUp(path.slice(0, -1))[path.at(-1)!](...args);
  };

  for (const { constant, code } of program.statements) {
    const value = valueOf(code);
    if (constant !== undefined) scope.set(constant, value);
  }
  return JSON.parse(JSON.stringify(chart.toJson())) as JsonObject[];
}
