/**
 * Finds the moments at which a case rests. The queues of the controllers are first in, first out. So if nothing of a case
 * changes while later work passes through all of them (pulse.ts), they have nothing left to do for that case. A starved
 * machine only makes the pulse slower.
 */

/** The pod of the pulse comes in one beat, and goes in the other. */
const CALM_BEATS = 2;

export class Rest {
  private changes = 0;
  private underWay = 0;
  private coming?: Promise<void>;

  /** @param isBusy whether the case waits for something that the pulse does not pass */
  constructor(
    private readonly nextBeat: () => Promise<void>,
    private readonly isBusy: () => boolean,
  ) {}

  public noteChange(): void {
    this.changes++;
  }

  public async during<T>(work: Promise<T>): Promise<T> {
    this.underWay++;
    try {
      return await work;
    } finally {
      this.underWay--;
      this.changes++;
    }
  }

  public next(): Promise<void> {
    this.changes++;
    return (this.coming ??= this.look());
  }

  private async look(): Promise<void> {
    // The present beat has begun too early to count.
    await this.nextBeat();
    for (let calm = 0; calm < CALM_BEATS;) {
      const { changes } = this;
      await this.nextBeat();
      calm = this.changes === changes && this.underWay === 0 && !this.isBusy() ? calm + 1 : 0;
    }
    this.coming = undefined;
  }
}
