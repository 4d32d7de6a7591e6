/**
 * Replays a counterexample. Its timeline steers only what Kubernetes leaves open: the user's commands, the faults, the
 * kubelets, the choice among the nodes that pass the filters, and the turn of the garbage collector. The real controllers
 * do the rest, and the witness of the plays says whether the guarantee breaks.
 */
import { HOST } from './draft';
import { holdClaims, holdPods, LIFTED_GATE, RELEASED_DELETION, RELEASED_REMOVAL } from './holds';
import type { State } from './kubelets';
import { kindOf, lose } from './outages';
import { hasNode, isTerminating, Stage } from './stage';
import { inRealOrder, isSteerable, operationOf } from './steps';
import { Witness } from './witness';
import type { Placement } from '../../src/manifest/diagnostic';
import type { PodState, Snapshot, Timeline, TimelineStep } from '../../src/prove/timeline';
import { isReady } from '../../test/cluster-bench/bench';
import { pattern, READY_LONG_ENOUGH } from '../../test/messages';

interface Counterexample {
  readonly stuck: boolean;
  readonly timeline: Timeline;
}

export interface Replayed {
  /**
   * Two outcomes decide nothing. `not steerable`: the timeline has a step that no client can force, such as a stale
   * cache. `blocked`: another mistake in the manifests keeps the pods from starting or from stopping.
   */
  readonly outcome: 'broken' | 'not broken' | 'not steerable' | 'blocked';
  /** The first step that the real control plane did not take. */
  readonly departure?: string;
}

const STATES: { readonly [status: string]: State | undefined } = { Running: 'running', Error: 'failed' };
const stateOf = ({ ready, status }: PodState): State | undefined => (ready === '1/1' ? 'ready' : STATES[status]);
const isPlaced = ({ node, status }: PodState): boolean => Boolean(node) || status !== 'Pending';

export class Replay {
  private readonly witness: Witness;
  /** The next report of the kubelet, by the UID of the pod. */
  private readonly states = new Map<string, State | undefined>();
  /** UIDs by name. The real controller replaces a failed pod at once, while the timeline may keep it for some steps. */
  private readonly failed = new Map<string, string>();
  private departure?: string;

  constructor(
    private readonly stage: Stage,
    private readonly guarantee: string,
  ) {
    this.witness = new Witness(stage);
  }

  /** The real scheduler has to accept each pod on its node, in the order of the ordinals. */
  public async runLoss(placement: Placement): Promise<Replayed> {
    const { stage, witness } = this;
    await this.install(placement.pods.length);
    for (const pod of placement.pods) {
      if (!(await this.places(pod))) this.departure ??= `the start, with ${pod.name} on ${pod.node}`;
    }
    if (await stage.settles()) await lose(stage, witness, { place: kindOf(placement), name: placement.lost, when: '' });
    await stage.uninstall();
    return {
      outcome: this.departure === undefined && this.isBroken() ? 'broken' : 'not broken',
      departure: this.departure,
    };
  }

  public async run({ stuck, timeline }: Counterexample): Promise<Replayed> {
    const { stage, witness, guarantee } = this;
    const isBroken = (): boolean => this.isBroken();
    const usual = stage.kubelets.script;
    await this.begin(timeline.start);
    // The scenario `placement` has no kubelets.
    if (timeline.scenario !== 'placement' && !guarantee.startsWith('placement/'))
      stage.kubelets.script = (pod) => (stage.isOwn(pod) ? this.states.get(pod.metadata.uid) : usual(pod));
    if (timeline.scenario === 'roll-young') await this.makeYoung(stage.pods);
    for (const { step, before, flapping } of inRealOrder(timeline)) {
      if (this.departure !== undefined || (isBroken() && !stuck)) break;
      witness.operation = operationOf(step, before) ?? witness.operation;
      if (flapping !== undefined) await this.makeYoung(stage.pods.filter(({ metadata }) => metadata.name === flapping));
      else if (!(await this.follows(step, before))) this.departure = `${step.actor}: ${step.action}`;
    }
    if (!stuck) await stage.reaches(isBroken);
    else if (this.departure === undefined) {
      stage.kubelets.script = usual;
      await this.letRun();
    }
    const { departure } = this;
    const isBlocked = stage.pods.some((pod) => isTerminating(pod) && pod.metadata.finalizers);
    witness.operation = undefined;
    if (!stage.pods.every(hasNode)) await stage.uninstall();
    if (isBroken()) return { outcome: 'broken' };
    if (isBlocked) return { outcome: 'blocked', departure };
    return { outcome: timeline.steps.every(isSteerable) ? 'not broken' : 'not steerable', departure };
  }

