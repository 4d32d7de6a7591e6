/**
 * Compares the model of the StatefulSet controller with stories: recordings of a real control plane while a user types
 * commands.
 *
 *   npm run -s conformance -- rollouts conformance/rollouts
 *
 * For each set of a story, the model must
 * - make every recorded write of the controller (rollout-explain.ts) with the same objects (rollout-made.ts),
 * - emit the same events (rollout-events.ts) and print the same `kubectl rollout status` (rollout-answers.ts),
 * - have nothing left to write whenever the story is at rest (rollout-quiet.ts).
 */
import { concluded, runComparison } from './recordings';
import { asksAbout, answersIn } from './rollout-answers';
import { eventDifferences, eventsIn } from './rollout-events';
import { explain } from './rollout-explain';
import { setNames, historyOf } from './rollout-history';
import type { History } from './rollout-history';
import { madeDifferences, madeIn } from './rollout-made';
import { quietPoints, pendingWritesAt } from './rollout-quiet';
import type { Story, Row } from './rollout-recording';
import { readStory } from './rollout-recording';
import { metadataOf } from '../src/manifest/metadata';
import { list, object } from '../src/admission/values';

export interface Difference {
  readonly story: string;
  /** The user's last command. */
  readonly step: string;
  /** The row of the recording with the difference, or the one before it. */
  readonly row: string;
  readonly aspect: 'write' | 'object' | 'event' | 'still' | 'answer' | 'story';
  readonly theirs: string;
  readonly ours: string;
}

export interface Comparison {
  readonly compared: number;
  readonly differences: readonly Difference[];
}

export function compareStory(story: Story): Comparison {
  return sum([compareStrays(story), ...setNames(story).map((set) => compareHistory(historyOf(story, set)))]);
}

export function sum(comparisons: readonly Comparison[]): Comparison {
  return {
    compared: comparisons.reduce((total, { compared }) => total + compared, 0),
    differences: comparisons.flatMap(({ differences }) => differences),
  };
}

function compareHistory(history: History): Comparison {
  const { story, moments } = history;
  const at = (moment: number, aspect: Difference['aspect'], theirs: string, ours: string): Difference => ({
    ...locationOf(story, moment),
    aspect,
    theirs,
    ours,
  });
  const { syncs, unexplained } = explain(history);
  const quiet = quietPoints(history);
  const answers = answersIn(history);
  const made = madeIn(history);
  return {
    compared:
      moments.filter(({ write }) => write !== undefined).length +
      made.length +
      eventsIn(history).length +
      quiet.length +
      answers.length,
    differences: [
      ...unexplained.map(({ moment, theirs, ours }) => at(moment, 'write', theirs, ours)),
      ...made.flatMap((moment) => {
        const fields = madeDifferences(history, moment);
        const render = (side: 'theirs' | 'ours') =>
          fields.map((each) => `${each.field}: ${JSON.stringify(each[side])}`).join('; ');
        return fields.length === 0 ? [] : [at(moment, 'object', render('theirs'), render('ours'))];
      }),
      ...eventDifferences(history, syncs).map(({ moment, theirs, ours }) => at(moment, 'event', theirs, ours)),
      ...quiet
        .flatMap((passed) => pendingWritesAt(history, passed) ?? [])
        .map(({ at: after, ours }) => at(after - 1, 'still', 'nothing', ours)),
      ...answers
        .filter(({ ours }) => ours !== '')
        .map(({ moment, theirs, ours }) => at(moment, 'answer', theirs, ours)),
    ],
  };
}

/** Rows without a recorded set would be ignored silently, so they are reported. */
function compareStrays(story: Story): Comparison {
  const strays = strayRows(story);
  return {
    compared: strays.length > 0 || setNames(story).length > 0 ? strays.length : 1,
    differences: strays.map(({ index, why }) => ({
      ...locationOf(story, index),
      aspect: 'story',
      theirs: why,
      ours: 'cannot be compared',
    })),
  };
}

function locationOf({ name, rows }: Story, index: number): Pick<Difference, 'story' | 'step' | 'row'> {
  const steps = rows.slice(0, index + 1).filter(({ type }) => type === 'STEP');
  return { story: name, step: steps.at(-1)?.cmd ?? 'before the first step', row: rowText(rows[index]) };
}

const rowText = ({ t, rv, type, kind, name }: Row) =>
  `${t.toFixed(2)}s rv=${rv} ${type}${kind === '' ? '' : ` ${kind}/${name}`}`;

const SHOWN = 20;

function compareFile(file: string): Comparison {
  try {
    return compareStory(readStory(file));
  } catch (error) {
    // An unreadable recording, or one that the model does not cover, is a mismatch.
    const ours = `cannot be compared: ${(error as Error).message}`;
    return {
      compared: 1,
      differences: [{ story: file, step: '', row: '', aspect: 'story', theirs: 'recorded', ours }],
    };
  }
}

function compareFiles(files: readonly string[]): number {
  const { compared, differences } = sum(files.map(compareFile));
  for (const { story, step, row, aspect, theirs, ours } of differences.slice(0, SHOWN)) {
    console.log(`${story}, after: ${step}\n  ${row}\n  ${aspect}\n    Kubernetes: ${theirs}\n    we:         ${ours}`);
  }
  console.log(`${files.length} stories`);
  return concluded(compared, differences.length);
}

export interface Stray {
  readonly index: number;
  readonly why: string;
}

export function strayRows(story: Story): Stray[] {
  return [...strayObjects(story), ...unmadeObjects(story)];
}

const KINDS = ['StatefulSet', 'Pod', 'PersistentVolumeClaim', 'ControllerRevision'];

/** Changes of objects before their creation or after their deletion, which show that the recording is incomplete. */
function unmadeObjects({ rows }: Story): Stray[] {
  const living = new Set<string>();
  return rows.flatMap(({ type, kind, obj }, index): Stray[] => {
    if (obj === undefined || !KINDS.includes(kind)) return [];
    const uid = String(metadataOf(obj).uid);
    const isKnown = living.has(uid);
    if (type === 'DELETED') living.delete(uid);
    else living.add(uid);
    return isKnown === (type !== 'ADDED')
      ? []
      : [{ index, why: isKnown ? 'it existed before' : 'its creation is missing' }];
  });
}

function strayObjects(story: Story): Stray[] {
  const sets = setNames(story);
  return story.rows.flatMap(({ obj, cmd, out = '' }, index): Stray[] => {
    if (/\brollout status\b/.test(cmd ?? '') && !sets.some((set) => asksAbout(set, cmd)))
      return [{ index, why: 'a rollout status of another set' }];
    if (cmd !== undefined) {
      const made = [...out.matchAll(/^statefulset\.apps\/(\S+) created/gm)].map(([, set]) => set);
      return made
        .filter((set) => !sets.includes(set))
        .map((set) => ({ index, why: `set ${set} was created and is not recorded` }));
    }
    const owners = list(metadataOf(obj!), 'ownerReferences')
      .filter(({ kind }) => kind === 'StatefulSet')
      .map(({ name }) => String(name));
    const about = object(obj!, 'involvedObject');
    const named = about.kind === 'StatefulSet' ? [...owners, String(about.name)] : owners;
    return named.filter((set) => !sets.includes(set)).map((set) => ({ index, why: `set ${set} is not recorded` }));
  });
}

if (require.main === module) runComparison(process.argv.slice(2), compareFiles);
