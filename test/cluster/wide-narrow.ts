import * as sound from './narrow-model';
import { valueIn } from './wide';
import type { Wide, WideStep } from './wide';
import type { Projection } from './wide-projection';
import { LEFT_OUT, fieldsOf, kindOfField, nameOf, ordinalOf, project } from './wide-projection';
import * as f from '../../src/cluster/fields';
import {
  CACHE,
  COLLECTOR,
  CONTROLLER,
  FAULT_INTERRUPTED,
  RESYNC,
  TIME,
  actorOf,
  objectOf,
} from '../../src/cluster/label';
import { layoutOf } from '../../src/cluster/layout';
import type { Layout } from '../../src/cluster/layout';
import { fieldOf } from '../../src/cluster/row';

/** The step functions for narrow rows: those of src/cluster, or a copy with a deliberate bug. */
export type Model = typeof sound;

/**
 * Follows a run of the wide model in the narrow one.
 *
 * The work queue, the mark of an unseen status and the remaining faults may differ between the two. The narrow model
 * does not write a status of which only the counts change. So such a write does not queue the set there, no sync waits
 * for it, and it cannot be hit by a fault.
 */
export class Narrow {
  private readonly layout: Layout;
  private readonly fields: readonly number[];
  private readonly kept: readonly number[];
  private readonly mask: Int32Array;
  /** The fields of each ordinal, and of the set (-1). */
  private readonly groups = new Map<number, number[]>();
  private readonly known = new Map<string, readonly WideStep[]>();
  /** For each actor, how many of its steps correspond to a step of the narrow model, not to an unchanged state. */
  public readonly matched = new Map<number, number>();

  public constructor(
    private readonly wide: Wide,
    private readonly projection: Projection = project,
    private readonly model: Model = sound,
  ) {
    this.layout = layoutOf(wide.problem);
    this.fields = fieldsOf(wide.problem);
    this.kept = this.fields.filter((field) => this.layout.mask[field] !== 0);
    for (const field of this.kept) {
      const group = ordinalOf(field, wide.problem.claims);
      this.groups.set(group, [...(this.groups.get(group) ?? []), field]);
    }
    this.mask = new Int32Array(this.layout.words).fill(-1);
    for (const field of [f.QUEUED, f.FAULTS, f.UNSEEN_SET]) this.clear(this.mask, field);
  }

  /** Describes the first step that the narrow model cannot take, or returns undefined. */
  public follow(start: Int32Array, run: readonly WideStep[]): string | undefined {
    let before = start;
    let states = [this.rowOf(start)];
    for (let n = 0; n < run.length; n++) {
      const wrong = this.misfits(run[n].row);
      if (wrong.length > 0) return `step ${n}: ${wrong.join(', ')}`;
      const next = this.reach(states, before, run[n]);
      if (next.length === 0)
        return `step ${n}, label ${run[n].label}: ${this.changes(states[0], this.rowOf(run[n].row))}`;
      states = next;
      before = run[n].row;
    }
    return undefined;
  }

  /** Describes the steps of the narrow model that the wide model cannot take from the same state. */
  public inventions(from: Int32Array, wideSteps: readonly WideStep[]): string[] {
    const state = this.rowOf(from);
    const own = this.essence(state);
    const reached = new Set(wideSteps.map((each) => this.essence(this.rowOf(each.row))));
    const invented = this.stepsFrom(state).filter(
      (each) => this.essence(each.row) !== own && !reached.has(this.essence(each.row)),
    );
    return invented.map((each) => `label ${each.label}: ${this.changes(state, each.row)}`);
  }

  /** Whether a sync of the narrow model, whole or cut short, can lead to this state. */
  public isSynced(from: Int32Array, after: Int32Array): boolean {
    const wanted = this.essence(this.rowOf(after));
    return this.synced(from).some((narrow) => this.essence(narrow) === wanted);
  }

