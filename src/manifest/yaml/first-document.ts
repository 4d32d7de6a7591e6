import { linear } from '../linear';

/** The text up to the end of the first document. For libyaml, `---` or `...` ends a document that has begun. */
export function firstDocument(text: string): string {
  let hasBegun = false;
  for (const match of text.matchAll(/^.*$/gm)) {
    const line = match[0];
    if (/^---(?:[ \t\r]|$)/.test(line)) {
      if (hasBegun) return text.slice(0, match.index);
      hasBegun = true;
    } else if (hasBegun && /^\.\.\.(?:[ \t\r]|$)/.test(line)) {
      return text.slice(0, match.index);
    } else if (!/^[ \t\r\ufeff]*(?:#|%|$)/.test(line)) {
      hasBegun = true;
    }
  }
  return text;
}

function nextLine(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end + 1;
}

/**
 * The offset of the first line that does not match. A regular expression over a million lines would exhaust its stack.
 */
export function firstLine(text: string, skipped: RegExp): number {
  let line = 0;
  while (line < text.length) {
    const next = nextLine(text, line);
    if (!skipped.test(text.slice(line, next).replace(linear(/[\r\n]+$/), ''))) return line;
    line = next;
  }
  return line;
}
