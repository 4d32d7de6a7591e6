import { Chart } from 'cdk8s';
import { ProofOptions } from './proof-options';
import { proveCharts, synthesizedFiles } from './prover';
import { compare, Pair } from '../../manifest/compare';
import { isObject, Json } from '../../manifest/json';

/**
 * Assertions on the manifests of a chart, for any language and test framework. Each method throws if its assertion
 * fails. In jest, the matchers of `cdk8s-stateful/jest` do the same.
 */
export class Assertions {
  /**
   * Synthesizes a chart.
   *
   * @throws if the chart cannot be synthesized
   */
  public static of(chart: Chart): Assertions {
    return new Assertions(chart, chart.toJson());
  }

  private constructor(
    private readonly chart: Chart,
    private readonly objects: readonly any[],
  ) {}

  /**
   * Asserts that the chart has this many objects of a kind.
   *
   * @param kind such as `StatefulSet`
   * @param count the expected number of objects
   * @throws if there are more or fewer
   */
  public countIs(kind: string, count: number): void {
    const names = this.named(kind);
    if (names.length !== count) {
      throw new Error(
        `expected ${count} of kind ${kind}, found ${names.length}${names.length === 0 ? '' : `: ${names.join(', ')}`}`,
      );
    }
  }

  /**
   * Asserts that an object of a kind has these fields, and possibly others. A list must have the same length, and each
   * item the given fields.
   *
   * @param kind such as `StatefulSet`
   * @param part such as `{ spec: { replicas: 3 } }`
   * @throws if no object has all of them; the message lists the differences of the closest object
   */
  public has(kind: string, part: any): void {
    const candidates = this.objects
      .filter((object) => object.kind === kind)
      .map((object) => ({ object, differences: differencesFrom(object, part) }));
    if (candidates.some(({ differences }) => differences.length === 0)) return;
    const [closest] = candidates.sort((a, b) => a.differences.length - b.differences.length);
    throw new Error(
      closest === undefined
        ? `there is no ${kind}`
        : `no ${kind} has all of this; the closest is ${closest.object.metadata?.name}, where\n  ${closest.differences.join('\n  ')}`,
    );
  }

  /**
   * Asserts that every guarantee of every StatefulSet in the chart is proved.
   *
   * @param options the same as for the command line
   * @throws the report, if a guarantee is refuted or the proof is inconclusive
   */
  public isProved(options: ProofOptions = {}): void {
    const { isProved, text } = proveCharts([this.chart], synthesizedFiles([this.chart]), options);
    if (!isProved) throw new Error(text);
  }

  private named(kind: string): string[] {
    return this.objects.filter((object) => object.kind === kind).map((object) => object.metadata?.name);
  }
}

/** One line for each field of the part that the object lacks or has otherwise. */
function differencesFrom(object: Json, part: Json): string[] {
  const isSame = ({ before, after }: Pair): boolean => before === after;
  return compare<Pair>({ path: [], before: object, after: part }, { isSame, children }).map(describeDifference);
}

/** Only the fields of `after`, the expected part, are compared. */
function children({ path, before, after }: Pair): Pair[] | undefined {
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) {
    return after.map((item, index) => ({ path: [...path, `[${index}]`], before: before[index], after: item }));
  }
  if (!isObject(before) || !isObject(after)) return undefined;
  return Object.keys(after).map((name) => ({ path: [...path, `.${name}`], before: before[name], after: after[name] }));
}

function describeDifference({ path, before: actual, after: expected }: Pair): string {
  const field = path.join('').replace(/^\./, '');
  if (actual === undefined) return `${field} is missing, and should be ${JSON.stringify(expected)}`;
  if (Array.isArray(actual) && Array.isArray(expected)) {
    return `${field} has ${actual.length} items, not ${expected.length}`;
  }
  return `${field} is ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`;
}
