/** The requests of one case. The case does not rest while a request is under way. */
import type { Plane } from './plane';
import type { Rest } from './rest';
import type { Api } from '../../test/cluster-bench/api';
import { pause } from '../../test/nodes/processes';

const MOST_TRIES = 120;
/**
 * The order guard refuses the update of a StatefulSet that the API server's cache does not have yet, and a starved
 * control plane times out. Each request here can be repeated.
 */
const PASSING = /failed to configure|etcdserver:|: 50[34] |ECONNRESET|EPIPE|socket hang up|socket disconnected/;

export class Client {
  constructor(
    private readonly plane: Plane,
    private readonly rest?: Rest,
  ) {}

  public ask<T>(request: (api: Api) => Promise<T>): Promise<T> {
    return this.counted(this.patiently(request));
  }

  /** Nobody waits for this work, so its failure ends all cases. */
  public inBackground(work: Promise<unknown>): void {
    this.counted(work).catch(this.plane.fail);
  }

  private counted<T>(work: Promise<T>): Promise<T> {
    return this.rest?.during(work) ?? work;
  }

  private async patiently<T>(request: (api: Api) => Promise<T>): Promise<T> {
    for (let tries = 1; ; tries++, await pause(1)) {
      try {
        return await request(this.plane.api);
      } catch (error) {
        if (!PASSING.test(String(error)) || tries === MOST_TRIES) throw error;
      }
    }
  }
}
