import type { ClaimLine, DnsAnswer, PodLine, PodState, Snapshot, TimelineStep, Trouble } from '.';
import { ACTORS, NOTHING_TO_DO, actionOf, verbsOf } from './actions';
import { type Message, messagesOf } from './at-rest';
import { commandOf, editOf, isFault } from './commands';
import { dnsIn } from './dns';
import { drainLines } from './drain-lines';
import { eventsOf } from './events';
import { type PodHistory, claimsIn, leftoversIn, nodesIn, podIn } from './objects';
import { repeatSync } from './repeat-sync';
import { rolloutLine } from './rollout-status';
import { type Fields, type Scene, slotsOf } from './scene';
import { troublesOf } from './troubles';
import * as f from '../../cluster/fields';
import { FAULT_CRASHED, KUBELET_START, SCHEDULER, USER, actorOf, isSync, objectOf } from '../../cluster/label';
import { fieldOf } from '../../cluster/row';
import { statusOfSync } from '../../cluster/status';
import type { Run } from '../search/run';

/**
 * Describes steps of the model as kubectl output, events and claims. Everything is derived from the rows and labels;
 * the decoder decides nothing.
 */
export interface Decoder {
  /** The initial state of the run. */
  start(row: Int32Array): Snapshot;
  /** One step: the row before, its label, and the row after. */
  step(before: Int32Array, label: number, after: Int32Array, note?: string): TimelineStep;
  /** New messages of components in a state at rest. */
  atRest(row: Int32Array): TimelineStep[];
  /** The problems in a state at rest. */
  troubles(row: Int32Array): Trouble[];
}

const NEW_POD: PodHistory = { address: '', restarts: 0, backsOff: false };

/** A label that belongs to no step. */
const NO_LABEL = -1;

const NO_SYNC = { made: [], whole: false };

const NO_STATUS = {
  replicas: 0,
  readyReplicas: 0,
  availableReplicas: 0,
  currentReplicas: 0,
  updatedReplicas: 0,
  currentRevision: 0,
};

export const decoderOf = (scene: Scene): Decoder => new SceneDecoder(scene);

class SceneDecoder implements Decoder {
  private readonly slots: readonly number[];
  /** Properties that the rows do not contain: addresses and restarts. */
  private readonly histories: PodHistory[];
  private addresses = 0;
  private status = NO_STATUS;
  private messages: readonly Message[] = [];
  private index = 0;

  constructor(private readonly scene: Scene) {
    this.slots = slotsOf(scene);
    this.histories = this.slots.map(() => NEW_POD);
  }

  start(row: Int32Array): Snapshot {
    const state = this.fieldsOf(row);
    for (const slot of this.slots) if (state(f.phase(slot)) !== f.ABSENT) this.giveAddress(slot);
    const all = state(f.REPLICAS);
    if (this.scene.problem.settled) {
      this.status = {
        ...NO_STATUS,
        replicas: all,
        readyReplicas: all,
        availableReplicas: all,
        currentReplicas: all,
        updatedReplicas: all,
      };
    }
    return this.snapshot(state);
  }

  step(rowBefore: Int32Array, label: number, rowAfter: Int32Array, note?: string): TimelineStep {
    const { scene, slots, status: statusBefore } = this;
    const before = this.fieldsOf(rowBefore);
    const after = this.fieldsOf(rowAfter);
    const podsBefore = this.podsIn(before);
    const answersBefore = this.answersIn(before);
    const { made, whole } = isSync(label) ? repeatSync(scene, rowBefore, label) : NO_SYNC;
    if (whole) this.status = statusOfSync();
    this.remember(label, after);
    if (after(f.SET_GONE) === 1) this.status = NO_STATUS;
    const podsAfter = this.podsIn(after);
    const action = actionOf(scene, label, made);
    const counted = !same(statusBefore, this.status) && after(f.SET_GONE) === 0;
    // The model leaves out status updates that decide nothing; a real controller writes every change.
    const updatesStatus = action === NOTHING_TO_DO && counted;
    const verbs = updatesStatus ? ['update' as const] : verbsOf(made);
    const drained = drainLines(scene, label, before);
    const edit = actorOf(label) === USER ? editOf(scene, label) : undefined;
    return {
      index: this.index++,
      actor: edit !== undefined && isFault(edit) ? 'fault' : ACTORS[actorOf(label)],
      action: updatesStatus ? 'update status' : action,
      ...(edit === undefined || isFault(edit) ? {} : { command: commandOf(scene, edit) }),
      watch: slots.flatMap((slot) => watchLines(label, podsBefore[slot], podsAfter[slot])),
      events: eventsOf(scene, { label, made, before, after, addressOf: this.addressOf }),
      claims: changed(
        slots.flatMap((slot) => claimsIn(scene, before, slot)),
        slots.flatMap((slot) => claimsIn(scene, after, slot)),
      ),
      dns: changedAnswers(answersBefore, this.answersIn(after)),
      rollout: counted ? [rolloutLine(scene.names, after, this.status, scene.problem.recreates)] : [],
      ...(drained.length > 0 ? { drain: drained } : {}),
      ...(note === undefined ? {} : { note }),
      after: this.snapshot(after),
      ...(verbs.length > 0 ? { internal: { verbs } } : {}),
    };
  }

