import { read, web } from './manifests';
import { Mutant, proverWith } from './mutant';
import { prove } from '../../src/prove';
import type { SetReport } from '../../src/prove/report';

/**
 * Goal: every broken reconciler is refuted by the guarantee that it violates. Without this test, a prover that always answers PROVED could pass many others.
 */

const CONTROLLER = 'cluster/statefulset.ts';

const MUTANTS: [name: string, mutant: Mutant, guarantee: string, manifest?: string][] = [
  [
    'creates pods without waiting for readiness',
    {
      file: CONTROLLER,
      right: 'if (monotonic && !healthy(p)) return EXIT;',
      wrong: 'if (monotonic && get(f.viewPhase(p)) < f.SCHEDULED) return EXIT;',
    },
    'order/create',
  ],
  [
    'updates from the lowest ordinal',
    {
      file: CONTROLLER,
      right: 'for (let i = get(f.VIEW_REPLICAS) - 1; i >= partition; i--) {',
      wrong: 'for (let i = partition; i < get(f.VIEW_REPLICAS); i++) {',
    },
    'order/update',
  ],
  [
    'updates without waiting for the pods above',
    {
      file: CONTROLLER,
      right: '    if (!healthy(p)) return GO;\n',
      wrong: '',
    },
    'order/update',
    web('podManagementPolicy: Parallel'),
  ],
  [
    'ignores the partition when it updates',
    {
      file: CONTROLLER,
      right: 'i >= partition; i--',
      wrong: 'i >= 0; i--',
    },
    'order/update',
  ],
  [
    'ignores the partition when it creates',
    {
      file: CONTROLLER,
      right: 'return i < get(f.VIEW_PARTITION) ? found.current : found.update;',
      wrong: 'return found.update;',
    },
    'order/update',
  ],
  [
    'updates under OnDelete',
    {
      file: CONTROLLER,
      right: 'outcome === GO && get(f.VIEW_ON_DELETE) === 0',
      wrong: 'outcome === GO',
    },
    'order/update',
  ],
  [
    'scales down from the lowest ordinal',
    {
      file: CONTROLLER,
      right: 'for (let i = problem.slots - 1, position = -1; i >= replicas && position < end; i--) {',
      wrong: 'for (let i = replicas, position = -1; i < problem.slots && position < end; i++) {',
    },
    'order/terminate',
  ],
  [
    'scales down without waiting for the pod above to be gone',
    {
      file: CONTROLLER,
      right: 'return monotonic ? EXIT : GO;\n  if (monotonic && !isSteady(p)',
      wrong: 'return GO;\n  if (monotonic && !isSteady(p)',
    },
    'order/terminate',
  ],
  [
    'deletes claims on scale-down whatever the policy says',
    {
      file: 'cluster/apiserver.ts',
      right: '    put(f.deleting(p), 1);\n',
      wrong:
        '    put(f.deleting(p), 1);\n    if (p >= now(f.REPLICAS)) for (let k = 0; k < problem.claims; k++) removeClaim(p * problem.claims + k);\n',
    },
    'storage/kept',
  ],
  [
    'removes a pod while its process runs',
    {
      file: 'cluster/apiserver.ts',
      right: '} else if (problem.noGracePeriod) {',
      wrong: '} else if (problem.slots > 0) {',
    },
    'identity/at-most-one',
  ],
  [
    'starts pods whose claims are not bound',
    {
      file: 'cluster/scheduler.ts',
      right: 'if (!claimsAreBound(i)) return;',
      wrong: '',
    },
    'storage/sticky',
  ],
  [
    'never replaces failed pods',
    {
      file: CONTROLLER,
      right: 'if (get(f.viewDeleting(p)) === 0) {\n      if (!mayWrite()) return CUT;',
      wrong: 'if (i < 0) {\n      if (!mayWrite()) return CUT;',
    },
    'boot/completes',
  ],
  [
    'never completes an update',
    {
      file: 'cluster/status.ts',
      right: '  status.currentRevision = found.update;\n',
      wrong: '',
    },
    'rollout/converges',
  ],
  [
    'is not woken when a pod is gone',
    {
      file: 'cluster/apiserver.ts',
      right: 'justGone());\n  }\n  podChanged(p);',
      wrong: 'justGone());\n  }',
    },
    'boot/restarts',
    web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'),
  ],
];

describe('a reconciler that', () => {
  test.each(MUTANTS)('%s is refuted, and loses a tick', (_, mutant, guarantee, manifest = web()) => {
    const [sound, broken] = [prove, proverWith(mutant).prove].map(
      (prover) => prover(read(manifest), { guarantees: [guarantee] }).sets[0],
    );
    const refuted = ({ cells }: SetReport) =>
      cells.filter(({ verdict, everySet }) => verdict === 'REFUTED' && !everySet);
    expect(refuted(sound)).toEqual([]);
    const [found] = refuted(broken);
    expect(found?.guarantee).toBe(guarantee);
    expect(found?.counterexample?.timeline.steps.length).toBeGreaterThan(0);

    const ticks = ({ summary }: SetReport) => summary!.statements.filter(({ status }) => status === 'proved');
    const [tick] = ticks(sound);
    expect(tick.guarantee).toBe(guarantee);
    expect(ticks(broken).map(({ text }) => text)).not.toContain(tick.text);
  });
});
