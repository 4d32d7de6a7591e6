/**
 * Compares the predictions of `diagnose` with recordings of real clusters.
 *
 *   npm run -s conformance -- futures conformance/rollouts
 *
 * Each recording is cut at several moments. `diagnose` gets the objects of that moment, and must predict the pods that
 * the recording shows before the user's next command. If that command is the advised one, the set must settle.
 */
import { versionFor } from './plan-changes';
import { API_VERSIONS, episodesOf, isSettled, keepChange, keyOf } from './plan-stories';
import type { Episode } from './plan-stories';
import { concluded, runComparison } from './recordings';
import { historyOf } from './rollout-history';
import type { Row, Story } from './rollout-recording';
import { readStory } from './rollout-recording';
import * as f from '../src/cluster/fields';
import { KUBELET_READY, KUBELET_START, KUBELET_STOP, PROTECTION, SCHEDULER, VOLUMES } from '../src/cluster/label';
import { fieldOf } from '../src/cluster/row';
import { liveObjectsOf } from '../src/diagnose/live/objects';
import type { LiveSet } from '../src/diagnose/live/set';
import { liveSetOf } from '../src/diagnose/live/set';
import { setDiagnosis, situationOf } from '../src/diagnose/sets/diagnosis';
import type { Situation } from '../src/diagnose/sets/future';
import { futureOf } from '../src/diagnose/sets/future';
import { rowOf } from '../src/diagnose/sets/model';
import type { Obstacle } from '../src/diagnose/sets/obstacles';
import { kubernetesOf } from '../src/environment/kubernetes';
import type { JsonObject } from '../src/manifest/json';
import { readManifests } from '../src/manifest/read';
import { number, object } from '../src/admission/values';

interface Compared {
  readonly what: string;
  readonly theirs: string;
  readonly ours: string;
  /** The prediction needs the recorded later actions of kubelets, the scheduler or volumes. */
  readonly needsFacts: boolean;
  /** A cause that `diagnose` expected to last, but that was gone at the end. */
  readonly ended?: Obstacle;
}

/** How many moments of each episode are compared, including the last. */
const CUTS = 4;

/** After this many seconds without a change an episode is over. The recorder's kubelets react within one second. */
const QUIET = 2;

