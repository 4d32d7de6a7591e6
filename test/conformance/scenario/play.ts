/** Runs a scenario with the model of the controller in wide rows, and records it in the format of traces. */
import type { Action, SpecFields } from './action';
import type { Cluster } from './cluster';
import { NAME, act, createdSet, podsInOrder } from './cluster';
import { syncStep } from './controller';
import type { Pod, RevisionInfo, Step } from '../../../conformance/trace-format';
import type { Recording } from '../../../conformance/traces';
import { advance, recordingOf } from '../../../conformance/traces';
import { revisionData, revisionHash } from '../../../src/admission/revision-name';
import type { Gates } from '../../../src/kubernetes/gates';

export interface Scenario {
  readonly name: string;
  /** `manual`: the controller receives watch events only by the action `deliver`. */
  readonly cache?: string;
  readonly gates: Gates;
  readonly set: SpecFields;
  /** The actions of each command. Commands such as `show` have none. */
  readonly commands: readonly (readonly Action[])[];
}

/** The steps of the creation, then those of each command. */
export type Played = readonly (readonly Step[])[];

export function play(scenario: Scenario, version: string): Played {
  const player = new Player(scenario, version);
  return [player.created(scenario.set), ...scenario.commands.map((actions) => player.played(actions))];
}

/** The revisions of all templates, in the order of the scenario. */
function revisionsOf({ set, commands }: Scenario, version: string): RevisionInfo[] {
  const images = [set.img ?? 'v1', ...commands.flat().flatMap(({ p }) => p?.img ?? [])];
  return [...new Set(images)].map((image, index) => {
    const data = revisionData(version, {
      metadata: { labels: { app: NAME } },
      spec: { containers: [{ name: 'c', image }] },
    });
    return { a: `r${index + 1}`, name: `${NAME}-${revisionHash(data)}`, img: image, data };
  });
}

/** More rounds than any scenario needs to settle. */
const ROUNDS = 200;

class Player {
  private readonly recording: Recording;
  private readonly cluster: Cluster;
  private readonly images: ReadonlyMap<string, string>;
  private steps: Step[] = [];

  public constructor(scenario: Scenario, version: string) {
    const revs = revisionsOf(scenario, version);
    this.images = new Map(revs.map(({ a, img }) => [a, img as string]));
    this.recording = recordingOf({
      ver: `v${version}`,
      name: scenario.name,
      cache: scenario.cache,
      eff: scenario.gates,
      steps: [],
      revs,
    });
    this.cluster = { state: this.recording.state, profile: this.recording.profile, incarnations: new Map(), now: 0 };
  }

  public created(fields: SpecFields): readonly Step[] {
    this.steps = [];
    this.take({ a: 'create', d: [createdSet(this.cluster, fields)] });
    return this.steps;
  }

  public played(actions: readonly Action[]): readonly Step[] {
    this.steps = [];
    for (const action of actions) {
      if (action.a === 'settle') this.settle(action.arg);
      else
        for (let n = action.a === 'syncs' ? action.n! : 1; n > 0; n--)
          this.one(action.a === 'syncs' ? { a: 'sync' } : action);
    }
    return this.steps;
  }

  /** Returns whether the action applied. */
  private one(action: Action): boolean {
    if (action.a === 'sync') {
      const { step, secondsUntilCheck } = syncStep(this.cluster, this.recording);
      this.take(step, secondsUntilCheck);
      return true;
    }
    const d = act(this.cluster, action);
    this.take({ ...action, t: this.cluster.now, ...(d === undefined ? { noop: true } : { d }) } as Step);
    return d !== undefined;
  }

  /** Records a step with its wake-ups. */
  private take(step: Step, secondsUntilCheck = 0): void {
    advance(this.recording, step);
    const { now: q, after } = this.recording.watch.take();
    this.steps.push({ ...step, q, after: secondsUntilCheck > 0 ? [...after, secondsUntilCheck] : after });
  }

  /** Runs a healthy cluster until nothing changes any more. */
  private settle(broken: string | undefined): void {
    for (let round = 0; round < ROUNDS; round++) {
      this.one({ a: 'sync' });
      const { w = [], retry = false } = this.steps[this.steps.length - 1];
      if (this.everybodyGoesOn(broken) || w.length > 0 || retry) continue;
      const seconds = this.cluster.state.set?.spec.minReady ?? 0;
      if (!podsInOrder(this.cluster).some(({ rdy, rt = 0 }) => rdy && this.cluster.now - rt < seconds)) return;
      this.one({ a: 'advance', s: seconds });
    }
  }

  private everybodyGoesOn(broken: string | undefined): boolean {
    let did = false;
    for (const { n } of podsInOrder(this.cluster)) {
      const pod = this.cluster.state.pods.get(n);
      const a = pod === undefined ? undefined : this.nextOf(pod, broken);
      if (a !== undefined) did = this.one({ a, obj: n }) || did;
    }
    return (
      ['gc', 'pvcprotect'].map((a) => act(this.cluster, { a }) !== undefined && this.one({ a })).includes(true) || did
    );
  }

  private nextOf(pod: Pod, broken: string | undefined): string | undefined {
    if (pod.del) return 'kill';
    if (pod.ph === 'Pending' && broken !== undefined && this.images.get(pod.rev ?? '') === broken)
      return pod.node ? undefined : 'schedule';
    const claims = (pod.pvc ?? []).map((claim) => this.cluster.state.claims.get(claim));
    if (pod.ph === 'Pending' && claims.every((claim) => claim !== undefined && !(claim.del && !pod.node)))
      return 'ready';
    return pod.ph === 'Running' && !pod.rdy ? 'ready' : undefined;
  }
}

/** The scenario in the format of the recorder. */
export const recorderForm = ({ name, cache, gates, set, commands }: Scenario): object => ({
  name,
  cache,
  gates,
  set,
  steps: commands.flat(),
});

/** Splits a recording by commands, like the steps of the model. */
export function asPlayed(steps: readonly Step[], played: Played): Played {
  let next = 0;
  return played.map((each, index) =>
    steps.slice(next, (next = index === played.length - 1 ? steps.length : next + each.length)),
  );
}
