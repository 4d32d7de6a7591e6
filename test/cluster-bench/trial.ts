import type { Bench } from './bench';
import { affectedBy } from '../../src/plan/report';
import type { Detail, Plan } from '../../src/plan/report';
import { planOf } from '../plan/manifests';

/** The kinds of commands that were typed, such as `delete pod`. */
export const typed = new Set<string>();
export const kindsOf = (text: string): string[] =>
  [...text.matchAll(/kubectl (rollout \w+|apply --server-side|(?!apply)\w+ \w+)/g)].map(([, kind]) => kind);

export const detailsOf = (plan: Plan): Detail[] =>
  affectedBy(plan)
    .flatMap((each) => each.consequences)
    .flatMap((each) => each.details);

/** A change of running objects. */
export class Trial {
  /** In the manifests, `NAMESPACE` stands for the name of the trial. It is also the namespace of all objects. */
  public static async of(bench: Bench, name: string, old: string, written: string): Promise<Trial> {
    const [before, after] = [old, written].map((text) =>
      text.replace(/^metadata: \{ ?/gm, '$&namespace: NAMESPACE, ').replaceAll('NAMESPACE', name),
    );
    const trial = new Trial(bench, name, before, after);
    await trial.bench.type(
      `kubectl create namespace ${name} --save-config && kubectl wait serviceaccount default -n ${name} --for=create`,
    );
    await trial.bench.apply(before);
    await trial.settled();
    return trial;
  }

  public readonly plan: Plan;

  private constructor(
    readonly bench: Bench,
    readonly namespace: string,
    readonly old: string,
    readonly written: string,
  ) {
    this.plan = planOf(old, written);
  }

  /** Returns the pods and claims that were created and deleted since the last call. */
  public async settled(): Promise<string[]> {
    await this.bench.settled(this.namespace);
    return this.bench.changes(this.namespace);
  }

  public async get(resource: string, path: string): Promise<string> {
    return this.bench.type(`kubectl get ${resource} -n ${this.namespace} -o jsonpath='${path}'`);
  }

  public async type(commands: string, input = ''): Promise<void> {
    await this.bench.type(`set -e\n${commands}`, input);
    for (const kind of kindsOf(commands.replace(/^#.*/gm, ''))) typed.add(kind);
  }

  /** Merges as Argo CD and Flux do: applies the new manifests, and deletes the objects that they lack. */
  public async sync(): Promise<void> {
    await this.bench.apply(this.written);
    for (const { kind, name } of this.plan.objects.filter(({ outcome }) => outcome === 'left')) {
      await this.bench.type(`kubectl delete ${kind} ${name} -n ${this.namespace} --wait=false`);
    }
  }

  /** Pastes the commands of the plan. The merge comes a second after its comment, and the commands have to wait for it. */
  public async follow(): Promise<string[]> {
    const commands = detailsOf(this.plan).flatMap((each) => each.commands ?? []);
    const merge = `{ sleep 1; kubectl apply -f - <<'END'\n${this.written}\nEND\n} &`;
    await this.type(commands.map((line) => (line.startsWith('# merge') ? merge : line)).join('\n'));
    return this.settled();
  }

  /** Also checks that the merge alone is refused, and that afterwards the cluster has what the new manifests ask for. */
  public async followInstead(): Promise<string[]> {
    await expect(this.bench.type('kubectl apply --dry-run=server -f -', this.written)).rejects.toThrow(/is invalid/);
    const changes = await this.follow();
    await this.bench.type('kubectl apply --dry-run=server -f -', this.written);
    return changes;
  }
}
