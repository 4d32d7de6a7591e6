/**
 * Characters that editors do not show and that YAML takes for part of a key or a value. They come with text that is
 * copied from a web page or a chat.
 */
export const HIDDEN = /(?! )[\p{Cf}\p{Zs}\p{Zl}\p{Zp}]/u;

const NAMES: ReadonlyMap<string, string> = new Map([
  ['\u00a0', 'no-break space'],
  ['\u00ad', 'soft hyphen'],
  ['\u200b', 'zero-width space'],
  ['\u200c', 'zero-width non-joiner'],
  ['\u200d', 'zero-width joiner'],
  ['\u202f', 'narrow no-break space'],
  ['\u2060', 'word joiner'],
  ['\ufeff', 'byte order mark'],
]);

/** The first hidden character of a text, such as `no-break space (U+00A0)`. */
export function hiddenIn(text: string): string | undefined {
  const [character] = HIDDEN.exec(text) ?? [];
  if (character === undefined) return undefined;
  const code = `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
  return `${NAMES.get(character) ?? 'hidden character'} (${code})`;
}

export const withoutHidden = (text: string): string => text.replace(new RegExp(HIDDEN, 'gu'), '');
