/** The longest time between two runs of a CronJob. */
import { valuesOf } from '../../admission/cron-schedule';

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

/** Weekdays and leap years repeat after 28 years. The first year is a leap year that begins on a Monday, like 2024. */
function* calendar(): Generator<{ readonly month: number; readonly day: number; readonly weekday: number }> {
  let weekday = 1;
  for (let year = 0; year <= 28; year++) {
    for (const [index, days] of [31, year % 4 === 0 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31].entries()) {
      for (let day = 1; day <= days; day++, weekday = (weekday + 1) % 7) yield { month: index + 1, day, weekday };
    }
  }
}

const longestStep = (sorted: readonly number[]): number =>
  sorted.reduce((longest, each, at) => Math.max(longest, at === 0 ? 0 : each - sorted[at - 1]), 0);

/** robfig/cron, spec.go:dayMatches: unless a field of the day is a star, either field is enough. */
const isStar = (field: string): boolean => field.split(',').some((range) => /^[*?](?:\/0*1)?$/.test(range));

/**
 * In seconds, and infinite for a schedule without a day.
 *
 * @param written a schedule that the API server accepts
 */
export function longestPause(written: string, timeZone?: string): number {
  const [, prefixed = timeZone, schedule] = /^(?:(?:CRON_)?TZ=(\S*)\s*)?(.*)$/s.exec(written.trim())!;
  if (schedule.startsWith('@every')) {
    const parts = [...schedule.matchAll(/(?<![\d.])([\d.]+)(h|m(?!s)|s)/g)];
    return Math.ceil(parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNITS[unit], 0));
  }
  const fields = (DESCRIPTORS[schedule] ?? schedule).split(/\s+/);
  const [minutes, hours, days, months, weekdays] = fields.map(valuesOf);
  const needsBoth = isStar(fields[2]) || isStar(fields[4]);
  const runDays = [...calendar()].flatMap(({ month, day, weekday }, index) => {
    const matches = [days.includes(day), weekdays.includes(weekday)];
    return months.includes(month) && (needsBoth ? matches.every(Boolean) : matches.some(Boolean)) ? [index] : [];
  });
  if (runDays.length < 2) return Infinity;
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * HOUR + minute * MINUTE));
  const overNight = longestStep(runDays) * DAY - times.at(-1)! + times[0];
  // The day on which summer time ends has 25 hours.
  const changesClocks = prefixed !== undefined && !/^(?:Etc\/)?(?:UTC|GMT)$/.test(prefixed) && hours.length < 24;
  return Math.max(longestStep(times), overNight) + (changesClocks ? HOUR : 0);
}
