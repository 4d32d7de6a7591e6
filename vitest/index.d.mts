import type { Provable } from '../lib/library/index.js';
import type { PlanOptions } from '../lib/plan/index.js';
import type { ProveOptions, TokenOptions } from '../lib/prove/index.js';
import type { ClusterOptions } from '../lib/environment/options.js';

export { guarantees, losses, overview, scriptSerializer, timeline } from '../lib/library/index.js';

interface StatefulMatchers {
  /** Expects every guarantee of every StatefulSet to be proved. With `not`: at least one to be refuted. */
  toBeProved(options?: ProveOptions): void;
  /** Expects the run of this token to break a guarantee. With `not`: to be impossible, or to break nothing. */
  toBeRefutedBy(token: string, options?: Omit<TokenOptions, 'token'>): void;
  /** Expects an upgrade from `old` that is accepted, finishes and keeps all data. With `not`: one that does not. */
  toUpgradeSafelyFrom(old: Provable, options?: PlanOptions): void;
  /** Expects the same behaviour as `since`: only the text of the manifests may differ. With `not`: a change. */
  toChangeNothing(since: Provable, options?: ClusterOptions): void;
}

declare global {
  namespace Chai {
    // Vitest extends the assertions of chai. Its own interfaces have other parameters in each major version.
    interface Assertion extends StatefulMatchers {}
  }
}
