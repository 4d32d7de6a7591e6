/**
 * A test for paths. `?` is one character and `{a,b}` a choice. `**` matches across folders.
 *
 * @param isStarDeep whether `*` does so too, as in Argo CD (docs/user-guide/directory.md)
 */
export function glob(pattern: string, isStarDeep = false): (path: string) => boolean {
  const patterns = choicesIn(pattern).map((each) => each.match(/\*\*\/|\*\*|[^]/g) ?? []);
  return (path) => patterns.some((tokens) => matches(tokens, path, isStarDeep));
}

/** The most patterns that one stands for. Further choices are taken literally. */
const MAX_CHOICES = 256;

function choicesIn(pattern: string): string[] {
  const all = [pattern];
  for (let at = 0; at < all.length && all.length < MAX_CHOICES;) {
    const [, before, choices, after] = /^([^{]*)\{([^{}]*)\}([^]*)$/.exec(all[at]) ?? [];
    if (choices === undefined) at++;
    else all.splice(at, 1, ...choices.split(',').map((choice) => before + choice + after));
  }
  return all;
}

/** Follows all positions in the path at once: a regular expression with many stars would take exponential time. */
function matches(tokens: readonly string[], path: string, isStarDeep: boolean): boolean {
  let reached = Array.from({ length: path.length + 1 }, (_, at) => at === 0);
  for (const token of tokens) {
    const before = reached;
    let isOpen = false;
    reached = before.map((isHere, at) => {
      const last = path[at - 1];
      if (!token.startsWith('*')) return at > 0 && before[at - 1] && (token === '?' ? last !== '/' : token === last);
      isOpen = isHere || (isOpen && (token !== '*' || isStarDeep || last !== '/'));
      return token === '**/' ? isHere || (isOpen && last === '/') : isOpen;
    });
  }
  return reached[path.length];
}
