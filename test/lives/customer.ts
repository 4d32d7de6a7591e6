import { HELPERS } from '../../src/images/helpers';
import { Cluster } from '../nodes/cluster';

const POD = 'customer';
const ORDERS = 'http://api:8080/orders';
const PLACE_ORDERS = `trap exit TERM
for id in $(seq 100000); do curl --silent --fail --max-time 5 --request PUT ${ORDERS}/$id && echo $id; sleep 0.5; done`;

/** A pod that places orders, and knows which were acknowledged. */
export class Customer {
  /** The orders that may be missing, and those whose receipt may be, because `prove` has said so. */
  private readonly excused = { db: new Set<number>(), cache: new Set<number>() };

  constructor(private readonly cluster: Cluster) {
    const containers = [{ name: POD, image: HELPERS.curl.image, command: ['sh', '-c', PLACE_ORDERS] }];
    cluster.apply([{ kind: 'Pod', metadata: { name: POD }, spec: { containers } }]);
  }

  public get acknowledged(): number[] {
    return this.cluster.pod(POD).log(POD).split('\n').slice(0, -1).map(Number);
  }

  /** Allows a set to have lost all writes so far but the first `kept`. The receipts pass through both sets. */
  public excuse(set: 'db' | 'cache', kept: number): void {
    for (const id of this.acknowledged.slice(Math.max(0, kept))) {
      this.excused[set].add(id);
      this.excused.cache.add(id);
    }
  }

  public async isServed(): Promise<void> {
    const { length } = this.acknowledged;
    await this.cluster.until('the application takes orders', () => this.acknowledged.length > length + 4);
  }

  /** Fails unless each acknowledged order is there, and gets its receipt from the queue. */
  public async hasAllOrders(): Promise<void> {
    const { acknowledged, cluster, excused } = this;
    let missing = 'no answer';
    const isComplete = async (): Promise<boolean> => {
      const { status, stdout } = await cluster.exec(POD, POD, ['sh', '-c', `sleep 1; curl -sf -m 10 ${ORDERS}`]);
      if (status !== 0) return false;
      const receipts = new Map(JSON.parse(stdout).map(({ id, hasReceipt }: any) => [id, hasReceipt]));
      const lost = acknowledged.filter((id) => !receipts.has(id) && !excused.db.has(id));
      const unanswered = acknowledged.filter((id) => !receipts.get(id) && !excused.cache.has(id));
      missing = `lost orders: ${lost}; without a receipt: ${unanswered}`;
      return lost.length + unanswered.length === 0;
    };
    await cluster.until('all orders are there', isComplete).catch((error) => {
      throw new Error(`${missing}\n${error.message}`);
    });
  }
}
