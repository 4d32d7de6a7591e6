import { nextOnSchedule } from './ordinary-schedule';
import { refusedStep, type RefusedChange } from './refused-change';
import { CONTROLLER, KUBELET_UNREADY, SCHEDULER, TIME, USER, actorOf, isFair, objectOf } from '../../cluster/label';
import { type Model, modelOf } from '../../cluster/model';
import { ANYWHERE, BINDS_NEVER, MAX_NODES, type Placement } from '../../cluster/placement';
import { CASCADE_ORPHAN, EDIT_DELETE_SET, type Edit, type Problem } from '../../cluster/problem';
import { clear, successorLabels, successorRows } from '../../cluster/row';
import { initialStates } from '../../cluster/step';
import { placementOf } from '../../environment/placement';
import type { Subject } from '../../subject';
import { isConvergedRow } from '../search/converged';
import { type Snapshot, type Timeline, type TimelineStep, type Trouble, timelineOf } from '../timeline';
import { NOTHING_TO_DO } from '../timeline/actions';
import { type Decoder, decoderOf } from '../timeline/decoder';
import { imagesOf, namesOf } from '../timeline/names';
import { RequestError } from '../../base/request';
import { MAX_SLOTS, STRIDE } from '../../cluster/fields';

/** One command of a replay's script. */
export type Command =
  /** An edit, made when the cluster is at rest, or at once. */
  | { readonly kind: 'edit'; readonly edit: Edit; readonly atOnce?: boolean }
  /** A spontaneous step, such as the fault of a pod: the next one with this actor and object. */
  | { readonly kind: 'step'; readonly actor: number; readonly object: number; readonly atOnce?: boolean }
  /** Suspends all fair steps of this pod until it is released. */
  | { readonly kind: 'hold'; readonly slot: number }
  | { readonly kind: 'release'; readonly slot: number }
  /** A change that the API server rejects. */
  | { readonly kind: 'refused'; readonly change: RefusedChange };

/** The most steps between two commands; a scenario with more does not come to rest. */
const MAX_STEPS = 10_000;

export interface ReplayScript {
  readonly scenario: string;
  /** The problem without edits, which are in the commands. */
  readonly problem: Problem;
  readonly commands: readonly Command[];
  /** The images of the templates. @default - derived from the manifest's */
  readonly images?: readonly string[];
  /** Why the broken templates crash. @default - their images cannot be pulled */
  readonly crash?: string;
}

/** The steps before the first command and after each. */
export interface Replayed {
  readonly start: Snapshot;
  readonly segments: readonly (readonly TimelineStep[])[];
  readonly troubles: readonly Trouble[];
}

/** The whole replay as one timeline. */
export function replayScript(subject: Subject, script: ReplayScript): Timeline {
  const placed = replayProblem(subject, script.problem);
  const { slots, claims } = placed.problem;
  if (slots > MAX_SLOTS || slots * claims > STRIDE) {
    throw new RequestError(
      `a replay holds ${MAX_SLOTS} pods and ${STRIDE} PVCs, and this one needs more: write fewer replicas for ${subject.name}`,
    );
  }
  const { start, segments, troubles } = replaySegments(placed.subject, { ...script, problem: placed.problem });
  const timeline = timelineOf(subject, script.scenario, start, segments.flat(), troubles);
  return placed.problem.nodes ? { ...timeline, cluster: placed.subject.clusterText } : timeline;
}

/**
 * One run on the most ordinary schedule: the controller syncs after every change, the other components act in turn,
 * lowest ordinal first, and the user waits until the cluster is at rest. The steps are the steps of the explorer; a
 * replay only chooses among them.
 */
export function replaySegments(subject: Subject, script: ReplayScript): Replayed {
  const { nodes, settled } = script.problem;
  const run = new OrdinaryRun(subject, script);
  run.settle();
  // With nodes, a set settles by its own steps: there are too many settled states.
  if (settled && nodes) run.forgetSteps();
  for (const command of script.commands) run.obey(command);
  return run.end();
}

/** The problem of a replay: with the work queue, because a set without an event does nothing. */
function problemOf({ problem, commands }: ReplayScript): Problem {
  return {
    ...problem,
    edits: commands.flatMap((command) => (command.kind === 'edit' ? [command.edit] : [])),
    faults: commands.filter((command) => command.kind === 'step').length,
    workQueue: true,
    revisions: true,
    freeEdits: false,
    settled: problem.settled && !problem.nodes,
  };
}

class OrdinaryRun {
  private readonly model: Model;
  private readonly decoder: Decoder;
  private row: Int32Array;
  private start: Snapshot;
  private segments: TimelineStep[][] = [[]];
  private taken = 0;
  /** The pods whose steps are suspended. */
  private readonly held = new Set<number>();
  /** A sync that is still enabled although it changed nothing has failed: it is retried after the next change. */
  private failed = false;

  constructor(
    subject: Subject,
    private readonly script: ReplayScript,
  ) {
    this.model = modelOf(problemOf(script));
    const { templates, brokenTemplates } = this.model.problem;
    const images = script.images ?? imagesOf(subject, templates, brokenTemplates);
    this.decoder = decoderOf({
      subject,
      ...this.model,
      names: namesOf(subject, images),
      ...(script.crash === undefined ? {} : { crash: script.crash }),
    });
    clear();
    initialStates(this.model);
    this.row = successorRows().slice(0, this.model.layout.words);
    this.start = this.decoder.start(this.row);
  }