  private isBroken(): boolean {
    return this.witness.checks.some((check) => check.isBroken && check.guarantees.includes(this.guarantee));
  }

  private install(replicas: number): Promise<void> {
    return this.stage.install((spec) => {
      holdPods(spec);
      holdClaims(spec);
      spec.replicas = replicas;
    });
  }

  /** Installs the StatefulSet, and brings each pod that is ready at the start to its node. */
  private async begin({ replicas, pods }: Snapshot): Promise<void> {
    const { stage } = this;
    if (pods.length === 0) this.witness.operation = 'start';
    await this.install(replicas);
    const waiting = pods.filter((pod) => stateOf(pod) === 'ready');
    if (waiting.length === 0) return;
    // A required spread accepts the pods only if the emptiest zone and node get the next one.
    const placed: PodState[] = [];
    const zoneOf = ({ node }: PodState): string | undefined => stage.draft.zoneOf(node);
    const crowd = (pod: PodState): number =>
      placed.filter((each) => zoneOf(each) === zoneOf(pod)).length +
      placed.filter(({ node }) => node === pod.node).length;
    while (waiting.length > 0 && this.departure === undefined) {
      if (stage.set.spec.podManagementPolicy === 'Parallel') waiting.sort((a, b) => crowd(a) - crowd(b));
      const pod = waiting.shift()!;
      if (!(await this.places(pod))) this.departure = `the start, with ${pod.name} on ${pod.node}`;
      placed.push(pod);
    }
    if (!(await stage.settles())) this.departure ??= 'the start, with all pods ready';
  }

