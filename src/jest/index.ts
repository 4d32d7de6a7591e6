/**
 * Matchers for jest, registered by importing this module:
 *
 *     import { timeline } from 'cdk8s-stateful/jest';
 *
 *     expect(chart).toBeProved();
 *     expect(chart).not.toBeRefutedBy('1Ca7cQQEAAAEUh1WSAAEmAiABKQIy9Lm1Q');
 *     expect(chart).toUpgradeSafelyFrom(released);
 *     expect(chart).toChangeNothing(released);
 *     expect(timeline(chart, 'roll-image')).toMatchSnapshot();
 *     expect(guarantees(chart)).toMatchSnapshot();
 *     expect(overview(chart)).toMatchSnapshot();
 *     expect(losses(chart).volume.writes).toBe('kept');
 *
 * `expect.addSnapshotSerializer(scriptSerializer)` shortens the scripts in snapshots of manifests to one line each.
 */
import type { ClusterOptions } from '../environment/options';
import { matchers, type Provable, timelineSerializer } from '../library';
import type { PlanOptions } from '../plan';
import type { ProveOptions, TokenOptions } from '../prove';

export {
  guarantees,
  losses,
  overview,
  type OverviewOptions,
  type Provable,
  scriptSerializer,
  timeline,
  timelineSerializer,
  toBeProved,
  toBeRefutedBy,
  toChangeNothing,
  toUpgradeSafelyFrom,
} from '../library';
export type { PlanOptions } from '../plan';
export type { ProveOptions, TokenOptions } from '../prove';
export type { KubernetesOptions } from '../environment/kubernetes';
export type { ClusterOptions } from '../environment/options';

interface Expect {
  extend(added: typeof matchers): void;
  addSnapshotSerializer(serializer: typeof timelineSerializer): void;
}

// jsii allows only jsii packages as peers, so this module cannot depend on jest. It uses the global `expect`. Without
// globals (`injectGlobals: false`) it loads `@jest/globals`, which jest provides to every file of a test run.
// oxlint-disable-next-line typescript/no-require-imports
const expectation: Expect = (globalThis as { expect?: Expect }).expect ?? require('@jest/globals').expect;
expectation.extend(matchers);
expectation.addSnapshotSerializer(timelineSerializer);

declare global {
  namespace jest {
    interface Matchers<R, T> {
      /** Expects every guarantee of every StatefulSet to be proved. With `not`: at least one to be refuted. */
      toBeProved(options?: ProveOptions): R;
      /** Expects the run of this token to break a guarantee. With `not`: to be impossible, or to break nothing. */
      toBeRefutedBy(token: string, options?: Omit<TokenOptions, 'token'>): R;
      /** Expects an upgrade from `old` that is accepted, finishes and keeps all data. With `not`: one that does not. */
      toUpgradeSafelyFrom(old: Provable, options?: PlanOptions): R;
      /** Expects the same behaviour as `since`: only the text of the manifests may differ. With `not`: a change. */
      toChangeNothing(since: Provable, options?: ClusterOptions): R;
    }
  }
}

declare module 'expect' {
  interface Matchers<R extends void | Promise<void>, T> {
    /** Expects every guarantee of every StatefulSet to be proved. With `not`: at least one to be refuted. */
    toBeProved(options?: ProveOptions): R;
    /** Expects the run of this token to break a guarantee. With `not`: to be impossible, or to break nothing. */
    toBeRefutedBy(token: string, options?: Omit<TokenOptions, 'token'>): R;
    /** Expects an upgrade from `old` that is accepted, finishes and keeps all data. With `not`: one that does not. */
    toUpgradeSafelyFrom(old: Provable, options?: PlanOptions): R;
    /** Expects the same behaviour as `since`: only the text of the manifests may differ. With `not`: a change. */
    toChangeNothing(since: Provable, options?: ClusterOptions): R;
  }
}
