import { failure } from './problem';

/**
 * Refuses tabs that YAML 1.2 allows and libyaml does not: outside of brackets, where a key could start. That is at the
 * start of a line, and after `-` and `?` (scannerc.go:yaml_parser_scan_to_next_token).
 *
 * @param start the end of a value
 * @param end the start of the next value
 */
export function refuseTabs(text: string, start: number, end: number, isKeyPossible: boolean): void {
  let mayBeKey = isKeyPossible;
  for (let offset = start; offset < end; offset += 1) {
    switch (text[offset]) {
      case '\t':
        if (mayBeKey) {
          throw failure({
            name: 'syntax',
            message: 'found character that cannot start any token',
            offset,
            advice: 'indent with spaces, not with tabs',
          });
        }
        break;
      // No key may follow the marker `---` on its line.
      case '-':
        if (text.startsWith('---', offset)) {
          offset += 2;
          mayBeKey = false;
        } else {
          mayBeKey = true;
        }
        break;
      case '#':
      case '%':
        while (offset + 1 < end && text[offset + 1] !== '\n' && text[offset + 1] !== '\r') offset += 1;
        break;
      case '\n':
      case '\r':
      case '?':
        mayBeKey = true;
        break;
      case ' ':
        break;
      default:
        mayBeKey = false;
    }
  }
}

/**
 * Skips the white space after a plain scalar, in which libyaml looks for more of the scalar. Here a tab is refused only
 * in the indentation (scannerc.go:yaml_parser_scan_plain_scalar).
 */
export function afterPlain(text: string, start: number, end: number, indentation: number): number {
  let column = indentation;
  for (let offset = start; offset < end; offset += 1) {
    const character = text[offset];
    if (character !== ' ' && character !== '\t' && character !== '\n' && character !== '\r') return offset;
    if (character === '\t' && column < indentation) {
      throw failure({
        name: 'syntax',
        message: 'found a tab character that violates indentation',
        offset,
        advice: 'leave the line empty, or indent with spaces',
      });
    }
    column = character === '\n' || character === '\r' ? 0 : column + 1;
  }
  return end;
}
