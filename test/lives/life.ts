import { Chart, Testing, Yaml } from 'cdk8s';
import { Customer } from './customer';
import { FormerLogin } from './former-login';
import { shopImage } from './image';
import { chartOf, Edit, hasMistake, Program } from './program';
import { Fault, Step } from './steps';
import { Subject } from './subjects';
import { StatefulDatabase } from '../../src';
import { losses } from '../../src/library';
import { Detail } from '../../src/plan/report';
import { certificateFor, rolledOut } from '../application/charts';
import { serverImage } from '../application/images';
import { Client, clientImage } from '../fixture/client';
import { CLIENT } from '../fixture/program';
import { withLongReaders, withSlowLinks, withSlowReplay } from '../fixture/slow';
import { pause } from '../nodes/processes';
import { Cluster } from '../nodes/cluster';
import { planOf } from '../plan/manifests';
import { advisedCommands } from '../refusals/advice';
import { MERGE_REPLICAS_LAST } from '../messages';

const SETS = ['db', 'cache'] as const;
/** The orders of about the last five seconds, for a set that may lose its latest writes. */
const LATEST = 10;

/** Deletes all but the backups, the certificates and the customer. */
const LOSE_CLUSTER = `set -e
kubectl delete deployments,statefulsets,jobs,cronjobs --all
kubectl delete pods --field-selector=metadata.name!=customer --grace-period=1
kubectl delete pvc,secrets,configmaps --field-selector=${['backups', 'db-tls', 'cache-tls', 'kube-root-ca.crt'].map((name) => `metadata.name!=${name}`).join()}`;

export function report({ id }: Subject, text: string): void {
  const time = new Date().toISOString().slice(11, 19);
  process.stdout.write(`${time} ${id}: ${text}\n`);
}

/** The application of examples/shop on real nodes, under a team that follows `plan` and `diagnose`. */
export class Life {
  private readonly cluster: Cluster;
  private readonly customer: Customer;
  private readonly formerLogin: FormerLogin;
  private program: Program = { release: 1, edits: [] };
  private previous = this.program;
  private releases = 1;
  /** The number of orders that the last backup has for certain. */
  private backedUp = 0;

  constructor(private readonly subject: Subject) {
    const imageOf = (name: string) =>
      name.startsWith('shop-') ? shopImage(subject, Number(name.split(':')[1])) : serverImage(name);
    this.cluster = new Cluster({ imageOf: (name) => (name === CLIENT ? clientImage() : imageOf(name)) });
    this.customer = new Customer(this.cluster);
    this.formerLogin = new FormerLogin(this.cluster);
  }

  public async begin(): Promise<void> {
    const chart = this.chart(this.program);
    for (const set of SETS) {
      this.cluster.setSecret(`${set}-tls`, certificateFor(chart.node.findChild(set) as StatefulDatabase));
    }
    this.cluster.enforcesPolicies = true;
    this.cluster.applyAsUser(Testing.synth(chart));
    await this.works();
    await this.backUp();
  }

  /** Only a fault or a change by hand may need `diagnose`. A merge has to work as `plan` has said. */
  public async take(step: Step): Promise<void> {
    await this.act(step);
    if (step.kind === 'fault' || step.kind === 'by hand') await this.works().catch((error) => this.repair(error));
    else await this.works();
    await this.customer.hasAllOrders();
  }

  public end(): Promise<void> {
    return this.cluster.end();
  }

  private act(step: Step): Promise<unknown> {
    switch (step.kind) {
      case 'edit':
        return this.merge(this.edited(step.edits, this.program.release));
      case 'release':
        return this.merge(this.edited(step.edits, ++this.releases));
      case 'fault':
        return this.suffer(step);
      case 'revert':
        return this.merge(this.previous);
      case 'by hand':
        return this.cluster.type(step.command);
      case 'backup':
        return this.backUp();
      case 'restore':
        return this.restore();
    }
  }

  private chart(program: Program): Chart {
    return chartOf(this.subject, this.cluster.namespace, program);
  }

  private edited(edits: readonly Edit[], release: number): Program {
    return { ...this.program, release, edits: [...this.program.edits, ...edits], advisedVersion: undefined };
  }

