/** Goal: each rule of `prove` is also a rule of `plan`. The merge from a page's fixed manifest to its broken one names the fault. */
import { affectedBy, type Plan } from '../../src/plan/report';
import { planOf, read } from './manifests';
import { GUARANTEES, prove } from '../../src/prove';
import { blocksOf, manifestsOf } from '../docs/page';
import { completePage } from '../docs/rule-page';

const LEFT_OUT = [
  // Their pages show limits of Kubernetes, which fail no run of `prove` either.
  'availability/standby',
  'order/update',
  'rollout/recovers',
  'storage/released',
  // It needs a repository. Its own test has the merge.
  'hygiene/substitution',
];

const MERGES = GUARANTEES.filter(({ id }) => !LEFT_OUT.includes(id)).flatMap(({ id }) => {
  const page = completePage(id);
  const args = blocksOf(page).find(({ name }) => name === 'broken')?.args;
  if (args === undefined) return [];
  const kubernetes = args.includes('--kubernetes') ? args[args.indexOf('--kubernetes') + 1] : undefined;
  const profile = manifestsOf(page).get('cluster');
  const cluster = profile === undefined ? undefined : { path: 'cluster.yaml', bytes: Buffer.from(profile) };
  return {
    id,
    options: { kubernetes, cluster },
    fixed: manifestsOf(page).get('fixed')!,
    broken: manifestsOf(page).get('broken')!,
  };
});

const linesOf = (plan: Plan): string[] =>
  affectedBy(plan).flatMap(({ consequences }) =>
    consequences.flatMap(({ details }) => details.flatMap(({ lines }) => lines)),
  );

/** Faults for which `plan` has words of its own. */
const OWN_WORDS: { readonly [id: string]: RegExp | undefined } = {
  'rollout/admitted': /only allowed for updateStrategy/,
  'placement/schedulable': /finds no node/,
  'network/governing-service': /selects no pod/,
  'hygiene/pod-security': /violates PodSecurity/,
  'hygiene/config-keys': /no pod starts without this key/,
  'hygiene/named-objects': /need ServiceAccount ring/,
  'hygiene/storage-class': /has StorageClass ssd-fast/,
  'hygiene/extensions': /official image has no vector/,
  'hygiene/folder-mode': /invalid permissions/,
  'hygiene/claim-mounts': /no persistent volume/,
  'hygiene/data-path': /starts without its data/,
  'hygiene/data-volume': /restart with nothing/,
  // These pages change the provisioner of a class, which no merge can do.
  'hygiene/file-share': /updates to provisioner are forbidden/,
  'hygiene/volume-reach': /updates to provisioner are forbidden/,
};

test.each(MERGES)('$id', ({ id, options, fixed, broken }) => {
  const said = linesOf(planOf(fixed, broken, options)).join('\n');
  const { sets } = prove({ ...read(broken), files: 1 }, { ...options, guarantees: [id] });
  const findings = sets.flatMap(({ cells, diagnostics }) => [
    ...diagnostics,
    ...cells.flatMap(({ diagnostic }) => diagnostic ?? []),
  ]);
  expect(said).toMatch(
    OWN_WORDS[id] ?? findings.find(({ message }) => said.includes(message))?.message ?? findings[0].message,
  );
});
