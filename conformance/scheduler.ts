/**
 * Compares the nodes that the model allows for a pod, and the volumes for a claim, with the recorded answers of the real
 * scheduler (scheduler/*.go records them).
 *
 *   npm run -s conformance -- scheduler
 */
import { BadInput, concluded, recordedLines, runComparison } from './recordings';
import * as f from '../src/cluster/fields';
import { SCHEDULER, label } from '../src/cluster/label';
import { modelOf } from '../src/cluster/model';
import { BINDS_WITH_POD, type Placement } from '../src/cluster/placement';
import { begin, clear, end, put, read, successorRows } from '../src/cluster/row';
import { isFeasible } from '../src/cluster/scheduler';
import { initialStates } from '../src/cluster/step';
import { clusterOf } from '../src/environment';
import { kubernetesOf } from '../src/environment/kubernetes';
import { type Placed, placementOf } from '../src/environment/placement';
import type { JsonObject } from '../src/manifest/json';
import { NO_OBJECTS } from '../src/manifest/nearby';
import type { Manifests } from '../src/manifest/objects';
import { perObject } from '../src/manifest/per-object';
import { subjectOf } from '../src/subject';

/** A question with the scheduler's answers: `Case` in scheduler/main.go. */
export interface Question {
  readonly pod: JsonObject;
  readonly nodes: readonly JsonObject[];
  readonly on: readonly number[] | null;
  readonly terminating: readonly boolean[] | null;
  readonly feasible: readonly boolean[];
  readonly claim: JsonObject;
  readonly volumes: readonly JsonObject[];
  readonly matches: readonly boolean[];
}

const KUBERNETES = kubernetesOf({ kubernetes: '1.36' });
const SHOWN = 5;
const RECORDED_HERE = 'conformance/scheduler';

const metadataOf = (raw: JsonObject) => raw.metadata as { readonly name: string };

const written = (kind: string, raw: JsonObject) => ({
  apiVersion: 'v1',
  kind,
  name: metadataOf(raw).name,
  namespace: 'default',
  raw,
  at: () => ({ file: 'recorded', line: 1, column: 1 }),
  warnings: [],
});

/** The objects of a question. The set has one claim template, whose class has no provisioner. */
function manifestsOf({ pod, nodes, claim, volumes }: Question): Manifests {
  const spec = {
    replicas: 1,
    podManagementPolicy: 'Parallel',
    revisionHistoryLimit: 10,
    updateStrategy: { type: 'RollingUpdate' },
    selector: { matchLabels: { app: 'db' } },
    template: { metadata: { labels: { app: 'db' } }, spec: pod },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
  };
  const set = { ...written('StatefulSet', { metadata: { name: 'db' } }), object: { metadata: { name: 'db' }, spec } };
  const local = {
    metadata: { name: 'local' },
    provisioner: 'kubernetes.io/no-provisioner',
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  };
  return {
    ...NO_OBJECTS,
    statefulSets: [set] as unknown as Manifests['statefulSets'],
    storageClasses: [{ ...written('StorageClass', local), object: local }],
    others: [
      ...nodes.map((node) => written('Node', node)),
      ...volumes.map((volume) => written('PersistentVolume', volume)),
    ],
  };
}

/** The placement rules that the model reads from the manifests of a question. */
export function placedOf(question: Question): Placed {
  const manifests = manifestsOf(question);
  return placementOf(manifests.statefulSets[0], KUBERNETES, clusterOf(undefined, manifests), 1);
}

/** Notes without effect on the answer: the recorded clusters have no pods of other workloads, and evictions are not asked. */
const IMMATERIAL = /means pods of others|evicted from nodes|what becomes of each volume/;

/** Whether the model notes that it does not decide the question. */
export const isUndecided = ({ notDecided }: Placed): boolean => notDecided.some((note) => !IMMATERIAL.test(note));

/** Computed once for each question, which the tests ask with many placements. */
const problemIn = perObject((question: Question) => {
  const manifests = manifestsOf(question);
  return subjectOf(manifests.statefulSets[0], KUBERNETES, manifests).problem;
});

/** For each node, whether the model allows the next ordinal there, without regard to volumes. */
export function feasibleOf(question: Question, given: Placement): boolean[] {
  const slots = (question.on ?? []).length + 1;
  const placement = {
    ...given,
    binding: BINDS_WITH_POD,
    staticVolumes: false,
    places: [(1 << question.nodes.length) - 1],
  };
  const asked = {
    ...problemIn(question),
    slots,
    replicas: slots,
    peers: slots,
    claims: 0,
    nodes: true,
    nodeFaults: true,
    settled: false,
    placement,
  };
  const model = modelOf(asked);
  const { words } = model.layout;
  clear();
  initialStates(model);
  read(model, successorRows().slice(0, words), 0);
  clear();
  begin();
  (question.on ?? []).forEach((node, ordinal) => {
    put(f.phase(ordinal), f.RUNNING);
    put(f.node(ordinal), node + 1);
    put(f.deleting(ordinal), Number(question.terminating?.[ordinal]));
  });
  put(f.phase(slots - 1), f.PENDING);
  end(label(SCHEDULER, 0, 0));
  read(model, successorRows().slice(0, words), 0);
  return question.nodes.map((_, node) => isFeasible(slots - 1, node));
}

/** For each node, whether an existing volume fits the claim. */
export function matchesOf({ nodes }: Question, { places }: Placement): boolean[] {
  return nodes.map((_, node) => places.some((place) => ((place >>> node) & 1) === 1));
}

export const sameAnswers = (theirs: readonly boolean[], ours: readonly boolean[]): boolean =>
  theirs.join() === ours.join();

/** Without any volume of the class, the model assumes that some exist, and the scheduler does not. So skip such questions. */
export const asksOfVolumes = ({ claim, volumes }: Question): boolean =>
  volumes.some(({ spec }) => ((spec as JsonObject).storageClassName ?? '') === claim.storageClassName);

export function readQuestions(file: string): Question[] {
  return recordedLines<Question>(file).map((question, index) => {
    if (!Array.isArray(question.feasible))
      throw new BadInput(`${file}: line ${index + 1} is not a recording of the scheduler: it has no feasible`);
    return question;
  });
}

function compareFiles(files: readonly string[]): number {
  const questions = files
    .flatMap(readQuestions)
    .map((question) => ({ question, placed: placedOf(question) }))
    .filter(({ placed }) => !isUndecided(placed));
  const mismatches = questions.filter(
    ({ question, placed: { placement } }) =>
      !sameAnswers(question.feasible, feasibleOf(question, placement)) ||
      (asksOfVolumes(question) && !sameAnswers(question.matches, matchesOf(question, placement))),
  );
  for (const { question, placed } of mismatches.slice(0, SHOWN)) {
    const ours = { feasible: feasibleOf(question, placed.placement), matches: matchesOf(question, placed.placement) };
    console.log(`${JSON.stringify(question)}\n  we: ${JSON.stringify(ours)}`);
  }
  return concluded(questions.length, mismatches.length);
}

if (require.main === module)
  runComparison(process.argv.length > 2 ? process.argv.slice(2) : [RECORDED_HERE], compareFiles);