  /** Like `isSynced`, but each ordinal and the set may match a different sync. */
  public isSyncedByOrdinals(from: Int32Array, after: Int32Array): boolean {
    const wanted = this.rowOf(after);
    const synced = this.synced(from);
    return [...this.groups.values()].every((group) =>
      synced.some((narrow) => group.every((field) => this.value(narrow, field) === this.value(wanted, field))),
    );
  }

  private synced(from: Int32Array): Int32Array[] {
    const state = this.rowOf(from);
    return [
      state,
      ...this.stepsFrom(state)
        .filter((each) => isSync(each.label))
        .map((each) => each.row),
    ];
  }

  private rowOf(wide: Int32Array): Int32Array {
    const narrow = new Int32Array(this.layout.words);
    for (const field of [f.QUEUED, f.FAULTS, ...this.kept]) {
      this.clear(narrow, field);
      narrow[this.layout.word[field]] |=
        (this.projection(this.wide, wide, field) & this.layout.mask[field]) << this.layout.shift[field];
    }
    return narrow;
  }

  /**
   * Values of a wide row that the narrow row cannot hold, because the field is constant there, or an alias of another
   * field.
   */
  private misfits(wide: Int32Array): string[] {
    const narrow = this.rowOf(wide);
    return this.fields
      .filter((field) => this.layout.mask[field] !== 0 || !LEFT_OUT.has(kindOfField(field)))
      .filter((field) => this.projection(this.wide, wide, field) !== this.value(narrow, field))
      .map((field) => `${nameOf(field)} is ${this.projection(this.wide, wide, field)}, which does not fit`);
  }

  /**
   * The narrow states that can correspond to the wide one after this step: those after the same step, or else unchanged
   * ones.
   */
  private reach(states: readonly Int32Array[], before: Int32Array, { label, row: after }: WideStep): Int32Array[] {
    const target = this.rowOf(after);
    const wanted = this.essence(target);
    const reached = new Map<string, Int32Array>();
    for (const state of states) {
      const mayLag = this.mayLag(state, before, after, label);
      const fits = (narrow: Int32Array) =>
        this.essence(narrow) === wanted &&
        this.value(narrow, f.UNSEEN_SET) <= this.value(target, f.UNSEEN_SET) &&
        this.value(narrow, f.FAULTS) >= this.value(target, f.FAULTS) &&
        this.isAwakeAs(narrow, target, mayLag);
      const counterparts = this.counterparts(state, label).filter(fits);
      for (const narrow of counterparts.length > 0 || !fits(state) ? counterparts : [state])
        reached.set(narrow.join(), narrow);
      if (counterparts.length > 0) this.matched.set(actorOf(label), (this.matched.get(actorOf(label)) ?? 0) + 1);
    }
    return [...reached.values()];
  }

  /** Whether QUEUED agrees. Only if `mayLag`, the set may be queued in the wide model alone. */
  private isAwakeAs(narrow: Int32Array, target: Int32Array, mayLag: boolean): boolean {
    const [ours, theirs] = [this.value(narrow, f.QUEUED), this.value(target, f.QUEUED)];
    return ours === theirs || (ours < theirs && mayLag);
  }

  /**
   * Whether the set may be queued in the wide model alone: it wrote a status of which only the counts changed, waits to
   * see one, failed to write one, or failed because its cache shows an old revision.
   */
  private mayLag(state: Int32Array, before: Int32Array, after: Int32Array, label: number): boolean {
    const was = (field: number) => valueIn(this.wide, before, field);
    if (isSync(label)) {
      const wrote = was(f.SET_VERSION) !== valueIn(this.wide, after, f.SET_VERSION);
      return (
        wrote ||
        actorOf(label) === FAULT_INTERRUPTED ||
        this.wide.problem.staleClaims ||
        was(f.UNSEEN_SET) === 1 ||
        was(f.VIEW_SET_VERSION) !== was(f.SET_VERSION)
      );
    }
    // An update of the cache queues the set even if only the version differs, and narrow rows have no versions.
    return this.value(state, f.QUEUED) < was(f.QUEUED) || actorOf(label) === CACHE;
  }

