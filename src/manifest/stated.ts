/** The guarantees that an author can state in an annotation. Manifests store these words, so they never change. */
import { GUARANTEES_ANNOTATION } from './annotations';
import { unique } from './grouped';
import type { JsonObject } from './json';
import { annotationsOf } from './metadata';

export const OPERATIONS = ['update', 'scale-down', 'drain'] as const;
export type Operation = (typeof OPERATIONS)[number];

export const OUTAGES = ['volume', 'node', 'zone', 'cluster'] as const;
export type Outage = (typeof OUTAGES)[number];

/** The guarantees that a search can decide. */
const SEARCHED_LINES = {
  'stated/starts-in-order': 'starts in order',
  'stated/updates-in-order': 'updates in order',
  'stated/scales-down-in-order': 'scales down in order',
  'stated/at-least-ready': 'at least N ready',
  'stated/keeps-volumes': 'keeps volumes',
  'stated/updates-at-most': 'updates at most N',
  'stated/starts-from-nothing': 'starts from nothing',
} as const;
export type SearchedId = keyof typeof SEARCHED_LINES;

/** The line of each guarantee, in which N stands for a number of pods, T for a time, and X for an outage. */
export const STATED_LINES = {
  ...SEARCHED_LINES,
  'stated/ready-after-loss': 'at least N ready after the loss of X',
  'stated/survives': 'survives the loss of X',
  'stated/node-upgrades-finish': 'node upgrades finish',
  'stated/loses-at-most': 'loses at most T after the loss of X',
} as const;
export type StatedId = keyof typeof STATED_LINES;
export const STATED_IDS = Object.keys(STATED_LINES) as StatedId[];

export const isSearched = (id: StatedId): id is SearchedId => Object.hasOwn(SEARCHED_LINES, id);

/** The rule of a line that is no guarantee. */
export const UNKNOWN_STATED = 'stated/unknown';

export const isStated = (rule: string): boolean => rule === UNKNOWN_STATED || Object.hasOwn(STATED_LINES, rule);

export const MOST_STATED_PODS = 9999;
/** A year. */
export const MOST_STATED_SECONDS = 366 * 86_400;
/** Each line is explored by itself. */
export const MOST_STATED_LINES = 20;

export interface Stated {
  readonly id: StatedId;
  /** Present if its line has an N. */
  readonly pods?: number;
  /** Present for `stated/at-least-ready`. */
  readonly during?: readonly Operation[];
  /** Present if its line has an X. */
  readonly outage?: Outage;
  /** Present if its line has a T. */
  readonly seconds?: number;
}

const SECONDS = { day: 86_400, hour: 3600, minute: 60, second: 1 } as const;

/** In the largest unit that gives a whole number. */
export function durationText(seconds: number): string {
  const [unit, size] = Object.entries(SECONDS).find(([, each]) => seconds % each === 0)!;
  return `${seconds / size} ${unit}${seconds === size ? '' : 's'}`;
}

export const statedText = ({ id, pods, during, outage, seconds = 0 }: Stated): string =>
  STATED_LINES[id]
    .replace('N', String(pods))
    .replace('at most T', seconds === 0 ? 'nothing' : `at most ${durationText(seconds)}`)
    .replace('X', outage === 'cluster' ? 'the cluster' : `a ${outage}`) +
  (during === undefined ? '' : ` during ${during.join(', ')}`);

/** Case, spaces, commas and dashes do not matter, so `- keepsVolumes()` is understood too. */
const compact = (words: string): string => words.toLowerCase().replace(/[\s,_()]|-(?!\d)|\.$|\band\b|\bpods?\b/g, '');

/** Such as `5minutes`, `5min` or `5m`. */
function readSeconds(text: string): number | undefined {
  const [, count, word] = /^(\d+)(d|days?|h|hours?|m|min|mins|minutes?|s|sec|secs|seconds?)$/.exec(text) ?? [];
  const [, size = NaN] = Object.entries(SECONDS).find(([unit]) => unit[0] === word?.[0]) ?? [];
  return Number(count) * size <= MOST_STATED_SECONDS ? Number(count) * size : undefined;
}

function readOutageLine(head: string, outage: Outage): Stated | undefined {
  const [, time] = /^losesatmost(.*?)(?:ofwrites|ofdata)?$/.exec(head) ?? [];
  const seconds = head === 'losesnothing' ? 0 : readSeconds(time ?? '');
  if (seconds !== undefined) return { id: 'stated/loses-at-most', seconds, outage };
  if (outage !== 'node' && outage !== 'zone') return undefined;
  if (head === 'survives') return { id: 'stated/survives', outage };
  const pods = Number(/^atleast([1-9]\d*)ready$/.exec(head)?.[1]);
  return pods <= MOST_STATED_PODS ? { id: 'stated/ready-after-loss', pods, outage } : undefined;
}

