import type { Location } from '../diagnostic';
import type { Node } from './node';
import { lineStarts, positionAt } from '../text';

/** Converts an offset in the text of a file to a location. */
export type Locate = (offset: number) => Location;

export function locator(file: string, text: string): Locate {
  const starts = lineStarts(text);
  return (offset) => ({ file, ...positionAt(starts, offset) });
}

/**
 * The offset of a field's key or of a list item. A field that is not written has the offset of its nearest parent, and
 * a field that an alias brings has the offset of the anchor.
 */
export function offsetOf(node: Node, path: readonly (string | number)[]): number {
  let offset = node.start;
  let current: Node | undefined = node;
  for (const step of path) {
    if (current.kind === 'mapping') {
      const entry = current.entries.get(String(step));
      if (entry === undefined) return offset;
      offset = entry.key.start;
      current = entry.value;
    } else if (current.kind === 'sequence') {
      const item = current.items[Number(step)] as Node | undefined;
      if (item === undefined) return offset;
      offset = item.start;
      current = item;
    } else {
      return offset;
    }
  }
  return offset;
}
