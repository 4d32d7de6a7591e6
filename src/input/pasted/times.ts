/** kubectl prints ages in tables, and dates of its own format in descriptions. */

const UNITS: { readonly [unit: string]: number } = { s: 1, m: 60, h: 3600, d: 86400, y: 31_536_000 };

/** `3m12s`, as a pattern. */
export const AGE = String.raw`(?:(?:\d{1,4}[smhdy]){1,2}|<unknown>|<invalid>)`;

/** The seconds of an age such as `3m12s`. */
export const parseAge = (age: string): number =>
  [...age.matchAll(/(\d{1,4})([smhdy])/g)].reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[unit], 0);

export const toTimestamp = (seconds: number): string => new Date(1000 * seconds).toISOString();

/** Seconds since the epoch of a date such as `Fri, 13 Nov 2026 03:51:48 +0000`, or NaN. */
const parseDate = (value: string): number =>
  /^\w{3}, \d\d \w{3} \d{4} [\d:]{8} [-+]\d{4}$/.test(value) ? Date.parse(value) / 1000 : NaN;

/** A field with that date as the API writes it, or no field. */
export const dateField = (name: string, value: string): { readonly [name: string]: string } =>
  parseDate(value) > 0 ? { [name]: toTimestamp(parseDate(value)) } : {};

const DATES = /\w{3}, \d\d \w{3} \d{4} [\d:]{8} [-+]\d{4}|(?<!deletionTimestamp"?: "?)\d{4}-\d\d-\d\dT[\d:]{8}Z/g;

/** For text without dates, in which only differences of times matter. */
const ANY_TIME = 2_000_000_000;

export interface PasteTime {
  /** The time that ages count back from. */
  readonly now: number;
  /** False if the text may be from later. */
  readonly isKnown: boolean;
}

/**
 * @param descriptions the text of each. A pod starts when it is scheduled, so its date and that age tell the time
 * @param pipedAt the time of the run, for text from a pipe
 */
export function inferTime(text: string, descriptions: readonly string[], pipedAt: number | undefined): PasteTime {
  const dates = [...text.matchAll(DATES)].map(([date]) => Date.parse(date) / 1000).filter(Number.isFinite);
  if (dates.length === 0) return { now: ANY_TIME, isKnown: true };
  const startedPlus = (age: RegExp): number[] =>
    descriptions.flatMap((description) => {
      const started = parseDate(/^Start Time: +(\S(?:.*\S)?)/m.exec(description)?.[1] ?? '');
      return started > 0 ? [...description.matchAll(age)].map(([, found]) => started + parseAge(found)) : [];
    });
  const exact = startedPlus(/^ +Normal +Scheduled +(\d\w+)/gm);
  // The kubelet has reported since the start at the earliest.
  const atLeast = startedPlus(/ (\d\w+)\)? +kubelet/g);
  const latest = [...dates, ...exact, ...atLeast].reduce((a, b) => Math.max(a, b));
  const isKnown = exact.length > 0 || /lastHeartbeatTime/i.test(text);
  return { now: isKnown ? latest : Math.max(latest, pipedAt ?? 0), isKnown };
}
