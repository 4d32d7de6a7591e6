/** Checks the parameters of PostgreSQL, MySQL, MariaDB and Valkey as their servers do when they start. */
import { distance as editDistance } from 'fastest-levenshtein';
import { MASK } from '../../manifest/secrets/free-text';
import type { Dialect, Objection } from './dialect';
import { MARIADB, MYSQL } from './mysql';
import { POSTGRESQL } from './postgresql';
import { type Parameters, parametersOf, type Product, releasesWith } from './table';
import { VALKEY } from './valkey';
import { versionOf } from '../reference';
import { valueSince } from '../versions';

export const DIALECTS: { readonly [product in Product]: Dialect } = {
  postgresql: POSTGRESQL,
  mysql: MYSQL,
  mariadb: MARIADB,
  valkey: VALKEY,
};

export interface ParameterProblem {
  readonly name: string;
  /** A clause. It has the value only of a number or an enum, because others can be passwords. */
  readonly text: string;
  readonly advice: string;
  /** `likely`: a later patch or a plugin may let the server start. */
  readonly effect: 'refused' | 'likely' | 'adjusted';
}

/** The kubelet, Flux or a template fills these in. */
const PLACEHOLDER = /\$|\{\{/;

/** A name with at most this many wrong letters is taken for a misspelling. */
const MAX_TYPOS = 2;

/** It finds nothing for a release that is not recorded. */
export function checkParameters(
  product: Product,
  image: string,
  given: ReadonlyMap<string, string>,
): ParameterProblem[] {
  const parameters = given.size === 0 ? undefined : parametersOf(product, image);
  if (parameters === undefined) return [];
  const dialect = DIALECTS[product];
  const problems: ParameterProblem[] = [];
  for (const [name, value] of given) {
    const parameter = parameters.get(name);
    if (parameter === undefined) {
      if (!PLACEHOLDER.test(name) && !dialect.mayKnow(name, parameters))
        problems.push(unknownName(product, parameters, name));
      continue;
    }
    if (PLACEHOLDER.test(value)) continue;
    const objection = dialect.checkValue(value, parameter) ?? findContradiction(dialect, image, name, given);
    if (objection === undefined) continue;
    const { problem, advice, isAdjusted } = objection;
    problems.push({
      name,
      text: `${name} is '${value}', ${problem}`,
      advice,
      effect: isAdjusted ? 'adjusted' : 'refused',
    });
  }
  return problems;
}

function findContradiction(
  { contradictions }: Dialect,
  image: string,
  name: string,
  given: ReadonlyMap<string, string>,
): Objection | undefined {
  const value = given.get(name)!;
  const own = contradictions.filter((each) => each.name === name);
  return own.find(({ holds, other, otherDefault }) =>
    holds(value, given.get(other) ?? valueSince(otherDefault, versionOf(image)!)!),
  );
}

function unknownName(product: Product, parameters: Parameters, name: string): ParameterProblem {
  // The argument `--password VALUE` is one name to the server.
  const text = `this release has no parameter ${name.replace(/ .*/s, ` ${MASK}`)}`;
  const releases = releasesWith(product, name);
  if (releases.length > 0)
    return { name, text, advice: `remove it: it belongs to ${releases.join(', ')}`, effect: 'refused' };
  const candidates = [...parameters.keys()].filter(({ length }) => Math.abs(length - name.length) <= MAX_TYPOS);
  const dashed = name.replaceAll('_', '-');
  const meant = parameters.has(dashed) ? dashed : candidates.find((each) => editDistance(name, each) <= MAX_TYPOS);
  if (meant !== undefined) return { name, text, advice: `write ${meant}`, effect: 'refused' };
  return { name, text, advice: 'remove it, unless a plugin or a later patch of the server has it', effect: 'likely' };
}