  /** A merge that `plan` stops is made by its steps. Only one with a mistaken setting has none, and is dropped. */
  private async merge(program: Program): Promise<void> {
    const before = Testing.synth(this.chart(this.program));
    const after = Testing.synth(this.chart(program));
    const { sets, objects } = planOf(Yaml.stringify(...before), Yaml.stringify(...after));
    const stops = [...sets, ...objects].flatMap(({ consequences = [] }) => consequences).filter(({ fails }) => fails);
    for (const { rule, details } of stops) report(this.subject, `plan stops it: ${rule}, ${details[0].lines[0]}`);
    if (hasMistake(program)) return expect(stops.map(({ rule }) => rule)).toContain('start');
    const advice = stops.flatMap(({ details }) => details);
    const [, version] = /write oldestPasswordVersion: (\d+)/.exec(advice.flatMap(({ lines }) => lines).join()) ?? [];
    if (version) return this.mergeInTwo({ ...program, advisedVersion: Number(version) }, program);
    const needsTwoMerges = advice.some(({ lines }) => lines[0].startsWith(MERGE_REPLICAS_LAST));
    if (needsTwoMerges) return this.mergeReplicasLast(program);
    expect(stops.filter(({ details }) => !details.some(({ commands }) => commands))).toEqual([]);
    await this.follow(advice.filter(({ label }) => label === 'first'));
    this.commit(program, after);
    this.cluster.prune(before, after);
    await this.follow(advice.filter(({ label }) => label !== 'first'));
  }

  private async follow(advice: readonly Detail[]): Promise<void> {
    for (const { commands } of advice) if (commands) await this.cluster.type(['set -e', ...commands].join('\n'));
  }

  private mergeReplicasLast(program: Program): Promise<void> {
    const isScaling = (edit: Edit): boolean => edit.endsWith('replicas');
    const edits = [...program.edits.filter((edit) => !isScaling(edit)), ...this.program.edits.filter(isScaling)];
    return this.mergeInTwo({ ...program, edits }, program);
  }

  private async mergeInTwo(first: Program, second: Program): Promise<void> {
    await this.merge(first);
    await this.works();
    await this.merge(second);
  }

  private commit(program: Program, objects: readonly object[]): void {
    this.previous = this.program;
    this.program = program;
    this.cluster.applyAsUser(objects);
  }

  private async suffer({ edits, fault, victim, seconds }: Fault): Promise<unknown> {
    const { cluster } = this;
    const release = () => this.merge(this.edited(edits, ++this.releases));
    if (fault === 'kill') return Promise.all([release(), this.kill(victim, seconds)]);
    const pod = cluster.pods.get(victim) ?? cluster.pod('db-0');
    const action = () => release().then(() => pause(10 + seconds));
    if (fault === 'slow link') return withSlowLinks([pod], action);
    if (fault === 'slow replay') return withSlowReplay([pod], action);
    const { spec } = JSON.parse(cluster.kubectl(['get', 'deployment', CLIENT, '--output=json']));
    return withLongReaders(cluster, new Client(cluster, spec.template, {}), [pod.name], action);
  }

  private async kill(victim: string, seconds: number): Promise<void> {
    const running = () => this.cluster.podsNamed(victim).find(({ spec, hasEnded }) => spec.nodeName && !hasEnded);
    const time = Date.now() + seconds * 1000;
    // A migration takes only a moment, and would be over by then.
    await this.cluster.until('the fault is due', () => Date.now() > time || running()?.hasStarted('migrate') === true);
    const pod = running();
    if (!pod) return report(this.subject, `${victim} does not run`);
    const { length } = this.customer.acknowledged;
    await this.cluster.delete(pod.name, 0);
    const set = SETS.find((each) => each === pod.metadata.ownerReferences[0].name);
    if (set && losses(this.chart(this.program), set).pod.writes !== 'kept') this.customer.excuse(set, length - LATEST);
  }

  private async backUp(): Promise<void> {
    // A backup may read from a replica, which lags.
    const kept = this.customer.acknowledged.length - LATEST;
    await this.cluster.type('kubectl create job --from=cronjob/db-backup backup');
    const hasSucceeded = () => this.cluster.podsNamed('backup-').some(({ status }) => status.phase === 'Succeeded');
    await this.cluster.until('the backup has succeeded', hasSucceeded);
    await this.cluster.type('kubectl delete job backup --cascade=foreground');
    this.backedUp = kept;
  }

  private async restore(): Promise<void> {
    await this.cluster.type(LOSE_CLUSTER);
    this.customer.excuse('db', this.backedUp);
    this.customer.excuse('cache', 0);
    const program = { ...this.program, hasRestore: true };
    this.commit(program, Testing.synth(this.chart(program)));
  }

  private async works(): Promise<void> {
    for (const set of SETS) await this.cluster.settled(set);
    const api = await rolledOut(this.cluster, 'api');
    expect(api.log('api')).not.toContain('A migration of this release has not run');
    await this.customer.isServed();
    const writer = await rolledOut(this.cluster, CLIENT);
    const { length } = writer.log(CLIENT);
    await this.cluster.until('the bulk writer writes', () => writer.log(CLIENT).includes('bulk written', length));
    await this.formerLogin.stillWorks(api.name);
  }

  private async repair(failure: Error): Promise<void> {
    const commands = await advisedCommands(this.cluster);
    if (commands.length === 0) throw failure;
    report(this.subject, `diagnose advises: ${commands[0]}`);
    await this.cluster.type(commands[0]);
    await this.works();
  }
}
