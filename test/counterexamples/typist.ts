import type { TimelineStep } from '../../src/prove/timeline';
import { Fixture } from '../fixture/fixture';
import { Pod } from '../nodes/pod';
import { LOSES_READINESS } from '../messages';

/** Makes each `next` and `fixed` a new tag, so that one database can take several counterexamples. */
let typists = 0;

/** Types the commands of a counterexample, causes its faults, and waits until Kubernetes has taken its other steps. */
export class Typist {
  /** The pods that the steps so far speak of. The cluster may have replaced one already. */
  private readonly pods: Map<string, Pod>;
  /** A real controller acts at once, so a command waits for the faults that come before the controller's next step. */
  private readonly commands: string[] = [];
  private readonly down: Pod[] = [];
  private readonly number = ++typists;
  private readonly firstImage: string;

  constructor(private readonly database: Fixture) {
    this.pods = new Map(database.cluster.pods);
    this.firstImage = this.pod(database.pods[0]).spec.containers[0].image;
  }

  public get hasFaults(): boolean {
    return this.down.some(({ stopping }) => !stopping);
  }

  public async take({ actor, action, command }: TimelineStep): Promise<void> {
    if (actor === 'user') {
      this.commands.push(command!.replace(/(?<=set image \S+ \S+=)\S+/, (image) => this.provide(image)));
    } else if (actor === 'fault') {
      await this.cause(action);
    } else {
      await this.typeCommands();
      for (const part of action.split(', ')) await this.database.cluster.until(part, () => this.hasHappened(part));
    }
  }

  /** Types the commands of the steps so far. */
  public async typeCommands(): Promise<void> {
    for (const line of this.commands.splice(0)) await this.database.cluster.type(line);
  }

  /** Waits until the pods that the steps have deleted run no more. */
  public async awaitStops(): Promise<void> {
    const deleted = [...this.pods.values()].filter(({ stopping }) => stopping);
    await this.database.cluster.until('the deleted pods have stopped', () => deleted.every((pod) => pod.hasEnded));
  }

  public async endFaults(): Promise<void> {
    for (const pod of this.down.splice(0).filter(({ hasEnded }) => !hasEnded)) {
      pod.mend();
      await this.database.target.setProbeFailing?.(this.database, pod.name, false);
    }
  }

  private provide(image: string): string {
    const { cluster } = this.database;
    if (image.endsWith(':broken')) {
      cluster.missingImages.add(image);
      return image;
    }
    const provided = /:(next|fixed)$/.test(image) ? `${image}-${this.number}` : this.firstImage;
    cluster.load(provided);
    return provided;
  }

  private pod(action: string): Pod {
    return this.pods.get(new RegExp(`${this.database.name}-\\d+`).exec(action)![0])!;
  }

  /** A pod stays unready in the model for any time, so a fault cuts it off until `endFaults`. */
  private async cause(action: string): Promise<void> {
    const { database } = this;
    const pod = this.pod(action);
    if (action.endsWith(' is deleted')) {
      await database.cluster.type(`kubectl delete pod ${pod.name} --wait=false`);
      return;
    }
    pod.setCutOff(true);
    this.down.push(pod);
    if (action.endsWith(' crashes')) await database.kill(pod.name);
    else if (action.endsWith(LOSES_READINESS)) await database.target.setProbeFailing?.(database, pod.name, true);
    else throw new Error(`cannot cause this fault: ${action}`);
    await database.cluster.until(`${pod.name} is not ready`, () => !pod.ready);
  }

  private hasHappened(action: string): boolean {
    if (action.includes('status')) return true;
    const pod = this.pod(action);
    switch (action.replace(pod.name, 'POD')) {
      case 'delete POD':
        return pod.stopping;
      case 'POD has stopped and is gone':
        return pod.hasEnded;
      case 'create POD':
        this.pods.set(pod.name, this.database.cluster.pods.get(pod.name) ?? pod);
        return this.pod(action) !== pod;
      case 'give POD a node':
        return pod.spec.nodeName !== undefined;
      case 'start POD':
        return pod.hasStarted(pod.spec.containers[0].name);
      case 'POD is ready':
        return pod.ready;
      default:
        throw new Error(`cannot observe this step: ${action}`);
    }
  }
}
