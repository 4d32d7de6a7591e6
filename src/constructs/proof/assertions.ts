import { Chart } from 'cdk8s';
import { ProofOptions } from './proof-options';
import { failuresOf, synthesizedFiles } from './prover';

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
    const [report] = failuresOf([this.chart], synthesizedFiles([this.chart]), options);
    if (report !== undefined) throw new Error(report);
  }

  private named(kind: string): string[] {
    return this.objects.filter((object) => object.kind === kind).map((object) => object.metadata?.name);
  }
}

/** One line for each field of the part that the value lacks or has otherwise. */
function differencesFrom(value: unknown, part: unknown, path: string = ''): string[] {
  if (isList(part)) {
    if (!isList(value)) return [difference(value, part, path)];
    if (value.length !== part.length) return [`${path} has ${value.length} items, not ${part.length}`];
    return part.flatMap((item, index) => differencesFrom(value[index], item, `${path}[${index}]`));
  }
  if (isFields(part)) {
    if (!isFields(value)) return [difference(value, part, path)];
    return Object.entries(part).flatMap(([name, field]) =>
      differencesFrom(value[name], field, path === '' ? name : `${path}.${name}`),
    );
  }
  return value === part ? [] : [difference(value, part, path)];
}

function difference(value: unknown, part: unknown, path: string): string {
  return value === undefined
    ? `${path} is missing, and should be ${JSON.stringify(part)}`
    : `${path} is ${JSON.stringify(value)}, not ${JSON.stringify(part)}`;
}

function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

function isFields(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === 'object' && value !== null && !isList(value);
}