/** The live sets of a moment, by name. */
function setsAt(objects: ReadonlyMap<string, JsonObject>, version: string): Map<string, LiveSet> {
  const items = [...objects.values()].map((each) => ({ apiVersion: API_VERSIONS[String(each.kind)] ?? 'v1', ...each }));
  const bytes = Buffer.from(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const live = liveObjectsOf(readManifests([{ path: 'live.json', bytes }]).manifests);
  const kubernetes = kubernetesOf({ kubernetes: versionFor(version) });
  return new Map(live.manifests.statefulSets.map((set) => [set.name, liveSetOf(set, live, kubernetes)]));
}

function objectsAfter({ before }: Episode, rows: readonly Row[]): Map<string, JsonObject> {
  const objects = new Map(before);
  for (const row of rows) keepChange(objects, row);
  return objects;
}

/** Each pod with its revision and readiness. */
function podsOf({ model }: Situation, row: Int32Array): string {
  const value = (field: number): number => fieldOf(model.layout, row, 0, field);
  const wanted = model.pods.filter((_, i) => i < value(f.REPLICAS) || value(f.phase(i)) !== f.ABSENT);
  return wanted
    .map((name) => {
      const i = model.pods.indexOf(name);
      if (value(f.phase(i)) === f.ABSENT) return `${name} absent`;
      const state = value(f.deleting(i)) === 1 ? 'terminating' : value(f.ready(i)) === 1 ? 'ready' : 'not ready';
      return `${name} ${state} at ${model.revisions[value(f.revision(i))]}`;
    })
    .join(', ');
}

/** Steps of the kubelet, scheduler and volumes that had not happened by the end of the recording. */
function leftUndone({ model, rows: [row] }: Situation): Obstacle[] {
  const value = (field: number): number => fieldOf(model.layout, row, 0, field);
  return model.pods.flatMap((_, place): Obstacle[] => {
    const blockedBy = (actors: readonly number[], revision?: number): Obstacle => ({
      id: 'recorded',
      stage: 'start',
      slot: place,
      which: '',
      why: '',
      evidence: [],
      blocked: { actors, slot: place, ...(revision !== undefined && { revisions: [revision] }) },
    });
    const exists = value(f.phase(place)) !== f.ABSENT;
    return [
      ...(value(f.claimDeleting(place)) === 1 ? [blockedBy([PROTECTION])] : []),
      ...(value(f.claim(place)) === f.CLAIM_PENDING ? [blockedBy([VOLUMES])] : []),
      ...(exists && value(f.deleting(place)) === 1 ? [blockedBy([KUBELET_STOP])] : []),
      ...(value(f.phase(place)) === f.PENDING ? [blockedBy([SCHEDULER])] : []),
      ...(exists && value(f.ready(place)) === 0
        ? [blockedBy([KUBELET_START, KUBELET_READY], value(f.revision(place)))]
        : []),
    ];
  });
}

/** The first moment after which only Kubernetes acts. A drain, for example, goes on deleting pods for a while. */
function firstCut(story: Story, set: string, { rows, before }: Episode): number {
  const { moments } = historyOf(story, set);
  const byOthers = moments
    .filter(({ change, write }) => write === undefined && change?.k === 'pod' && change.del === true)
    .map(({ row }) => row);
  const isFirstOf = (row: Row): boolean =>
    rows.find(
      (each) =>
        keyOf(each) === keyOf(row) && isGoing(each) && each.obj?.metadata !== undefined && uidOf(each) === uidOf(row),
    ) === row;
  const last = rows.map((row) => byOthers.includes(row) && isFirstOf(row)).lastIndexOf(true);
  // A user's edit raises the generation.
  const generations = rows.map((row) => (row.kind === 'StatefulSet' && row.name === set ? generationOf(row.obj) : 0));
  const newest = Math.max(...generations);
  const edited = newest > generationOf(before.get(`StatefulSet/${set}`)) ? generations.indexOf(newest) : -1;
  return Math.max(1, last + 1, edited + 1);
}

const generationOf = (set: JsonObject | undefined): number => number(object(set ?? {}, 'metadata'), 'generation');

const isGoing = ({ obj = {} }: Row): boolean => object(obj, 'metadata').deletionTimestamp !== undefined;
const uidOf = ({ obj = {} }: Row): string => String(object(obj, 'metadata').uid);

/** Whether the recording shows all effects of a command. */
function isQuiet({ rows }: Episode, next: Episode | undefined): boolean {
  const last = rows.filter(({ kind }) => kind === 'Pod' || kind === 'StatefulSet').at(-1);
  if (last === undefined || (next?.step.t ?? Infinity) - last.t < QUIET) return false;
  const status = object(rows.filter(({ kind }) => kind === 'StatefulSet').at(-1)?.obj ?? {}, 'status');
  return number(status, 'availableReplicas') >= number(status, 'readyReplicas');
}

function compareEpisode(story: Story, episode: Episode, next: Episode | undefined): Compared[] {
  const { rows, step } = episode;
  if (!isQuiet(episode, next)) return [];
  const ends = setsAt(objectsAfter(episode, rows), story.version);
  return [...ends].flatMap(([name, atEnd]) => {
    const truth = situationOf(atEnd)!;
    const theirs = podsOf(truth, truth.rows[0]);
    const first = firstCut(story, name, episode);
    const moments = Array.from(
      { length: CUTS },
      (_, cut) => first + Math.round((cut * (rows.length - first)) / (CUTS - 1)),
    );
    return [...new Set(moments)].flatMap((moment): Compared[] => {
      const live = setsAt(objectsAfter(episode, rows.slice(0, moment)), story.version).get(name);
      if (live === undefined) return [];
      const situation = situationOf(live)!;
      const alone = futuresOf(situation);
      const needsFacts = !alone.includes(theirs);
      // Take the actions of the other components, and the wake-up of the controller, from the recording.
      const causes = [...truth.causes, ...leftUndone(truth)];
      const ours = needsFacts ? futuresOf({ ...situation, rows: [rowOf(live, situation.model, true)], causes }) : alone;
      const ended = situation.causes.find(
        (cause) =>
          cause.movesUntil === undefined &&
          !truth.causes.some(({ id, slot }) => id === cause.id && slot === cause.slot),
      );
      const what = `${story.name}, ${rows[moment - 1].t.toFixed(2)} s, after: ${step.cmd}`;
      return [
        {
          what,
          theirs,
          ours: ours.includes(theirs) ? theirs : ours.join(' or '),
          needsFacts,
          ...(needsFacts && ended && { ended }),
        },
      ];
    });
  });
}

const futuresOf = (situation: Situation): string[] => futureOf(situation).ends.map((row) => podsOf(situation, row));

/** Verb and object of a command: `delete pod db-2` for `kubectl delete pod db-2 --wait=false`. */
const meaningOf = (command: string): string =>
  command
    .replace(/^kubectl /, '')
    .replace(/\b(?:statefulsets?|sts)[ /]/, 'sts/')
    .split(' ')
    .filter((word) => !word.startsWith('-'))
    .slice(0, 3)
    .join(' ')
    .replace(/ touched=.*/, '');

/** If the next command of the recording is the advised one, the set must settle after it. */
function compareAdvice(story: Story, episode: Episode, next?: Episode, afterNext?: Episode): Compared[] {
  if (next === undefined || !isQuiet(next, afterNext)) return [];
  return [...setsAt(objectsAfter(episode, episode.rows), story.version)].flatMap(([name, live]): Compared[] => {
    const { state, steps = [] } = setDiagnosis(live) ?? {};
    const commands = steps.flatMap((step) => step.commands ?? []);
    if (state !== 'STUCK' || commands.length !== 1 || meaningOf(commands[0]) !== meaningOf(next.step.cmd ?? '')) {
      return [];
    }
    const set = objectsAfter(next, next.rows).get(`StatefulSet/${name}`);
    const theirs = set !== undefined && isSettled(set) ? 'settled' : 'not settled';
    return [{ what: `${story.name}, advised and typed: ${next.step.cmd}`, theirs, ours: 'settled', needsFacts: false }];
  });
}

export function compareStory(story: Story): Compared[] {
  const episodes = episodesOf(story.rows);
  return episodes.flatMap((episode, index) => [
    ...compareEpisode(story, episode, episodes[index + 1]),
    ...compareAdvice(story, episode, episodes[index + 1], episodes[index + 2]),
  ]);
}

function compareFiles(files: readonly string[]): number {
  const all = files.flatMap((file) => compareStory(readStory(file)));
  const wrong = all.filter(({ theirs, ours }) => theirs !== ours);
  for (const { what, theirs, ours } of wrong) console.log(`${what}\n  cluster:  ${theirs}\n  diagnose: ${ours}`);
  const count = (has: (compared: Compared) => boolean): number => all.filter(has).length;
  for (const { what, ended } of all) {
    if (ended !== undefined) {
      console.log(`${what}\n  ended without a trace: ${ended.evidence[0]?.message ?? ended.which}`);
    }
  }
  console.log(
    `${files.length} stories; ${count(({ what }) => what.includes('advised'))} commands were advised and typed; ` +
      `${count(({ needsFacts }) => needsFacts)} futures depend on what kubelets, the scheduler and volumes did later`,
  );
  return concluded(all.length, wrong.length);
}

if (require.main === module) runComparison(process.argv.slice(2), compareFiles);
