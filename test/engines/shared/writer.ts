import { Cluster } from '../../nodes/cluster';

/**
 * The pod `writer`, whose shell script writes one number after another, and prints each when it is acknowledged. Unlike
 * the client of the disasters, it runs in the image of the servers, and so on any cluster.
 */
export class Writer {
  constructor(private readonly cluster: Cluster) {}

  public get answered(): string[] {
    return this.cluster.pod('writer').log('writer').split('\n').filter(line => /^\d+$/.test(line));
  }

  public async moreWrites(): Promise<void> {
    const { length } = this.answered;
    await this.cluster.until('something is written', () => this.answered.length > length + 5);
  }

  /** Causes an event, waits for more writes, and returns the longest time in seconds without an acknowledgement. */
  public async pauseDuring(cause: () => Promise<void>): Promise<number> {
    const watch = { last: Date.now(), count: this.answered.length, longest: 0 };
    const timer = setInterval(() => {
      const { length: count } = this.answered;
      if (count === watch.count) watch.longest = Math.max(watch.longest, Date.now() - watch.last);
      else Object.assign(watch, { last: Date.now(), count });
    }, 50);
    try {
      await cause();
      await this.moreWrites();
    } finally {
      clearInterval(timer);
    }
    return watch.longest / 1000;
  }
}
