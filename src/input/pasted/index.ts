/**
 * Reads the text that people have in hand when a rollout is stuck: descriptions, tables, messages, and several outputs
 * in one text, with the prompts between them.
 */
import { described } from './descriptions';
import { type Line, readLines } from './lines';
import { type LineContext, objectsIn } from './rows';
import { isNoise, isQuoted, isStrayTrouble, linesOf, type Segment, segmentsOf, unquoted } from './segments';
import { timeOf } from './times';
import { isKnownMessage, type PastedLine } from '../../diagnose/messages';
import { deepMerge, type JsonObject } from '../../manifest/json';
import { decodeUtf8 } from '../../manifest/text';
import type { InputFile } from '../files';

export interface Pasted {
  /** Only YAML and JSON. Of an object that is there twice, the fuller form comes first. */
  readonly files: readonly InputFile[];
  /** The messages that `diagnose` knows. */
  readonly lines: readonly PastedLine[];
  /** All other lines that are no part of an object, a table or a prompt. */
  readonly unread: readonly PastedLine[];
  /** The time of the text in seconds since the epoch, if it shows it. */
  readonly takenAt?: number;
}

interface SegmentedFile {
  readonly file: InputFile;
  /** Absent if the file has nothing but objects. */
  readonly segments?: readonly Segment[];
}

const isKnown = (line: string): boolean => isKnownMessage(line) || objectsIn(line, { now: 0 }).length > 0;

function segmentFile(file: InputFile): SegmentedFile {
  const decoded = decodeUtf8(file.bytes);
  if ('problem' in decoded) return { file };
  const fileLines = linesOf(decoded.text);
  const segments = segmentsOf(unquoted(fileLines), isKnown);
  const isForeign = ({ type, lines: [first] }: Segment): boolean =>
    type === 'description' || (type === 'line' && (isNoise(first) || isKnown(first) || isStrayTrouble(first)));
  const first = segments.findIndex(({ type }) => type === 'objects');
  const isJoined = first >= 0 && first < segments.length - 1;
  return isJoined || segments.some(isForeign) || fileLines.some(isQuoted) ? { file, segments } : { file };
}

/** The objects and messages of one file, but for those in YAML or JSON. */
function readText(path: string, segments: readonly Segment[], aroundOf: (segment: Segment) => LineContext) {
  const whole: JsonObject[] = [];
  const lines = segments.flatMap((segment): Line[] => {
    const at = (index: number, around: LineContext, text = segment.lines[index]): Line => ({
      text,
      where: { file: path, line: segment.line + index, column: 1 },
      around,
    });
    const around = aroundOf(segment);
    if (segment.type === 'line') return [at(0, around)];
    // No message goes on after an object.
    const end = at(0, around, '');
    if (segment.type === 'objects') return [end];
    const description = described(segment.lines, around);
    whole.push(...description.objects);
    return [end, ...description.others.map((index) => at(index, description.around)), end];
  });
  const { objects, ...rest } = readLines(lines);
  // Of the rows that `kubectl get -w` prints for one pod, the last one counts. So does the last of equally old events.
  return { ...rest, path, objects: [...whole, ...objects.reverse()] };
}

/** @param pipedAt the time of the run, if the text comes from a pipe */
export function readPasted(files: readonly InputFile[], pipedAt?: number): Pasted {
  const all = files.map(segmentFile);
  const segments = all.flatMap((input) => input.segments ?? []);
  if (segments.length === 0) return { files, lines: [], unread: [] };
  const texts = segments.map(({ lines }) => lines.join('\n'));
  const text = [
    ...texts,
    ...all.filter((input) => !input.segments).map(({ file }) => new TextDecoder().decode(file.bytes)),
  ].join('\n');
  const { now, isKnown: isDated } = timeOf(text, texts, pipedAt);
  const aroundOf = surroundings(text, now);
  const outside = all.map(({ file, segments: own = [] }) => readText(file.path, own, aroundOf));
  let events = 0;
  const named = (object: JsonObject): JsonObject =>
    object.kind === 'Event' ? deepMerge(object, { metadata: { name: `pasted.${events++}` } }) : object;
  const made = outside.flatMap(({ path, objects }) => {
    const bytes = Buffer.from(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects.map(named) }));
    return objects.length === 0 ? [] : [{ path, bytes }];
  });
  return {
    files: [
      ...all.map(({ file, segments: own }) => (own === undefined ? file : { ...file, bytes: documentsOf(own) })),
      ...made,
    ],
    lines: outside.flatMap(({ messages }) => messages),
    unread: outside.flatMap(({ unread }) => unread),
    ...(isDated && made.length > 0 && { takenAt: now }),
  };
}

/** The objects with `---` between them, in the place of the other lines where there are any. */
const documentsOf = (segments: readonly Segment[]): Uint8Array =>
  Buffer.from(
    segments
      .flatMap(({ type, lines }, index) => {
        if (type !== 'objects')
          return lines.map((_, at) => (at === 0 && segments[index + 1]?.type === 'objects' ? '---' : ''));
        return segments[index - 1]?.type === 'objects' ? ['---', ...lines] : lines;
      })
      .join('\n'),
  );

const NAME = '([a-z\\d][a-z\\d.-]*)';
const NAMESPACES = new RegExp(
  `(?:^ *"?[nN]amespace"?: +"?| -n[ =]?| --namespace[ =]|Successfully assigned | pod[ =]"?[a-z\\d.-]+_)${NAME}`,
  'gm',
);
const PODS = new RegExp(
  `(?:Successfully assigned \\S+/| in pod | for pod "(?=[^"/]+_)| pod=| describe (?:pods?|po)[ /])${NAME}`,
  'g',
);

const onlyMatch = (pattern: RegExp, text: string): string | undefined => {
  const found = new Set([...text.matchAll(pattern)].map(([, name]) => name));
  return found.size === 1 ? [...found][0] : undefined;
};

/** A table does not name its namespace, nor a message its pod. The command above may, or else the rest of the text. */
function surroundings(text: string, now: number): (segment: Segment) => LineContext {
  const anyNamespace = onlyMatch(NAMESPACES, text);
  const anyPod = onlyMatch(PODS, text);
  return ({ command }) => {
    const name = onlyMatch(PODS, command) ?? anyPod;
    return {
      now,
      namespace: onlyMatch(NAMESPACES, command) ?? anyNamespace,
      ...(name && { about: { kind: 'Pod', name } }),
    };
  };
}
