/** The up and down sections that dbmate and goose keep in one file. */

const SECTION = /^\s*--\s*(?:migrate:|\+goose\s+|\+migrate\s+)(up|down)\b/i;
const NO_TRANSACTION = /^[ \t]*--[ \t]*(?:migrate:up\b.*\btransaction:false|\+goose[ \t]+no transaction)/im;
const STATEMENT_END = /^\s*--\s*\+goose\s+StatementEnd/i;

export const isOfDbmate = (text: string): boolean => /^--[ \t]*migrate:up\b/m.test(text);

export const asksForNoTransaction = (text: string): boolean => NO_TRANSACTION.test(text);

export const asksForVariables = (text: string): boolean => /^--[ \t]*\+goose[ \t]+ENVSUB ON/im.test(text);

/** The lines of down sections become empty, so that errors of the server keep the numbers of their lines. */
export function upSections(text: string): string {
  let isDown = false;
  let isOpen = false;
  const lines = text.split('\n').map((line) => {
    const direction = SECTION.exec(line)?.[1].toLowerCase();
    if (direction !== undefined) isDown = direction === 'down';
    // For these tools, a marker also ends a statement that lacks its semicolon.
    if (isOpen && (direction !== undefined || STATEMENT_END.test(line))) {
      isOpen = false;
      return ';';
    }
    if (isDown) return '';
    if (!/^\s*(?:--|$)/.test(line)) isOpen = !/;\s*(?:--.*\s*)?$/.test(line);
    return line;
  });
  return lines.join('\n');
}
