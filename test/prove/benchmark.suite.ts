import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { COUNTS, problemOf } from './benchmark-counts';
import { compileByHand } from '../../benchmarks/programs';

test.each(COUNTS)(
  '%i replicas, %i faults, %s caches: the C program finds as many states and transitions',
  (replicas, faults, caches, states, transitions) => {
    const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-by-hand-'));
    try {
      expect(compileByHand(folder, problemOf(replicas, faults, caches))().found).toEqual({ states, transitions });
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
);
