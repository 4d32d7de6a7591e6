/** An object that the API server refuses, and the fields that it names. */
export interface Refusal {
  readonly kind: string;
  readonly name: string;
  readonly fields: readonly string[];
}

/** The words after a field (apimachinery/pkg/util/validation/field/errors.go:ErrorType.String). */
const ERRORS = [
  'Not found',
  'Required value',
  'Duplicate value',
  'Invalid value',
  'Unsupported value',
  'Forbidden',
  'Too long',
  'Too many',
  'Internal error',
  'Invalid value type',
].join('|');

/** A field begins the text, a line of a list, or an item in brackets. */
const FIELD = new RegExp(`(?:^|\\n\\* |\\[|, )([A-Za-z][^\\s:"]*): (?:${ERRORS})`, 'g');

/** All refusals in what `kubectl apply` prints, which goes on after a refused object. */
export function refusalsIn(printed: string): Refusal[] {
  const found = [...printed.matchAll(/(?:The )?(\w+) "([^"\n]+)" is (?:invalid|forbidden): /g)];
  return found.map((match, index) => {
    const text = printed.slice(match.index + match[0].length, found[index + 1]?.index);
    return {
      kind: match[1],
      name: match[2],
      fields: [...new Set([...text.matchAll(FIELD)].map(([, field]) => field))],
    };
  });
}