  atRest(row: Int32Array): TimelineStep[] {
    const state = this.fieldsOf(row);
    const before = this.messages;
    this.messages = messagesOf(this.scene, state, row);
    const unknown = this.messages.filter((message) => !before.some((known) => same(known, message)));
    return unknown.map(({ backsOff, ...message }) => {
      const seen = this.podsIn(state);
      if (backsOff !== undefined) this.updateHistory(backsOff, { backsOff: true });
      const pods = this.podsIn(state);
      const watch = this.slots.flatMap((slot) => watchLines(NO_LABEL, seen[slot], pods[slot]));
      return { index: this.index++, ...message, watch, claims: [], dns: [], rollout: [], after: this.snapshot(state) };
    });
  }

  troubles(row: Int32Array): Trouble[] {
    return troublesOf(this.scene, this.fieldsOf(row), row);
  }

  private fieldsOf(row: Int32Array): Fields {
    return (field) => fieldOf(this.scene.layout, row, 0, field);
  }

  private readonly addressOf = (slot: number): string => this.histories[slot].address;

  private updateHistory(slot: number, news: Partial<PodHistory>): void {
    this.histories[slot] = { ...this.histories[slot], ...news };
  }

  private giveAddress(slot: number): void {
    this.updateHistory(slot, { address: `10.244.0.${++this.addresses + 3}` });
  }

  private remember(label: number, after: Fields): void {
    const slot = objectOf(label);
    if (actorOf(label) === KUBELET_START) this.giveAddress(slot);
    if (actorOf(label) === FAULT_CRASHED) this.updateHistory(slot, { restarts: this.histories[slot].restarts + 1 });
    for (const s of this.slots) if (after(f.phase(s)) === f.ABSENT) this.histories[s] = NEW_POD;
  }

  private answersIn(state: Fields): readonly DnsAnswer[] {
    return dnsIn(this.scene, state, this.addressOf);
  }

  private podsIn(state: Fields): (PodState | undefined)[] {
    return this.slots.map((slot) => podIn(this.scene, state, slot, this.histories[slot]));
  }

  private snapshot(state: Fields): Snapshot {
    const { scene, slots, status } = this;
    const { problem, names } = scene;
    return {
      replicas: state(f.REPLICAS),
      partition: state(f.PARTITION),
      pods: this.podsIn(state).filter((pod) => pod !== undefined),
      claims: slots.flatMap((slot) => claimsIn(scene, state, slot)),
      dns: this.answersIn(state),
      ...(problem.nodes ? { nodes: nodesIn(scene, state) } : {}),
      leftovers: leftoversIn(scene, state),
      status: {
        ...status,
        currentRevision: names.revision(status.currentRevision),
        updateRevision: names.revision(state(f.TEMPLATE)),
      },
      revisions: Array.from({ length: problem.templates }, (_, t) => ({
        name: names.revision(t),
        revision: state(f.revisionNumber(t)),
        image: names.image(t),
      })).filter(({ revision }) => revision > 0),
    };
  }
}

const same = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The lines of `kubectl get pods -w`: the pod after the step, or its last state when it is removed. */
function watchLines(label: number, before: PodState | undefined, after: PodState | undefined): PodLine[] {
  const line = ({ name, ready, status, restarts }: PodState): PodLine => ({ name, ready, status, restarts });
  if (after === undefined) {
    if (before === undefined) return [];
    return [{ ...line(before), ready: before.ready.replace(/^\d+/, '0'), status: 'Terminating' }];
  }
  if (before === undefined) return [line(after)];
  // kubectl shows a terminating pod as ready until its containers have stopped.
  const shown = line(after.status === 'Terminating' ? { ...after, ready: before.ready } : after);
  if (same(line(before), shown)) return [];
  // The binding is an update of its own: kubectl prints the pod once more as Pending.
  return actorOf(label) === SCHEDULER ? [line(before), shown] : [shown];
}

/** Claims that are new, changed or removed. */
function changed(before: readonly ClaimLine[], after: readonly ClaimLine[]): ClaimLine[] {
  const known = new Map(before.map((claim) => [claim.name, claim]));
  const left = new Set(after.map((claim) => claim.name));
  return [
    ...after.filter((claim) => !same(known.get(claim.name) ?? {}, claim)),
    ...before.filter((claim) => !left.has(claim.name)).map((claim) => ({ ...claim, status: 'Deleted', data: false })),
  ];
}

/** Changed answers. A name that does not exist answers like one without addresses. */
function changedAnswers(before: readonly DnsAnswer[], after: readonly DnsAnswer[]): DnsAnswer[] {
  const known = new Map(before.map(({ name, addresses }) => [name, addresses]));
  const left = new Set(after.map(({ name }) => name));
  return [
    ...after.filter(({ name, addresses }) => !same(known.get(name) ?? [], addresses)),
    ...before
      .filter(({ name, addresses }) => addresses.length > 0 && !left.has(name))
      .map(({ name }) => ({ name, addresses: [] })),
  ];
}

/** Describes a whole run. The last step can carry a note. */
export function decodeRun(scene: Scene, run: Run, note?: string): { start: Snapshot; steps: TimelineStep[] } {
  const decoder = decoderOf(scene);
  const start = decoder.start(run.first);
  let before = run.first;
  const steps = run.steps.map(({ label, row }, index) => {
    const step = decoder.step(before, label, row, index === run.steps.length - 1 ? note : undefined);
    before = row;
    return step;
  });
  return { start, steps };
}
