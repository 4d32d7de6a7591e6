/**
 * The up and down sections that many migration tools keep in one file. A comment begins a down section only if the folder
 * shows its tool: by the same comment for the other direction, or because no person would write it as a remark.
 */
import { linesOutsideQuotes } from './statements';
import { SqlDialect } from '../../model/contract/account-support';
import { linear } from '../../../manifest/linear';

const NO_TRANSACTION = /^[ \t]*--[ \t]*(?:migrate:up\b.*\btransaction:false|\+goose[ \t]+no transaction)/im;
const STATEMENT_END = /^\s*--\s*\+goose\s+StatementEnd/i;

export const isOfDbmate = (text: string): boolean => /^--[ \t]*migrate:up\b/m.test(text);

/** @param settings the text of the file's `.conf`, which Flyway reads */
export const asksForNoTransaction = (text: string, settings = ''): boolean =>
  NO_TRANSACTION.test(text) || /^executeInTransaction *= *false/m.test(settings);

export const asksForVariables = (text: string): boolean => /^--[ \t]*\+goose[ \t]+ENVSUB ON/im.test(text);

/**
 * The direction with a sign or with the word for a migration, as in `migrate:up`, `+goose Up`, `!Ups` and
 * `Up Migration`. Options may follow. Without either, the direction has to be the whole comment, so that `round up`
 * and `up to here` are remarks.
 */
const MARKERS = [
  /^(?<tool>[+@]\w+[ :]+|migrat(?:e|ion)[ :]+|[!@+])(?<direction>up|down)s?\b/,
  /^(?<direction>up|down)(?<tool> migration)\b/,
  /^(?<direction>up|down)(?<tool>)\W*$/,
];

/** The tools that mark only the down section: MyBatis and dbdeploy, and tern. */
const ONLY_DOWN = /^(?:\/\/ ?@undo\b|create above \/ drop below\b)/;

interface Marker {
  /** The part of the comment that both directions share. Empty for a bare `up` or `down`. */
  readonly tool: string;
  readonly isDown: boolean;
}

/** The text of a line that is only a comment, without its decoration. Play writes `#` for each database. */
const commentOf = (line: string): string | undefined =>
  /^\s*(?:--|#)[\s#=*-]*(.*)/.exec(line)?.[1].trim().toLowerCase().replace(/\s+/g, ' ');

const SELF_EVIDENT = 'only down';

function markerOf(line: string): Marker | undefined {
  const comment = commentOf(line) ?? '';
  if (ONLY_DOWN.test(comment)) return { tool: SELF_EVIDENT, isDown: true };
  const found = MARKERS.map((pattern) => pattern.exec(comment)?.groups).find(Boolean);
  return found && { tool: found.tool.replace(linear(/[ :]+$/), ''), isDown: found.direction === 'down' };
}

/** The marker of each line, if it has one. */
export type Markers = readonly (Marker | undefined)[];

export function markersOf(text: string, dialect: SqlDialect): Markers {
  const outside = linesOutsideQuotes(text, dialect);
  const lines = text.split('\n');
  const markers = lines.map((line, index) => (outside[index] ? markerOf(line) : undefined));
  // Within the SQL, a bare `-- up` is a remark, for example about a vote.
  const firstSql = lines.findIndex((line, index) => outside[index] && !/^\s*(?:--|#|\/\*|$)/.test(line));
  const hasBareUp = markers.slice(0, firstSql).some((marker) => marker?.tool === '' && !marker.isDown);
  return markers.map((marker) => (marker?.tool === '' && !hasBareUp ? undefined : marker));
}

/** The tools whose up sections these files have. */
export const toolsOf = (...files: readonly Markers[]): Set<string> =>
  new Set(files.flat().flatMap((marker) => (marker && !marker.isDown ? marker.tool : [])));

export interface Sections {
  /** The lines of down sections are empty, so that errors of the server keep the numbers of their lines. */
  readonly sql: string;
  /** Whether the file has the marker of an up section. */
  readonly hasUp: boolean;
  /** The number of the line at which a down section without an up section begins. */
  readonly loneDown?: number;
}

/** @param tools those that the whole folder shows */
export function upSections(text: string, markers: Markers, tools: ReadonlySet<string>): Sections {
  const hasUp = toolsOf(markers).size > 0;
  const counts = ({ tool }: Marker): boolean => tool === SELF_EVIDENT || tools.has(tool);
  const active = markers.map((marker) => (marker && counts(marker) ? marker : undefined));
  const first = active.findIndex(Boolean);
  let isDown = false;
  let isOpen = false;
  const lines = text.split('\n').map((line, index) => {
    const marker = active[index];
    if (marker !== undefined) isDown = marker.isDown;
    // For these tools, a marker also ends a statement that lacks its semicolon.
    if (isOpen && (marker !== undefined || STATEMENT_END.test(line))) {
      isOpen = false;
      return ';';
    }
    // PostgreSQL has no comments with `#`, with which the files of Play begin.
    if (isDown || (/^\s*#/.test(line) && (marker !== undefined || (index < first && !isOpen)))) return '';
    if (!/^\s*(?:--|$)/.test(line)) isOpen = !linear(/;\s*(?:--.*\s*)?$/).test(line);
    return line;
  });
  const isLone = first >= 0 && !hasUp && active[first]!.tool !== SELF_EVIDENT;
  return { sql: lines.join('\n'), hasUp, loneDown: isLone ? first + 1 : undefined };
}
