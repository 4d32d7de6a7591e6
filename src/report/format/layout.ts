import { thousands } from '../../base/format';

/** The width of lines in files and pipes, on every machine: the same input gives the same bytes. */
export const WIDTH = 100;
/** The least width of lines: columns do not fit into less. */
const MIN_WIDTH = 40;

/**
 * The width of lines at present. A variable, not a parameter: nearly every function of this folder wraps a text, so all
 * would have to pass the width on. Rendering is synchronous, so one `atWidth` cannot disturb another.
 */
let currentWidth = WIDTH;

export const presentWidth = (): number => currentWidth;

/**
 * Renders for a terminal of so many columns. `render` has to return the whole text: pieces of a generator that are made
 * later have another width.
 */
export function atWidth<T>(columns: number, render: () => T): T {
  const before = currentWidth;
  currentWidth = Math.min(WIDTH, Math.max(MIN_WIDTH, columns));
  try {
    return render();
  } finally {
    currentWidth = before;
  }
}

/** `1 state`, `2 states`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${thousands(count)} ${count === 1 ? one : many}`;
}

/**
 * Breaks a text at spaces. The first line begins with `first`, the others with `rest`, by default the same number of
 * spaces. A word that is longer than a line stays whole.
 */
export function wrap(text: string, first: string, rest = ' '.repeat(first.length)): string[] {
  const lines: string[] = [];
  let line = first;
  let empty = true;
  for (const word of text.split(' ')) {
    if (!empty && line.length + 1 + word.length > currentWidth) {
      lines.push(line);
      line = rest;
      empty = true;
    }
    line += empty ? word : ` ${word}`;
    empty = false;
  }
  return [...lines, line];
}

/** Lines of a table with columns two spaces apart. The last column is wrapped. */
export function table(heading: readonly string[], rows: readonly (readonly string[])[], indent = ''): string[] {
  const all = [heading, ...rows];
  const widths = heading.map((_, column) => Math.max(...all.map((row) => row[column].length)));
  return all.flatMap((row) => {
    const lead =
      indent +
      row
        .slice(0, -1)
        .map((cell, column) => `${cell.padEnd(widths[column])}  `)
        .join('');
    return wrap(row[row.length - 1], lead);
  });
}
