/**
 * Restores U+2028 and U+2029 in values. For libyaml they end a line like a line feed, but are not folded into a space
 * (scannerc.go:read_line).
 */
import { SCALAR_STYLE, getScalarValue, parseEvents } from 'js-yaml';
import type { ScalarEvent } from 'js-yaml';
import { linear } from '../linear';

const SEPARATOR = /[\u2028\u2029]/;
const BREAK = /\r\n|[\r\n\x85\u2028\u2029]/g;
/** Breaks with the blanks around them and between them. */
const BREAKS = linear(/[ \t]*(?:\r\n|[\r\n\x85\u2028\u2029])(?:[ \t]*(?:\r\n|[\r\n\x85\u2028\u2029]))*[ \t]*/g);
const ESCAPES: { readonly [character: string]: string } = { '\u2028': '\\L', '\u2029': '\\P', '\n': '\\n', ' ': ' ' };

export const hasSeparators = (text: string): boolean => SEPARATOR.test(text);

/**
 * The value of a scalar that was read with line feeds in place of the separators.
 *
 * @param written the scalar as it stands in the file, without quotes
 */
export function withSeparators(value: string, written: string, { style }: ScalarEvent): string {
  if (!hasSeparators(written)) return value;
  switch (style) {
    case SCALAR_STYLE.PLAIN:
      return written.replace(BREAKS, folded);
    case SCALAR_STYLE.SINGLE_QUOTED:
      return written.replace(BREAKS, folded).replaceAll("''", "'");
    case SCALAR_STYLE.DOUBLE_QUOTED:
      return unescaped(written.replace(BREAKS, (run) => [...folded(run)].map((each) => ESCAPES[each]).join('')));
    case SCALAR_STYLE.LITERAL_BLOCK: {
      const breaks = breaksIn(written);
      return value.replace(/\n/g, () => breaks.shift() ?? '\n');
    }
    default:
      return value;
  }
}

const breaksIn = (text: string): string[] =>
  Array.from(text.matchAll(BREAK), ([found]) => (SEPARATOR.test(found) ? found : '\n'));

/** One line feed is a space, and more are one less; a separator in the first place stays as well. */
function folded(run: string): string {
  const [first, ...rest] = breaksIn(run);
  return first === '\n' ? rest.join('') || ' ' : first + rest.join('');
}

function unescaped(written: string): string {
  const text = `"${written}"`;
  const scalar = parseEvents(text, {}).find((event): event is ScalarEvent => 'valueStart' in event);
  return scalar === undefined ? '' : getScalarValue(text, scalar);
}
