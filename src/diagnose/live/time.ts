import { plural } from '../../base/format';

const TIME = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d(?:\.\d+)?)(?:Z|([-+])(\d\d):(\d\d))$/;

/** Days since 1970-01-01, by years that begin in March: then a leap day is the last one. */
function daysUntil(year: number, month: number, day: number): number {
  const [years, months] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) + day - 1 - 719468;
}

/** Seconds since the epoch of a time as the API server writes it (RFC 3339), or NaN. */
export function secondsIn(time = ''): number {
  const [, year, month, day, hours, minutes, seconds, sign = '+', offsetHours = 0, offsetMinutes = 0] =
    TIME.exec(time) ?? [];
  const offset = 3600 * Number(offsetHours) + 60 * Number(offsetMinutes);
  return (
    86400 * daysUntil(Number(year), Number(month), Number(day)) +
    3600 * Number(hours) +
    60 * Number(minutes) +
    Number(seconds) -
    (sign === '+' ? offset : -offset)
  );
}

const UNITS = [
  ['day', 86400],
  ['hour', 3600],
  ['minute', 60],
] as const;

/** `40 minutes`: in the largest unit of which there are at least two. */
export function durationText(seconds: number): string {
  const [unit, length] = UNITS.find(([, each]) => seconds >= 2 * each) ?? ['second', 1];
  return plural(Math.max(0, Math.floor(seconds / length)), unit);
}