  private async places({ name, node }: Pick<PodState, 'name' | 'node'>): Promise<boolean> {
    const { stage } = this;
    const real = (): any => stage.find('Pod', name);
    if (!(await stage.reaches(() => real() !== undefined && !isTerminating(real())))) return false;
    const preference = { matchExpressions: [{ key: HOST, operator: 'In', values: [node] }] };
    const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference }] };
    await stage.change('pods', name, { spec: { ...LIFTED_GATE, ...(node && { affinity: { nodeAffinity } }) } });
    return (await stage.reaches(() => real() && hasNode(real()))) && (!node || real().spec.nodeName === node);
  }

  /** Returns when the controller has seen that these pods are ready, but not available. */
  private async makeYoung(pods: readonly any[]): Promise<void> {
    for (const { metadata } of pods) this.states.set(metadata.uid, 'young');
    await this.stage.rests();
  }

  /** Makes the changes of one step, or waits for them. Returns false if the case rests without them. */
  private async follows(step: TimelineStep, before: Snapshot): Promise<boolean> {
    const { stage } = this;
    const { actor, command, after } = step;
    if (command !== undefined && !(await this.types(command))) return false;
    if (actor === 'horizontal-pod-autoscaler') {
      this.witness.isAutoscaled = true;
      await stage.edit({ replicas: after.replicas });
    }
    const [, aged] = pattern`^${READY_LONG_ENOUGH} (\S+)$`.exec(step.action) ?? [];
    if (aged && stage.find('Pod', aged)) this.states.set(stage.find('Pod', aged).metadata.uid, 'ready');
    for (const { name, status } of after.nodes ?? []) {
      if (status !== before.nodes!.find((node) => node.name === name)!.status)
        await stage.cordon(name, status.includes('SchedulingDisabled'));
    }
    for (const name of new Set([...before.pods, ...after.pods].map((pod) => pod.name))) {
      const [old, next] = [before, after].map(({ pods }) => pods.find((pod) => pod.name === name));
      if (!(await this.followsPod(actor, name, old, next))) return false;
    }
    for (const { name, status } of before.claims) {
      const next = after.claims.find((claim) => claim.name === name)?.status;
      if (next !== status && (next ?? 'Terminating') === 'Terminating' && !(await this.losesClaim(name, !next)))
        return false;
    }
    // The controller may write nothing but its status. The next step must not overtake that sync.
    if (actor === 'statefulset-controller')
      await stage.reaches(
        () => stage.find('StatefulSet', 'db').status.observedGeneration === stage.set.metadata.generation,
      );
    return true;
  }

  /** The deletions of pods and the steps of a drain follow from the snapshots. */
  private async types(command: string): Promise<boolean> {
    const [, replicas] = /^kubectl scale .*--replicas=(\d+)/.exec(command) ?? [];
    const [, image] = /^kubectl set image \S+ db=(\S+)/.exec(command) ?? [];
    const [, patch] = /^kubectl patch statefulset\S+ -p '(.+)'/.exec(command) ?? [];
    if (replicas) await this.stage.edit({ replicas: Number(replicas) });
    else if (image) await this.stage.setImage(image);
    else if (patch) await this.stage.edit(JSON.parse(patch).spec);
    else if (/^kubectl delete statefulset\S+ -n /.test(command)) await this.stage.uninstall();
    else return /^kubectl (?:drain|delete pods?) /.test(command);
    return true;
  }

  private async followsPod(actor: string, name: string, old?: PodState, next?: PodState): Promise<boolean> {
    const { stage } = this;
    const real = (): any => stage.find('Pod', name);
    if (old === undefined) return stage.reaches(() => real() !== undefined && !isTerminating(real()));
    const uid = this.failed.get(name) ?? real()?.metadata.uid;
    if (next?.status === 'Error') this.failed.set(name, uid);
    else if (old.status === 'Error') this.failed.delete(name);
    const isGone = (): boolean => uid === undefined || real()?.metadata.uid !== uid;
    if (next === undefined || (next.status === 'Terminating' && old.status !== 'Terminating')) {
      if (old.status !== 'Terminating' && ['user', 'fault'].includes(actor)) await stage.deletePod(name);
      const isDeleted = await stage.reaches(async () => {
        if (isGone() || isTerminating(real())) return true;
        if (actor === 'drain') await stage.evict(name);
        return false;
      });
      if (!isDeleted || next !== undefined) return isDeleted;
      this.states.set(uid, 'stopped');
      if (!(await stage.reaches(isGone))) return false;
      // The proofs are about fresh caches, so the controller gets the time to see that the pod is gone.
      await stage.reaches(() => (stage.find('StatefulSet', 'db')?.status.replicas ?? 0) <= stage.pods.length);
      return true;
    }
    if (isPlaced(next) && !isPlaced(old)) return this.places(next);
    const state = stateOf(next);
    if (state === stateOf(old) || next.status === 'Terminating') return true;
    this.states.set(uid, state ?? 'running');
    if (!(await stage.reaches(() => isGone() || Boolean(isReady(real())) === (state === 'ready')))) return false;
    // The proofs are about fresh caches, so the controller gets the time to see a fault.
    const ready = (): number => stage.pods.filter(isReady).length;
    if (actor === 'fault')
      await stage.reaches(() => (stage.find('StatefulSet', 'db').status.readyReplicas ?? 0) <= ready());
    return true;
  }

  private async losesClaim(name: string, isRemoved: boolean): Promise<boolean> {
    const { stage } = this;
    const real = (): any => stage.find('PersistentVolumeClaim', name);
    await stage.change('persistentvolumeclaims', name, RELEASED_DELETION);
    if (!(await stage.reaches(() => real() === undefined || isTerminating(real())))) return false;
    if (!isRemoved) return true;
    // A write of the status causes one more sync, which has to come before the PVC is gone.
    await stage.rests();
    await stage.change('persistentvolumeclaims', name, RELEASED_REMOVAL);
    return true;
  }

  /** Nothing is held up any more, and what does not finish now never does. */
  private async letRun(): Promise<void> {
    const { stage, witness, guarantee } = this;
    const lift = (pod: any): Promise<void> => stage.change('pods', pod.metadata.name, { spec: LIFTED_GATE });
    stage.watchers.push(({ type, object }) => {
      if (type === 'ADDED' && object.kind === 'Pod') stage.client.inBackground(lift(object));
    });
    for (const pod of stage.pods) await lift(pod);
    for (const claim of stage.all('PersistentVolumeClaim').filter(isTerminating))
      await stage.change('persistentvolumeclaims', claim.metadata.name, RELEASED_REMOVAL);
    if (guarantee === 'availability/drainable') {
      // A budget that has not counted the last change yet would allow an eviction.
      await stage.rests();
      const drained = stage.all('Node').find(({ spec }) => spec.unschedulable)?.metadata.name;
      if (drained !== undefined) witness.checkEnd(!(await stage.drains(drained)), 'a drain', [guarantee]);
    } else if (!(await stage.reaches(() => stage.isSettled()))) {
      if (['placement/schedulable', 'storage/binds'].includes(guarantee)) witness.checkPending('a pod gets no node');
      else witness.checkEnd(true, 'the run', [guarantee]);
    }
  }
}