  /** The states to which the same step leads in the narrow model. */
  private counterparts(state: Int32Array, label: number): Int32Array[] {
    const steps = this.stepsFrom(state);
    const same = steps.filter((each) => isCounterpart(each.label, label)).map((each) => each.row);
    // In the narrow model, the garbage collector takes two steps: it checks the owner, and deletes the claim later.
    if (actorOf(label) === COLLECTOR) {
      const looks = steps.filter(
        (each) => actorOf(each.label) === COLLECTOR && objectOf(each.label) === objectOf(label),
      );
      return [
        ...same,
        ...looks
          .flatMap((look) => this.stepsFrom(look.row))
          .filter((each) => each.label === label)
          .map((each) => each.row),
      ];
    }
    // A pod becomes available in the cache at the same time. In the narrow model, the cache shows that in a second
    // step.
    const shown =
      actorOf(label) === TIME
        ? same.flatMap((narrow) => this.stepsFrom(narrow)).filter((each) => isShown(each.label, label))
        : [];
    return [...same, ...shown.map((each) => each.row)];
  }

  private stepsFrom(state: Int32Array): readonly WideStep[] {
    const key = state.join();
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const {
      model,
      wide: { problem },
      layout,
    } = this;
    const { words } = layout;
    model.clear();
    model.successorsOf({ problem, layout }, state, 0);
    const rowAt = (k: number) => model.successorRows().slice(k * words, (k + 1) * words);
    const steps = Array.from({ length: model.successors() }, (_, k) => ({
      label: model.successorLabels()[k],
      row: rowAt(k),
    }));
    this.known.set(key, steps);
    return steps;
  }

  /**
   * The state without the fields that may differ. With a rollingUpdate block, status.currentReplicas is left out too:
   * nothing reads it, and no edit removes the block.
   */
  private essence(narrow: Int32Array): string {
    const essence = narrow.map((word, k) => word & this.mask[k]);
    if (this.value(narrow, f.NO_ROLLING_UPDATE_BLOCK) === 0) this.clear(essence, f.CURRENT_REPLICAS);
    if (this.value(narrow, f.VIEW_NO_ROLLING_UPDATE_BLOCK) === 0) this.clear(essence, f.VIEW_CURRENT_REPLICAS);
    return essence.join();
  }

  private clear(narrow: Int32Array, field: number): void {
    narrow[this.layout.word[field]] &= ~(this.layout.mask[field] << this.layout.shift[field]);
  }

  private value(narrow: Int32Array, field: number): number {
    return fieldOf(this.layout, narrow, 0, field);
  }

  private changes(from: Int32Array, to: Int32Array): string {
    const fields = [f.QUEUED, f.FAULTS, ...this.kept].filter(
      (field) => this.value(from, field) !== this.value(to, field),
    );
    return (
      fields.map((field) => `${nameOf(field)} ${this.value(from, field)} -> ${this.value(to, field)}`).join(', ') ||
      'nothing changes'
    );
  }
}

const isShown = (narrow: number, wide: number): boolean =>
  actorOf(narrow) === CACHE && objectOf(narrow) === objectOf(wide);
const isSync = (label: number): boolean => [CONTROLLER, RESYNC, FAULT_INTERRUPTED].includes(actorOf(label));

/**
 * Syncs correspond whether the set was queued or not. A sync that is cut short in the wide model may be a whole one in
 * the narrow model, if only the counts of the status are missing.
 */
const isCounterpart = (narrow: number, wide: number): boolean =>
  isSync(wide)
    ? isSync(narrow) && (actorOf(wide) === FAULT_INTERRUPTED || actorOf(narrow) !== FAULT_INTERRUPTED)
    : narrow === wide;