const WITH_OUTAGE = new RegExp(`^(.*?)(?:after|with)?(?:the)?lossof(?:a|the|one|any)?(${OUTAGES.join('|')})$`);
const MOST_CHARACTERS = 200;

function readLine(line: string): Stated | undefined {
  const [, before, outage] = WITH_OUTAGE.exec(compact(line).slice(0, MOST_CHARACTERS)) ?? [];
  // Without its comma, 1,5 would be 15.
  if (outage !== undefined) return /\d,\d/.test(line) ? undefined : readOutageLine(before, outage as Outage);
  const [head, operations, ...rest] = compact(line).split('during');
  const number = /[1-9]\d*/.exec(head)?.[0];
  const id = STATED_IDS.filter((each) => !STATED_LINES[each].endsWith('X')).find(
    (each) => compact(STATED_LINES[each].replace('N', number ?? '1')) === head,
  );
  const pods = number === undefined ? undefined : Number(number);
  if (id === undefined || rest.length > 0 || (pods ?? 0) > MOST_STATED_PODS) return undefined;
  if (id !== 'stated/at-least-ready') return operations === undefined ? { id, pods } : undefined;
  if (operations !== undefined && !/^(?:(?:update|scaledown|drain)s?)+$/.test(operations)) return undefined;
  return { id, pods, during: OPERATIONS.filter((each) => operations?.includes(compact(each)) ?? true) };
}

/** The time or the outage, if that alone keeps a line from being a guarantee. */
export function wrongPartOf(line: string): { readonly part: 'time' | 'outage'; readonly text: string } | undefined {
  const words = line.slice(0, MOST_CHARACTERS).split(/\s+/).join(' ');
  const [head, outage] = words.split(/ loss of /i);
  if (outage === undefined) return undefined;
  if (readLine(`${head} loss of a node`)) return { part: 'outage', text: outage };
  const time = head.split(/at most /i)[1]?.split(/ after/i)[0];
  return time && readLine(words.replace(time, '1 hour')) ? { part: 'time', text: time } : undefined;
}

export interface StatedLines {
  readonly stated: readonly Stated[];
  readonly unknown: readonly string[];
}

export function readStated(annotation: string): StatedLines {
  const lines = unique(
    annotation
      .split(/[\r\n]/)
      .flatMap((line) => line.split('#')[0].split(';'))
      .map((line) => line.trim()),
  ).filter(Boolean);
  const read = lines.map(readLine);
  return { stated: read.flatMap((each) => each ?? []), unknown: lines.filter((_, at) => read[at] === undefined) };
}

export const statedBy = (set: JsonObject): StatedLines => readStated(annotationsOf(set)[GUARANTEES_ANNOTATION] ?? '');

/** Whether these guarantees promise at least as much as another guarantee. */
export function implies(all: readonly Stated[], { id, pods = 0, during = [], outage, seconds = 0 }: Stated): boolean {
  const isAsStrict = ({ pods: other = 0 }: Stated): boolean =>
    id === 'stated/updates-at-most' ? other <= pods : other >= pods;
  const strict = all.filter(
    (each) => each.id === id && each.outage === outage && (each.seconds ?? 0) <= seconds && isAsStrict(each),
  );
  return strict.length > 0 && during.every((operation) => strict.some((each) => each.during?.includes(operation)));
}

/** The longest line has fewer words. */
const MOST_WORDS = 14;

/** A guarantee in a comment that has other words too, as a folded scalar leaves it. A line that is commented out is none. */
export function swallowedIn(annotation: string): string | undefined {
  for (const line of annotation.split(/[\r\n]/).filter((each) => each.includes('#'))) {
    const words = line
      .slice(line.indexOf('#') + 1)
      .split(/[\s;#]+/)
      .filter(Boolean)
      .slice(0, MOST_STATED_LINES * MOST_WORDS);
    if (line.trim().startsWith('#') && readLine(words.join(' ')) !== undefined) continue;
    for (let first = 0; first < words.length; first++) {
      for (let count = 1; count <= MOST_WORDS; count++) {
        const stated = readLine(words.slice(first, first + count).join(' '));
        if (stated !== undefined) return statedText({ ...stated, during: undefined });
      }
    }
  }
  return undefined;
}
