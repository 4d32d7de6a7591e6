import { APART, profile, read, web } from './manifests';
import { type ProveOptions, prove, replay } from '../../src/prove';

// If the replay of a scenario ends stuck, `prove` must not prove the scenario.

const standard = (fields: string): string =>
  `storageClasses: [{name: standard, volumeBindingMode: WaitForFirstConsumer${fields}}]`;

/** Sets without enough nodes, now or after the loss of one. */
export const SHORT_OF_NODES = {
  'volumes on local disks': {
    text: web('', { replicas: 2 }),
    ...profile(`nodes: [{name: a}, {name: b}, {name: c}]\n${standard(', topologyKeys: [kubernetes.io/hostname]')}`),
  },
  'anti-affinity, and exactly one node per pod': {
    text: web('', { replicas: 2, pod: APART }),
    ...profile(`nodes: [{name: a}, {name: b}]\n${standard('')}`),
  },
  'anti-affinity, and fewer nodes than pods': {
    text: web('', { replicas: 2, pod: APART }),
    ...profile(`nodes: [{name: a}]\n${standard('')}`),
  },
} as const;

/** The scenarios whose replay ends stuck, and those of them that are proved although they must not be. */
export function compared(
  { text, cluster }: { readonly text: string } & Pick<ProveOptions, 'cluster'>,
  scenarios: readonly string[],
) {
  const stuck = scenarios.filter((scenario) => (replay(read(text), { scenario, cluster }).troubles ?? []).length > 0);
  const proved = stuck.filter((scenario) =>
    prove(read(text), { scenarios: [scenario], cluster }).sets[0].cells.every(({ verdict }) => verdict === 'PROVED'),
  );
  return { stuck, proved };
}
