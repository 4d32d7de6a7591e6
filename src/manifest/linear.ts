/**
 * Regular expressions that take linear time. JavaScript backtracks, so even `/a.*b/` takes minutes for a megabyte of
 * `a`. `npm run check` finds each such pattern, and accepts it only within `linear`.
 */
import type { RE2JS } from 're2js';

/** Up to this length, backtracking is harmless, and quicker than to load RE2. */
const SHORT_TEXT = 256;

/** The playground is compiled without the types of Node, and its bundler provides this. */
declare const require: (name: string) => unknown;

/** On first use, because most runs do without it. */
const loadRe2 = (): typeof RE2JS => (require('re2js') as typeof import('re2js')).RE2JS;

/** Compiles a pattern as Go does. Throws if RE2 does not know its syntax. */
export const compileRe2 = (pattern: string): RE2JS => loadRe2().compile(pattern);

/** By their text, because `matchAll` works on a copy of a pattern. */
const programs = new Map<string, RE2JS>();

function programOf(pattern: RegExp): RE2JS {
  const key = String(pattern);
  if (!programs.has(key)) programs.set(key, compileRe2(loadRe2().translateRegExp(pattern)));
  return programs.get(key)!;
}

/** `test`, `match`, `matchAll`, `replace` and `search` all call `exec`. */
export class LinearPattern extends RegExp {
  public override exec(text: string): RegExpExecArray | null {
    if (text.length <= SHORT_TEXT || this.sticky) return super.exec(text);
    const program = programOf(this);
    const matcher = program.matcher(text);
    const start = this.global ? this.lastIndex : 0;
    const isFound = start <= text.length && matcher.find(start);
    if (this.global) this.lastIndex = isFound ? matcher.end() : 0;
    if (!isFound) return null;
    const groups = Array.from({ length: program.groupCount() + 1 }, (_, group) => matcher.group(group) ?? undefined);
    const named = Object.entries(program.namedGroups()).map(([name, group]) => [name, groups[group]]);
    return Object.assign(groups, {
      index: matcher.start(),
      input: text,
      groups: named.length === 0 ? undefined : Object.fromEntries(named),
    }) as RegExpExecArray;
  }
}

/**
 * The same pattern, which RE2 runs on long texts. It can have no lookaround, no backreference, and none of the flags
 * `d`, `m` and `y`. `split` gains nothing from it.
 */
export const linear = (pattern: RegExp): RegExp => new LinearPattern(pattern);
