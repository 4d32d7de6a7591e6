/** Cuts the text of a terminal or a chat into objects in YAML or JSON, descriptions, and single lines. */
import { isTrouble } from '../../diagnose/messages/trouble';

export interface Segment {
  readonly type: 'objects' | 'description' | 'line';
  /** The number of its first line, from 1. */
  readonly line: number;
  readonly lines: string[];
  /** The last command above it, if it was copied along. */
  readonly command: string;
}

const COMMAND = /^(?:[^{"\s-].{0,120}?[$#%>\u276f] *|[$#%\u276f] *|\u279c.*)?(?:sudo )?(?:kubectl|oc|k|helm) +[a-z-]/;
const PROMPT = new RegExp(`^(?:[$\\u276f%] |\\u279c|PS \\S+> |\`{3}|\\S{0,80}[$#%\\u276f] *$)|${COMMAND.source}`);
const HEADINGS = /^\s*(?:(?:NAME|NAMESPACE|LAST ?SEEN)\s+[A-Z]{3}|Events:\s*(?:<none>)?$|Type\s+Reason\s|FirstSeen\s)/;
/** Rules below headings, and the marks of a cut. */
const RULE = /^[-=.\u2026\s]+$/;
/** Remarks of kubectl that say nothing about a workload. A user may well lack the right to list nodes or volumes. */
const HARMLESS = new RegExp(
  '^No resources found|^Defaulted container |^Warning: .* is deprecated|' +
    '^Error from server \\(Forbidden\\): (?:nodes|persistentvolumes|storageclasses|volumeattachments)\\S* is forbidden',
);
const REMARK =
  /^(?:No resources found|(?:[Ww]arning|[Ee]rror|fatal|panic): |Error from server|Warning\s|[EWI]\d{4} \d\d:)/;
const FIRST_KEY = /^(?:apiVersion|kind|items|metadata):|^- apiVersion:|^---(?!-)|^\{|^\[\s*(?:[{\]]|$)/;
/** A line of a log in JSON. */
const RECORD = /^\{(?!.*"(?:kind|items)" ?:).*\}\s*$/;
/** The lines of an object that may hold a warning. Another key at the top is the name of a program, as in `mount: `. */
const OF_OBJECT =
  /^(?:[-\s#"'{}\]]|(?:kind|message|note|reason|type|action|status|description|reporting\w+):|\w+:\s*(?:$|[{[|>]))/;
/** Deeper down, such a row could be the text of a ConfigMap. */
const WARNING_ROW = /^ {1,3}Warning\s+[A-Z]\w+\s+[\d<]/;
const TOP_KEY = /^(apiVersion|kind|metadata):/;
const DESCRIPTION = /^Name:\s+\S/;
/** People also paste only the part of a description that is about one container. */
const CONTAINER_STATE = /^\s*(?:Last )?State:\s+(?:Waiting|Terminated|Running)/;

/** Longer than any message of an event. Patterns see no more of a line, so their time is bounded. */
const LONGEST_LINE = 4000;

const COLOURS = /\u001b\[[\d;]*m/g;

const QUOTATION = /^(?:> ?)+/;

function withoutIndent(lines: readonly string[]): readonly string[] {
  const indent = lines.reduce(
    (least, line) => (line.trim() === '' ? least : Math.min(least, line.search(/\S/))),
    Infinity,
  );
  return indent > 0 && indent < Infinity ? lines.map((line) => line.slice(indent)) : lines;
}

/** Without colours, and without the indentation that all lines have, as in a ticket. */
export const linesOf = (text: string): readonly string[] =>
  withoutIndent(text.replace(COLOURS, '').replaceAll('\u00a0', ' ').split(/\r?\n/));

export const isQuoted = (line: string): boolean => QUOTATION.test(line);

/** Without the marks of Markdown and mail: `> ` before a line, and backticks around it. */
export function unquoted(lines: readonly string[]): string[] {
  const runs: string[][] = [];
  lines.forEach((line, index) => {
    if (index === 0 || isQuoted(line) !== isQuoted(lines[index - 1])) runs.push([]);
    runs.at(-1)!.push(line);
  });
  return runs
    .flatMap((run) => (isQuoted(run[0]) ? withoutIndent(run.map((line) => line.replace(QUOTATION, ''))) : run))
    .map((line) => line.replace(/^`([^`]+)`\s*$/, '$1'));
}

const isProse = (line: string): boolean => /^\p{L}[^:]*$/u.test(line);

/** A warning or an error that cannot be a part of YAML or JSON. */
export const isStrayTrouble = (line: string): boolean =>
  (!OF_OBJECT.test(line) || RECORD.test(line) || REMARK.test(line)) && isTrouble(line);

/** @param isKnown whether a line means something by itself, such as a row of a table */
export function segmentsOf(lines: readonly string[], isKnown: (line: string) => boolean): Segment[] {
  const segments: Segment[] = [];
  let open: Segment | undefined;
  let command = '';
  let keys: string[] = [];
  lines.forEach((whole, index) => {
    const text = whole.slice(0, LONGEST_LINE);
    const begin = (type: Segment['type']): void => {
      segments.push({ type, line: index + 1, lines: [type === 'objects' ? whole : text], command });
      open = type === 'line' ? undefined : segments.at(-1);
      keys = [TOP_KEY.exec(text)?.[1] ?? ''];
    };
    const add = ({ type, lines: own }: Segment): void => void own.push(type === 'objects' ? whole : text);
    const key = TOP_KEY.exec(text)?.[1];
    if (RECORD.test(whole) || (open?.type === 'objects' && WARNING_ROW.test(text))) {
      begin('line');
    } else if (open !== undefined && (/^(?:\s|$)/.test(text) || (open.type === 'objects' && text.startsWith('#')))) {
      add(open);
    } else if (PROMPT.test(text)) {
      command = text.startsWith('```') ? command : text;
      begin('line');
    } else if (DESCRIPTION.test(text) || (open?.type !== 'description' && CONTAINER_STATE.test(text))) {
      begin('description');
    } else if (open?.type === 'objects' && FIRST_KEY.test(text)) {
      // Two outputs follow each other without `---`.
      const isEmpty = open.lines.at(-1)?.startsWith('---') === true;
      const isNext = key === undefined ? /^[{[]/.test(text) && !isEmpty : keys.includes(key);
      keys = text.startsWith('---') ? [] : [...keys, key ?? ''];
      if (isNext) begin('objects');
      else add(open);
    } else if (FIRST_KEY.test(text)) {
      begin('objects');
    } else if (
      open === undefined ||
      (HEADINGS.test(text) && !(open.type === 'description' && text.startsWith('Events:'))) ||
      REMARK.test(text) ||
      (open.type === 'objects' && (isStrayTrouble(text) || (lines[index - 1].trim() === '' && isProse(text)))) ||
      (!/^[-#]|^\w+:/.test(text) && isKnown(text))
    ) {
      begin('line');
    } else {
      add(open);
    }
  });
  return segments;
}

/** Whether a line is the terminal's or kubectl's, and says nothing about an object. */
export const isNoise = (line: string): boolean =>
  HEADINGS.test(line) || HARMLESS.test(line) || RULE.test(line) || isPrompt(line);

/** An error can follow a prompt. A command such as `kubectl get pods | grep Error` is none. */
const isPrompt = (line: string): boolean => PROMPT.test(line) && (COMMAND.test(line) || !isTrouble(line));

/** Whether a line begins a message of its own. */
export const isRemark = (line: string): boolean => REMARK.test(line);
