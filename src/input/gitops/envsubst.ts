/**
 * The expressions that Flux fills in, such as `${NAME:=default}` (https://github.com/fluxcd/pkg/tree/main/envsubst).
 * They differ from the expressions of a shell. test/input/envsubst.suite.ts compares this file with `flux envsubst`.
 */
import { matchingPrefixes } from '../units/glob';
import type { Variables } from '../units/unit';
import { MAX_SIZE } from '../../manifest/object-size';

export interface Substituted {
  /** An expression that has a mistake, or needs a variable without a value, stays as it is. */
  readonly text: string;
  readonly unset: readonly string[];
  /** The beginning of the first expression that Flux cannot parse. */
  readonly unparsable?: string;
}

/** The value of a variable that is set, and cannot be read. Its default does not apply. */
export const unknownValue = (name: string): string => `\${${name}}`;

/** No object is larger. Beyond it, a variable counts as unknown: variables that repeat each other would fill the memory. */
const MAX_FILLED = MAX_SIZE.request;
const MAX_DEPTH = 20;
/** Longer expressions count as unclosed, which bounds the time for a text with many of those. */
const MAX_EXPRESSION_LENGTH = 10_000;

/** Flux treats `:?` and `:+` like `:-`. */
const DEFAULT_OPERATOR = /^(?::[-=?+]|=)$/;

export function envsubst(template: string, variables: Variables): Substituted {
  const unset: string[] = [];
  let unparsable: string | undefined;
  let text = '';
  let position = 0;
  let room = MAX_FILLED;
  const valueOf = (name: string): string | undefined => {
    const value = Object.hasOwn(variables, name) ? variables[name] : undefined;
    room -= value?.length ?? 0;
    return room < 0 && value !== undefined ? unknownValue(name) : value;
  };
  const marks = /\$[${]/g;
  for (let mark = marks.exec(template); mark !== null; mark = marks.exec(template)) {
    text += template.slice(position, mark.index);
    position = marks.lastIndex;
    if (mark[0] === '$$') {
      text += '$';
      continue;
    }
    const rest = template.slice(mark.index, mark.index + MAX_EXPRESSION_LENGTH);
    const parser = new ExpressionParser(rest, valueOf);
    const value = parser.expression(0);
    if (parser.hasFailed) {
      unparsable ??= /^[^}\n]{0,60}\}?/.exec(rest)![0];
      text += '${';
      continue;
    }
    unset.push(...parser.unset);
    text += value ?? rest.slice(0, parser.position);
    position = mark.index + parser.position;
    marks.lastIndex = position;
  }
  return { text: text + template.slice(position), unset, unparsable };
}

/** Evaluates the expression at the start of a text. A value is undefined if it needs a variable that is not set. */
class ExpressionParser {
  public position = 0;
  public hasFailed = false;
  public readonly unset: string[] = [];

  constructor(
    private readonly text: string,
    private readonly valueFor: (name: string) => string | undefined,
  ) {}

  public expression(depth: number): string | undefined {
    this.expect(/\$\{/y);
    const isLength = this.take(/#/y) !== undefined;
    const name = this.expect(/[\p{L}\p{Nd}_]+/uy);
    const operator = isLength ? 'length' : (this.take(/:[-=?+]?|=|[,^]{1,2}|\/[/#%]?|##?|%%?/y) ?? '');
    const operands = this.operands(operator, depth);
    this.expect(/\}/y);

    const value = this.valueFor(name);
    if (value === unknownValue(name)) return value;
    const areKnown = operands.every((operand) => operand !== undefined);
    if (DEFAULT_OPERATOR.test(operator)) return value || (areKnown ? operands.join('') : undefined);
    if (value === undefined) this.unset.push(name);
    // A replacement or a pattern takes the product of both lengths.
    if ((value?.length ?? 0) * operands.join('').length > MAX_FILLED) return unknownValue(name);
    return value !== undefined && areKnown ? applyOperator(operator, value, operands) : undefined;
  }

  private operands(operator: string, depth: number): (string | undefined)[] {
    const operand = (literal = /(?:(?!\$\{)[^}])+/y, escapes?: RegExp): string | undefined => {
      if (this.isAt('${') && depth < MAX_DEPTH) return this.expression(depth + 1);
      const text = this.expect(literal);
      return escapes === undefined ? text : text.replace(escapes, (escape) => escape[1]);
    };
    if (DEFAULT_OPERATOR.test(operator)) {
      const parts = [];
      while (!this.hasFailed && !this.isAt('}')) parts.push(operand());
      return parts;
    }
    if (operator === ':') {
      const offset = operand(/(?:(?!\$\{)[^:}])+/y);
      return this.take(/:+/y) === undefined ? [offset] : [offset, operand()];
    }
    if (operator.startsWith('/')) {
      const escapes = /\$\$|\\[/\\]/g;
      const search = operand(/(?:\$\$|\\[/\\]|(?!\$\{)[^/])+/y, escapes);
      this.expect(/\/+/y);
      return this.isAt('}') ? [search] : [search, operand(/(?:\$\$|(?!\$\{)[^}])+/y, escapes)];
    }
    return /^[#%]/.test(operator) ? [operand()] : [];
  }

  private isAt(text: string): boolean {
    return this.text.startsWith(text, this.position);
  }

  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position;
    const taken = pattern.exec(this.text)?.[0];
    this.position += taken?.length ?? 0;
    return taken;
  }

  private expect(pattern: RegExp): string {
    const taken = this.take(pattern);
    if (taken === undefined) this.hasFailed = true;
    return taken ?? '';
  }
}

function applyOperator(operator: string, value: string, operands: readonly string[]): string {
  const [first, second = ''] = operands;
  switch (operator) {
    case 'length':
      return String(Buffer.byteLength(value));
    case ',':
      return value.slice(0, 1).toLowerCase() + value.slice(1);
    case ',,':
      return value.toLowerCase();
    case '^':
      return value.slice(0, 1).toUpperCase() + value.slice(1);
    case '^^':
      return value.toUpperCase();
    case ':':
      return substring(value, operands);
    case '/':
      return value.replace(first, () => second);
    case '//':
      return value.replaceAll(first, () => second);
    case '/#':
      return operands.length === 2 && value.startsWith(first) ? second + value.slice(first.length) : value;
    case '/%':
      return operands.length === 2 && value.endsWith(first)
        ? value.slice(0, value.length - first.length) + second
        : value;
    case '#':
    case '##':
      return trimPrefix(value, first, operator === '##');
    case '%':
    case '%%':
      return reverse(trimPrefix(reverse(value), reverse(first), operator === '%%'));
    default:
      return value;
  }
}

function substring(value: string, operands: readonly string[]): string {
  if (!operands.every((operand) => /^[-+]?\d+$/.test(operand))) return value;
  const [offset, length] = operands.map(Number);
  return value.slice(offset).slice(0, length);
}

const reverse = (text: string): string => [...text].reverse().join('');

/** Unlike a shell, Flux never takes the empty prefix for the shortest. */
function trimPrefix(value: string, pattern: string, isLongest: boolean): string {
  const matches = matchingPrefixes(pattern, value);
  const length = isLongest ? matches.lastIndexOf(true) : matches.indexOf(true, 1);
  return value.slice(Math.max(0, length));
}
