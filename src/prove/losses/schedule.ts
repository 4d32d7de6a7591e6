/** The times between the runs of a CronJob, on the calendar and the clocks of its time zone. */
import { type Clocks, clocksOf } from './clock-changes';
import { scheduleProblem, valuesOf } from '../../admission/cron-schedule';

const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];

const DESCRIPTORS: { readonly [name: string]: string } = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

const UNITS: { readonly [unit: string]: number } = { h: HOUR, m: MINUTE, s: 1 };

/** Weekdays and leap years repeat after 28 years. These begin with Friday, 1 January 2027, in days since 1970. */
const [FIRST_YEAR, FIRST_DAY, FIRST_WEEKDAY, YEARS] = [2027, 20_819, 5, 29];
const LAST_DAY = FIRST_DAY + 28 * 365;

function* calendar(): Generator<{ readonly month: number; readonly day: number; readonly weekday: number }> {
  let weekday = FIRST_WEEKDAY;
  for (let year = FIRST_YEAR; year < FIRST_YEAR + YEARS; year++) {
    for (const [index, days] of [31, year % 4 === 0 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31].entries()) {
      for (let day = 1; day <= days; day++, weekday = (weekday + 1) % 7) yield { month: index + 1, day, weekday };
    }
  }
}

const longestStep = (sorted: readonly number[]): number =>
  sorted.reduce((longest, each, at) => Math.max(longest, at === 0 ? 0 : each - sorted[at - 1]), 0);

/** robfig/cron, spec.go:dayMatches: unless a field of the day is a star, either field is enough. */
const isStar = (field: string): boolean => field.split(',').some((range) => /^[*?](?:\/0*1)?$/.test(range));

/** The runs of a schedule on the clocks of its zone: each of these seconds of each of these days. */
interface Runs {
  readonly days: readonly number[];
  readonly times: readonly number[];
  readonly clocks: Clocks;
}

const UTC: Clocks = { first: 0, changes: [] };

/** A number stands for `@every` so many seconds, and is infinite for a schedule that never runs. */
function runsOf(written: string, timeZone?: string): Runs | number {
  const [, zone = timeZone, schedule] = /^(?:(?:CRON_)?TZ=(\S*)\s*)?(.*)$/s.exec(written.trim())!;
  if (scheduleProblem(schedule) !== undefined) return Infinity;
  if (schedule.startsWith('@every')) {
    const parts = [...schedule.matchAll(/(?<![\d.])([\d.]+)(h|m(?!s)|s)/g)];
    return Math.ceil(parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[unit], 0));
  }
  const fields = (DESCRIPTORS[schedule] ?? schedule).split(/\s+/);
  const [minutes, hours, dates, months, weekdays] = fields.map(valuesOf);
  const needsBoth = isStar(fields[2]) || isStar(fields[4]);
  const days = [...calendar()].flatMap(({ month, day, weekday }, index) => {
    const matches = [dates.includes(day), weekdays.includes(weekday)];
    return months.includes(month) && (needsBoth ? matches.every(Boolean) : matches.some(Boolean))
      ? [FIRST_DAY + index]
      : [];
  });
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * HOUR + minute * MINUTE));
  const clocks = zone ? clocksOf(zone, FIRST_DAY * DAY, LAST_DAY * DAY) : UTC;
  return days.length < 2 || times.length === 0 || clocks === undefined ? Infinity : { days, times, clocks };
}

const runAt = ({ days, times }: Runs, index: number): number =>
  days[Math.floor(index / times.length)] * DAY + times[index % times.length];

/** The number of the first run at or after a time on the clocks of the zone. */
function firstFrom(runs: Runs, time: number): number {
  let [low, high] = [0, runs.days.length * runs.times.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (runAt(runs, middle) < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

function longestOf(runs: Runs | number): number {
  if (typeof runs === 'number') return runs;
  const { days, times, clocks } = runs;
  const overNight = longestStep(days) * DAY - times.at(-1)! + times[0];
  // robfig/cron, spec.go:Next, leaves out a run in the hour that the clocks skip.
  const acrossChanges = clocks.changes.map(({ at, before, after }) => {
    const [last, next] = [firstFrom(runs, at + before) - 1, firstFrom(runs, at + after)];
    return runAt(runs, next) - after - (runAt(runs, last) - before);
  });
  return Math.max(longestStep(times), overNight, ...acrossChanges.filter(Number.isFinite));
}

const pauses = new Map<string, number>();

/** In seconds, and infinite for a schedule that never runs. */
export function longestPause(schedule: string, timeZone?: string): number {
  const key = `${timeZone} ${schedule}`;
  if (!pauses.has(key)) pauses.set(key, longestOf(runsOf(schedule, timeZone)));
  return pauses.get(key)!;
}

/** At most the shortest time between two runs. */
export function shortestPause(schedule: string): number {
  const runs = runsOf(schedule);
  if (typeof runs === 'number') return runs;
  const { times } = runs;
  return Math.min(...times.map((time, at) => (times[at + 1] ?? times[0] + DAY) - time));
}

interface Schedule {
  readonly schedule: string;
  readonly timeZone?: string;
}

const offsetAt = ({ clocks }: Runs, time: number): number =>
  clocks.changes.filter(({ at }) => at <= time).at(-1)?.after ?? clocks.first;

/** The longest time from the last run of one schedule to the first run of its successor, if that reaches `limit`. */
export function pauseAcross(old: Schedule, successor: Schedule, limit: number): number | undefined {
  const bound = longestPause(old.schedule, old.timeZone) + longestPause(successor.schedule, successor.timeZone);
  if (bound < limit || !Number.isFinite(bound)) return undefined;
  const [before, after] = [old, successor].map(({ schedule, timeZone }) => runsOf(schedule, timeZone));
  if (typeof before === 'number' || typeof after === 'number') return bound;
  const inUtc = (runs: Runs, index: number): number => runAt(runs, index) - offsetAt(runs, runAt(runs, index));
  let longest = 0;
  // At worst, the change comes just before a run of the old schedule. One year has each season.
  for (let index = 1; index < 3 || runAt(before, index) < (FIRST_DAY + 366) * DAY; index++) {
    const due = inUtc(before, index);
    longest = Math.max(longest, inUtc(after, firstFrom(after, due + offsetAt(after, due))) - inUtc(before, index - 1));
  }
  return longest >= limit ? longest : undefined;
}
