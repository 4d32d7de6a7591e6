/**
 * Compares plans with recorded changes. A file `truth.jsonl` has the reactions of a real cluster, and beside it each
 * change has a folder with the manifests OLD.yaml and NEW.yaml.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { refusalsIn } from './kubectl-errors';
import { type Compare, type Difference, comparison } from './plan-comparison';
import type { WorkloadTruth } from './plan-workloads';
import { compareWorkloads } from './plan-workloads';
import { recordedLines } from './recordings';
import { KUBERNETES } from '../src/environment/kubernetes';
import { versionIn } from '../src/kubernetes/version';
import { readManifests } from '../src/manifest/read';
import type { Plan, SetPlan } from '../src/plan';
import { plan } from '../src/plan';

interface SetTruth {
  readonly existed: boolean;
  readonly exists: boolean;
  readonly generation: readonly (number | null)[];
  readonly replicas: readonly (number | null)[];
  readonly currentRevision: string;
  readonly updateRevision: string;
}

interface Truth {
  readonly id: string;
  readonly version: string;
  readonly error: string | null;
  readonly rollout: boolean;
  readonly state: SetPlan['end'];
  readonly pod_deletions: readonly string[];
  readonly pod_creations: readonly string[];
  readonly pvc_created: readonly string[];
  readonly pvc_deleted: readonly string[];
  readonly pvc_orphaned: readonly string[];
  readonly not_in_new: readonly string[];
  readonly sets: { readonly [name: string]: SetTruth };
  readonly adapted: { readonly [what: string]: number };
  readonly race: readonly string[];
}

export interface Comparison {
  readonly compared: number;
  readonly differences: readonly Difference[];
}

export function compareChanges(file: string): Comparison {
  const truths = recordedLines<Truth | WorkloadTruth>(file);
  return {
    compared: truths.length,
    differences: truths.flatMap((truth) => {
      const { compare, differences } = comparison();
      const ours = planOf(truth, dirname(file));
      if ('expect' in truth) compareWorkloads(truth, ours, compare);
      else compareSets(truth, ours, compare);
      return differences.map((each) => ({ ...each, what: truth.id }));
    }),
  };
}

function planOf({ id, version }: Pick<Truth, 'id' | 'version'>, folder: string): Plan {
  const read = (name: string) => readManifests([{ path: name, bytes: readFileSync(join(folder, id, name)) }]);
  return plan(read('OLD.yaml'), read('NEW.yaml'), { kubernetes: versionFor(version) });
}

const sorted = (names: readonly string[]): string[] => [...names].sort();

function compareSets(truth: Truth, ours: Plan, compare: Compare): void {
  compare('refused', refusedThere(truth), refusedHere(truth, ours));
  compare(
    'rollout',
    truth.rollout,
    ours.sets.some(({ rollout }) => rollout),
  );
  compare('state', truth.state, ours.sets.some(({ end }) => end === 'stuck') ? 'stuck' : 'settled');
  const claimsOfSets = (name: string): boolean => ours.sets.some((set) => name.includes(`-${set.name}-`));
  compare('claims created', sorted(truth.pvc_created), sorted(ours.sets.flatMap(({ claims }) => claims.created)));
  compare('claims deleted', sorted(truth.pvc_deleted), sorted(ours.sets.flatMap(({ claims }) => claims.deleted)));
  compare(
    'claims left',
    sorted(truth.pvc_orphaned.filter(claimsOfSets)),
    sorted(ours.sets.flatMap(({ claims }) => claims.left)),
  );
  for (const [name, set] of Object.entries(truth.sets)) {
    const mine = ours.sets.find((each) => name === each.name || name === `${each.namespace}/${each.name}`);
    compare(`${name}: known`, true, mine !== undefined);
    if (mine !== undefined) compareSet(name, set, mine, truth, compare);
  }
}

function compareSet(name: string, set: SetTruth, mine: SetPlan, truth: Truth, compare: Compare): void {
  const prefix = name.includes('/') ? `${mine.namespace}/` : '';
  const own = (pods: readonly string[]): string[] =>
    pods
      .filter(
        (pod) =>
          pod.startsWith(`${prefix}${mine.name}-`) && /^\d+$/.test(pod.slice(prefix.length + mine.name.length + 1)),
      )
      .map((pod) => pod.slice(prefix.length));
  const order = mine.unordered ? sorted : (names: readonly string[]) => names;
  compare(`${name}: deleted`, order(own(truth.pod_deletions)), order(mine.deleted));
  compare(`${name}: created`, order(own(truth.pod_creations)), order(mine.created));
  compare(`${name}: revisions`, { current: set.currentRevision, update: set.updateRevision }, mine.revisions);
  compare(
    `${name}: outcome`,
    !set.existed ? 'created' : set.generation[0] === set.generation[1] ? 'same' : 'configured',
    ours(mine),
  );
  compare(`${name}: replicas`, set.replicas[1], mine.replicas.new);
}

/** The recorded generation shows only updates of the spec, so any other update counts as `same`. */
const ours = ({ outcome, generation }: SetPlan): string =>
  outcome === 'created' ? outcome : generation === 1 ? 'same' : 'configured';

type Refused = readonly { readonly name: string; readonly fields: readonly string[] }[];

const byName = (refused: Refused): Refused => [...refused].sort((a, b) => a.name.localeCompare(b.name));

const refusedThere = ({ error }: Truth): Refused =>
  byName(refusalsIn(error ?? '').map(({ name, fields }) => ({ name, fields: sorted(fields) })));

/** Kinds that were not applied, such as cluster-wide ones, do not count. */
function refusedHere({ adapted: changes }: Truth, { sets, objects }: Plan): Refused {
  const left = Object.keys(changes).flatMap((change) => /^left out: (?:\S+ )?(\w+) \(/.exec(change)?.[1] ?? []);
  const refused = [...sets, ...objects.filter(({ kind }) => !left.includes(kind))].filter(
    ({ outcome }) => outcome === 'refused',
  );
  return byName(refused.map(({ name, errors }) => ({ name, fields: sorted(errors.map(({ field }) => field)) })));
}

/** The version of the model to compare with a recording: the recorded one, or else the newest known one before it. */
export function versionFor(recorded: string): string {
  const minors = Number(/^v?1\.(\d+)/.exec(recorded)?.[1]);
  for (let minor = minors; minor > 0; minor--) if (versionIn(`1.${minor}`) !== undefined) return `1.${minor}`;
  return KUBERNETES;
}
