/** The moments at which a time zone changes its clocks, from the time zone database of the JavaScript engine. */

interface ClockChange {
  /** In seconds since 1970. */
  readonly at: number;
  /** The seconds by which the clocks are ahead of UTC. */
  readonly before: number;
  readonly after: number;
}

export interface Clocks {
  readonly first: number;
  readonly changes: readonly ClockChange[];
}

const offsetOf = ({ offsetNanoseconds }: Temporal.ZonedDateTime): number => offsetNanoseconds / 1e9;

/** Undefined for a name that is no time zone. The range is in seconds since 1970. */
export function clocksOf(timeZone: string, from: number, to: number): Clocks | undefined {
  let start: Temporal.ZonedDateTime;
  try {
    start = Temporal.Instant.fromEpochMilliseconds(from * 1000).toZonedDateTimeISO(timeZone);
  } catch {
    return undefined;
  }
  const changes: ClockChange[] = [];
  for (let last = start, next; (next = last.getTimeZoneTransition('next')); last = next) {
    const at = next.epochMilliseconds / 1000;
    if (at > to) break;
    changes.push({ at, before: offsetOf(last), after: offsetOf(next) });
  }
  return { first: offsetOf(start), changes };
}
