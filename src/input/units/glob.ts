import { posix } from 'path';

/**
 * A test for paths. `?` is one character, `[a-c]` one of these, and `{a,b}` a choice. `**` matches across folders.
 *
 * @param isStarDeep whether `*` does so too, as in Argo CD (docs/user-guide/directory.md)
 */
export function glob(pattern: string, isStarDeep = false): (path: string) => boolean {
  const patterns = expandChoices(pattern).map(tokenize);
  return (path) => patterns.some((tokens) => match(tokens, path, isStarDeep)[path.length]);
}

/** The deepest folder that has all matches of a pattern. */
export const globBase = (pattern: string): string => posix.dirname(`${pattern.replace(/[*?{[].*/s, '')}x`);

/** For each length, whether the beginning of a text matches a pattern of a shell, to which a slash means nothing. */
export const matchingPrefixes = (pattern: string, text: string): boolean[] =>
  match(tokenize(pattern.replace(/\*+/g, '*')), text, true);

const tokenize = (pattern: string): string[] => pattern.match(/\*\*\/|\*\*|\[[^[\]]+\]|\\?[^]/g) ?? [];

function matchesCharacter(token: string, character: string, isStarDeep: boolean): boolean {
  if (token === '?') return isStarDeep || character !== '/';
  if (token.length <= 2) return token.at(-1) === character;
  const isNegated = token[1] === '^';
  const ranges: string[] = token.slice(isNegated ? 2 : 1, -1).match(/.-.|./gs) ?? [];
  return ranges.some((range) => range[0] <= character && character <= range.at(-1)!) !== isNegated;
}

/** The most patterns that one stands for. Further choices are taken literally. */
const MAX_CHOICES = 256;
/** The same for the characters of all of them. */
const MAX_EXPANDED = 100_000;

/** `a{b,c}` gives `ab` and `ac`. */
export function expandChoices(pattern: string): string[] {
  const all = [pattern];
  for (let at = 0; at < all.length && all.length < MAX_CHOICES && all.length * pattern.length < MAX_EXPANDED;) {
    const [, before, choices, after] = /^([^{]*)\{([^{}]*)\}([^]*)$/.exec(all[at]) ?? [];
    if (choices === undefined) at++;
    else all.splice(at, 1, ...choices.split(',').map((choice) => before + choice + after));
  }
  return all;
}

/** Follows all positions in the path at once: a regular expression with many stars would take exponential time. */
function match(tokens: readonly string[], path: string, isStarDeep: boolean): boolean[] {
  let reached = Array.from({ length: path.length + 1 }, (_, at) => at === 0);
  for (const token of tokens) {
    if (!reached.includes(true)) break;
    const before = reached;
    let isOpen = false;
    reached = before.map((isHere, at) => {
      const last = path[at - 1];
      if (!token.startsWith('*')) return at > 0 && before[at - 1] && matchesCharacter(token, last, isStarDeep);
      isOpen = isHere || (isOpen && (token !== '*' || isStarDeep || last !== '/'));
      return token === '**/' ? isHere || (isOpen && last === '/') : isOpen;
    });
  }
  return reached;
}
