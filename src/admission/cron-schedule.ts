/** Schedules of CronJobs: robfig/cron v3, parser.go:ParseStandard, which batch/validation/validation.go calls. */

interface Bounds {
  readonly least: number;
  readonly most: number;
  /** The names of the numbers from `least` on. */
  readonly names?: readonly string[];
}

const FIELDS: readonly Bounds[] = [
  { least: 0, most: 59 },
  { least: 0, most: 23 },
  { least: 1, most: 31 },
  {
    least: 1,
    most: 12,
    names: ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  },
  { least: 0, most: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];

const DESCRIPTORS = ['@yearly', '@annually', '@monthly', '@weekly', '@daily', '@midnight', '@hourly'];
/** time.ParseDuration, which takes the micro sign and the Greek letter. */
const DURATION = /^[+-]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|\u00b5s|\u03bcs|ms|s|m|h))+)$/;

/** The mistake in a schedule, as the parser reports it. */
export function scheduleProblem(written: string): string | undefined {
  const schedule = written.replace(/^(?:CRON_)?TZ=\S*\s*/, '');
  if (schedule.startsWith('@')) return descriptorProblem(schedule);
  const fields = schedule.split(/\s+/).filter((field) => field !== '');
  if (fields.length !== FIELDS.length) {
    return `expected exactly ${FIELDS.length} fields, found ${fields.length}: [${fields.join(' ')}]`;
  }
  for (const [index, field] of fields.entries()) {
    for (const range of field.split(',').filter((each) => each !== '')) {
      const values = readRange(range, FIELDS[index]);
      if (typeof values === 'string') return values;
    }
  }
  return undefined;
}

/** The numbers of the field at this index of a valid schedule, in ascending order. */
export function valuesOf(field: string, index: number): number[] {
  const ranges = field.split(',').filter((each) => each !== '');
  return [...new Set(ranges.flatMap((range) => readRange(range, FIELDS[index]) as number[]))].sort((a, b) => a - b);
}

function descriptorProblem(schedule: string): string | undefined {
  const [, duration] = /^@every (.*)$/s.exec(schedule) ?? [];
  if (duration === undefined)
    return DESCRIPTORS.includes(schedule) ? undefined : `unrecognized descriptor: ${schedule}`;
  return DURATION.test(duration)
    ? undefined
    : `failed to parse duration ${schedule}: time: invalid duration ${JSON.stringify(duration)}`;
}

/** getRange: `number | number-number [/number]`. Returns its numbers, or the mistake. */
function readRange(range: string, { least, most, names }: Bounds): number[] | string {
  const [limits, step, ...moreSteps] = range.split('/');
  const [low, high, ...moreLimits] = limits.split('-');
  const isAll = low === '*' || low === '?';
  const numbers = isAll ? [] : [low, ...(high === undefined ? [] : [high])].map((each) => parsed(each, least, names));
  const wrong = numbers.find((each) => typeof each === 'string');
  if (wrong !== undefined) return String(wrong);
  if (!isAll && moreLimits.length > 0) return `too many hyphens: ${range}`;
  const every = step === undefined ? 1 : parsed(step, 0);
  if (typeof every === 'string') return every;
  if (moreSteps.length > 0) return `too many slashes: ${range}`;
  const start = isAll ? least : Number(numbers[0]);
  const end = isAll || (high === undefined && step !== undefined) ? most : Number(numbers[1] ?? start);
  if (start < least) return `beginning of range (${start}) below minimum (${least}): ${range}`;
  if (end > most) return `end of range (${end}) above maximum (${most}): ${range}`;
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${range}`;
  if (every === 0) return `step of range should be a positive number: ${range}`;
  return Array.from({ length: Math.floor((end - start) / every) + 1 }, (_, at) => start + at * every);
}

/** parseIntOrName: the number, or the mistake. */
function parsed(text: string, least: number, names: readonly string[] = []): number | string {
  const place = names.indexOf(text.toLowerCase());
  if (place >= 0) return least + place;
  if (!/^[+-]?\d+$/.test(text)) {
    return `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`;
  }
  return Number(text) < 0 ? `negative number (${Number(text)}) not allowed: ${text}` : Number(text);
}