  /** Takes steps until nothing more happens by itself. */
  settle(): void {
    this.failed = false;
    for (let n = 0; n < MAX_STEPS; n++) {
      const next = this.find((label) => this.mayHappen(label));
      if (next < 0) {
        this.segments.at(-1)!.push(...this.decoder.atRest(this.row).map((step) => ({ ...step, index: this.taken++ })));
        return;
      }
      this.take(next);
    }
    throw new Error(`the scenario ${this.script.scenario} does not come to rest within ${MAX_STEPS} steps`);
  }

  /** Starts the report with the present state. */
  forgetSteps(): void {
    this.start = this.present();
    this.segments = [[]];
    this.taken = 0;
  }

  obey(command: Command): void {
    this.segments.push([]);
    switch (command.kind) {
      case 'refused':
        this.segments.at(-1)!.push(refusedStep(command.change, this.taken++, this.present()));
        return;
      case 'hold':
        this.held.add(command.slot);
        return;
      case 'release':
        this.held.delete(command.slot);
        this.settle();
        return;
      default: {
        const index = this.find(
          command.kind === 'edit'
            ? (label) => actorOf(label) === USER
            : (label) => actorOf(label) === command.actor && objectOf(label) === command.object,
        );
        if (index >= 0) this.take(index);
        if (command.kind === 'edit' && hasNoOrder(command.edit)) {
          this.explain('the pods go in no guaranteed order; scaling to 0 first gives them one');
        }
        if (!command.atOnce) this.settle();
      }
    }
  }

  end(): Replayed {
    const isDone = isConvergedRow(this.model, this.row, 0);
    if (!isDone) this.explain('nothing more happens, and the set is not what its spec asks for');
    return { start: this.start, segments: this.segments, troubles: isDone ? [] : this.decoder.troubles(this.row) };
  }

  private present(): Snapshot {
    return this.segments.flat().at(-1)?.after ?? this.start;
  }

  private find(wanted: (label: number) => boolean): number {
    return nextOnSchedule(this.model, this.row, wanted);
  }

  private mayHappen(label: number): boolean {
    return (
      isFair(actorOf(label)) &&
      !(isOfPod(label) && this.held.has(objectOf(label))) &&
      !(this.failed && actorOf(label) === CONTROLLER)
    );
  }

  private take(index: number): void {
    const { row } = this;
    const { words } = this.model.layout;
    const label = successorLabels()[index];
    const next = successorRows().slice(index * words, (index + 1) * words);
    const step = this.decoder.step(row, label, next);
    if (step.action !== NOTHING_TO_DO) this.segments.at(-1)!.push({ ...step, index: this.taken++ });
    this.failed = next.every((word, k) => word === row[k]);
    this.row = next;
  }

  /** Attaches a note to the last step. */
  private explain(note: string): void {
    const last = this.segments.filter((steps) => steps.length > 0).at(-1);
    if (last !== undefined) last[last.length - 1] = { ...last[last.length - 1], note };
  }
}

/** The workers of the garbage collector delete concurrently, although a replay shows one order. */
const hasNoOrder = ({ kind, argument }: Edit): boolean => kind === EDIT_DELETE_SET && argument !== CASCADE_ORPHAN;

/** Whether the actor belongs to one pod, so that a test can suspend it. Claims and the set cannot be suspended. */
const isOfPod = (label: number): boolean =>
  (actorOf(label) >= SCHEDULER && actorOf(label) <= TIME) || actorOf(label) === KUBELET_UNREADY;

/** Whether the placement can restrict this number of pods. */
function decides({ zones, eligible, room, apart, spread, binding, staticVolumes }: Placement, pods: number): boolean {
  return (
    eligible !== (1 << zones.length) - 1 ||
    room.some((most) => most < pods) ||
    apart !== 0 ||
    spread.length > 0 ||
    binding === BINDS_NEVER ||
    staticVolumes
  );
}

/**
 * The problem as a replay shows it: caches are fresh, edits wait until the set is settled, and the set has all of its
 * replicas and nodes, where a proof needs only some. Nodes are left out where neither a cluster profile nor the
 * manifest makes them matter, and where the set has more replicas than the model has nodes.
 */
function replayProblem(subject: Subject, problem: Problem): { readonly subject: Subject; readonly problem: Problem } {
  const { cluster, manifest, kubernetes } = subject;
  const { replicas, peers, claims, whenScaledDelete, whenDeletedDelete } = subject.problem;
  const slots = Math.max(problem.slots, replicas);
  const placed = placementOf(manifest, kubernetes, cluster, slots);
  const isDescribed = cluster.nodes !== undefined;
  const nodes = problem.nodes || isDescribed || (decides(placed.placement, slots) && slots < MAX_NODES);
  const settled = problem.settled || problem.edits.length > 0;
  return {
    subject: { ...subject, ...placed },
    problem: {
      ...problem,
      ...{ replicas, slots, peers, claims, whenScaledDelete, whenDeletedDelete, settled, nodes },
      placement: nodes ? placed.placement : ANYWHERE,
      staleCaches: false,
      onlyPlacing: false,
    },
  };
}
