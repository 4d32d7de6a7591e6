/**
 * JSON as Go's encoding/json writes it: sorted keys, and `<`, `>`, `&` and the line separators of JavaScript escaped.
 */
import { UNPAIRED_SURROGATE } from '../src/manifest/yaml/node';
import type { Node } from '../src/manifest/yaml/node';
import { byCodePoint } from '../src/manifest/text';

export function toJson(node: Node): string {
  switch (node.kind) {
    case 'null':
      return 'null';
    case 'boolean':
      return String(node.value);
    case 'integer':
      return node.digits;
    // JavaScript and Go agree on the shortest digits and on where the exponent starts, but not on minus zero.
    case 'float':
      return Object.is(node.value, -0) ? '-0' : String(node.value);
    case 'string':
      return quoted(node.value);
    case 'sequence':
      return `[${node.items.map(toJson).join(',')}]`;
    case 'mapping': {
      const entries = [...node.entries].sort(([a], [b]) => byCodePoint(a, b));
      return `{${entries.map(([key, { value }]) => `${quoted(key)}:${toJson(value)}`).join(',')}}`;
    }
  }
}

/** Go writes an unpaired surrogate as the escape `\ufffd`, but a real U+FFFD as the character. */
function quoted(text: string): string {
  const parts = text.split(UNPAIRED_SURROGATE).map((part) => JSON.stringify(part).slice(1, -1));
  return `"${parts.join('\\ufffd').replace(/[\u2028\u2029<>&]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)}"`;
}
