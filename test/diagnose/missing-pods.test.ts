/** Goal: the diagnosis of a stuck pod also names the pod that is not created again behind it. */
import { claim, cluster, diagnosisOf, node, pod, waiting } from './live';

test.each([
  ['OrderedReady', [2], true],
  ['OrderedReady', [], false],
  ['OrderedReady', [1, 2], false],
  ['Parallel', [2], false],
])(
  'under %s, with a stuck db-0 and the ready ordinals %j, db-1 is named: %s',
  (podManagementPolicy, ready, isNamed) => {
    const pods = [waiting(0, 'InvalidImageName', 'invalid reference format'), ...ready.map((ordinal) => pod(ordinal))];
    const [claims, nodes] = [claim, node].map((create) => [0, 1, 2].map(create));
    const [{ state, why }] = diagnosisOf(cluster(pods, { claims, nodes, spec: { podManagementPolicy } })).sets;
    expect([state, why.some((sentence) => /db-1 is missing/.test(String(sentence)))]).toEqual(['STUCK', isNamed]);
  },
);
