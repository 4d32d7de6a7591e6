/**
 * Merges events as client-go does before it sends them (tools/record/events_cache.go: EventCorrelator), for each source and
 * object:
 * - from the tenth different text with the same reason on, a new text is sent as `(combined from similar events)`;
 * - a repeated text increases the count;
 * - after 25 events, one more is sent every five minutes, and the others are dropped.
 *
 * client-go starts to count again after ten minutes without such an event. The recordings have no such pause.
 */
export interface EventText {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
}

export const COMBINED = '(combined from similar events): ';
const SIMILAR = 10;
const BURST = 25;
const SECONDS_FOR_ONE_MORE = 300;

/** An event as it arrived. */
export interface RecordedEvent extends EventText {
  readonly count: number;
  readonly uid: string;
  readonly t: number;
}

export class Correlator {
  private readonly texts = new Map<string, Set<string>>();
  private readonly counts = new Map<string, number>();
  private readonly sent = new Map<string, number[]>();

  /** @param minor since 1.31 warnings do not use up the room of other events (https://github.com/kubernetes/kubernetes/pull/124747) */
  public constructor(private readonly minor: number) {}

  /** Whether an event may be dropped by now. */
  public isFull(uid: string, type: string, t: number): boolean {
    const sent = this.sent.get(this.bucket(uid, type)) ?? [];
    return sent.length >= BURST + Math.floor((t - (sent[0] ?? t)) / SECONDS_FOR_ONE_MORE);
  }

  /** Counts an emitted event, and returns the texts and counts with which it may arrive. */
  public emit(
    uid: string,
    { type, reason, message }: EventText,
  ): { readonly message: string; readonly count: number }[] {
    const similar = this.texts.get(`${uid} ${type} ${reason}`) ?? new Set<string>();
    const isNew = !similar.has(message);
    similar.add(message);
    this.texts.set(`${uid} ${type} ${reason}`, similar);
    const plain = { message, key: `${uid} ${type} ${reason} ${message}` };
    const combined = { message: COMBINED + message, key: `${uid} ${type} ${reason}` };
    // client-go keeps ten texts and drops a random one, so a repeated text may count as new.
    const forms = similar.size < SIMILAR ? [plain] : isNew ? [combined] : [plain, combined];
    return forms.map(({ message: form, key }) => ({ message: form, count: (this.counts.get(key) ?? 0) + 1 }));
  }

  /** Counts an event that arrived, or was dropped on its way. */
  public record({ uid, type, reason, message, count, t }: RecordedEvent, dropped = false): void {
    const key = message.startsWith(COMBINED) ? `${uid} ${type} ${reason}` : `${uid} ${type} ${reason} ${message}`;
    this.counts.set(key, count);
    const bucket = this.bucket(uid, type);
    if (!dropped) this.sent.set(bucket, [...(this.sent.get(bucket) ?? []), t]);
  }

  private bucket(uid: string, type: string): string {
    return this.minor >= 31 ? `${uid} ${type}` : uid;
  }
}
