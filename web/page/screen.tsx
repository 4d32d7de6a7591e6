import type { JSX } from 'preact';
import type { Screen as ScreenView } from '../../src/report/html/view';

/** The output of a command. It is folded if it is the same as in the previous step. */
export function Screen({
  screen,
  before,
  isOpen,
}: {
  readonly screen: ScreenView;
  readonly before: ScreenView | undefined;
  readonly isOpen: boolean;
}): JSX.Element {
  const { command, rows } = screen;
  const known = new Map(before?.rows.map((row) => [row[0], row]));
  const isChanged = (row: readonly string[], column: number): boolean =>
    before !== undefined && known.get(row[0])?.[column] !== row[column];
  const hasChanged =
    rows.length !== before?.rows.length || rows.some((row) => row.some((_, column) => isChanged(row, column)));
  const heading = rows[0].length > 1 ? rows[0] : undefined;
  const body = heading === undefined ? rows : rows.slice(1);
  return (
    <details class="screen" open={isOpen || hasChanged}>
      <summary>
        <code>{command}</code>
        {hasChanged ? '' : ' (unchanged)'}
      </summary>
      <div class="scrolls" tabIndex={0} role="group" aria-label={command}>
        <table>
          {heading && (
            <thead>
              <tr>
                {heading.map((cell) => (
                  <th key={cell} scope="col">
                    {cell}
                  </th>
                ))}
              </tr>
            </thead>
          )}
          <tbody>
            {body.map((row) => (
              <tr key={row[0]}>
                {row.map((cell, column) => (
                  <td key={column} class={isChanged(row, column) ? 'changed' : ''}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  );
}
