import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Adopted } from './afterwards';
import { isBitnami } from './bitnami-image';
import { adopt, compile, OUT, Way } from './command';
import { helm, Owner } from './owners';
import { Release } from './release';
import { Reader, Writer } from './writer';
import type { AdoptionStep } from '../../../src/adopt';
import { shellWord } from '../../../src/advice/kubectl';
import { installed } from '../../engines/shared/servers';
import { Cluster } from '../../nodes/cluster';
import { newNamespaceName } from '../../nodes/namespace';
import { pause } from '../../nodes/processes';
import { rendering } from '../releases';
import {
  COMMIT_REMOVAL,
  GIVE_OBJECTS_BACK,
  pattern,
  REVERT_COMMITS,
  TAKE_DATABASE_OUT,
  TO_REPOSITORY,
} from '../../messages';

/** An image whose containers do not start. */
const BROKEN = 'broken:1';

/** The pods of the application that the bench runs itself. */
const CLIENTS = ['client', 'writer'];

/**
 * Defines a test for each release. It installs the release on real nodes, and types the steps of `adopt` while a client
 * writes: all of them, then the rollback, and then each step twice.
 */
export function testTakeOvers(...releases: readonly Release[]): void {
  test.concurrent.each(releases)('$name is taken over and given back without a loss', (release) =>
    takeOver(release, true),
  );
}

/** Takeovers mostly wait, so this many run at a time. */
const MAX_RUNNING = 3;
const running = new Set<Promise<void>>();

/** @param isThorough whether to compile the program, and to type the steps a second time, each twice */
export async function takeOver(release: Release, isThorough: boolean): Promise<void> {
  while (running.size === MAX_RUNNING) await Promise.race(running).catch(String);
  const own: Promise<void> = runTrial(release, isThorough).finally(() => running.delete(own));
  running.add(own);
  await own;
}

async function runTrial(release: Release, isThorough: boolean): Promise<void> {
  const trial = new TakeOver(release);
  try {
    await Promise.race([trial.run(isThorough), trial.crashLoop()]);
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${trial.cluster.describe()}`);
  } finally {
    await trial.end();
  }
}

const indexOf = (steps: Way['steps'], words: string): number =>
  steps.findIndex(({ commands }) => commands.join().includes(words));

class TakeOver implements Adopted {
  public readonly cluster: Cluster;
  /** The working directory of the user. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'take-over-'));
  private readonly programs = join(installed('helm'), 'programs', 'bin');
  private readonly begin = Date.now();
  private readonly objects: readonly any[];
  private readonly owner: Owner;
  private readonly writer: Writer;
  private facts = '';
  private isEnded = false;
  private mayCrash = false;
  /** The writes that the rollback gives up, as `adopt` has said. */
  private givenUp: string[] = [];

  constructor(private readonly release: Release) {
    const { name, objects = rendering(name), application = [], owner = helm, secrets, imageOf } = release;
    const namespace = newNamespaceName();
    this.cluster = new Cluster({
      namespace,
      secrets: secrets?.(`${namespace}.svc.cluster.local`),
      imageOf: (image) => (image === BROKEN ? { users: {} } : imageOf(image)),
    });
    this.writer = new Writer(this.cluster);
    // With the limits of the charts, a server of the bench takes minutes to start.
    const database = JSON.parse(JSON.stringify(objects, (key, value) => (key === 'cpu' ? undefined : value)));
    this.objects = [...database, ...application];
    this.owner = owner({
      cluster: this.cluster,
      folder: this.folder,
      database,
      application,
      type: (commands) => this.type(commands),
    });
  }

  public async run(isThorough: boolean): Promise<void> {
    const { release } = this;
    await this.install();
    const lasting = await this.uids('pvc,secret --selector=owner!=helm');
    const way = await adopt((commands) => this.type(commands), this.folder, release.input ?? this.owner.input);
    if (isThorough) await compile((commands) => this.type(commands), this.folder);
    const files = readdirSync(join(this.folder, OUT), { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.yaml'),
    );
    this.load(files.map((name) => readFileSync(join(this.folder, OUT, name), 'utf8')).join('\n'));
    await this.giveUp(way);

    const [before, pods] = [this.writer.answered.length, await this.uids('pod')];
    const forth = await this.survives('all steps', () => this.typeAll(way.steps));
    if (release.keepsPods) expect(await this.uids('pod')).toEqual(pods);
    await this.survives('the end of the old owner, and a restart', () => this.finish());
    const back = await this.survives('the rollback', async () => {
      const podsBefore = await this.uids('pod');
      await this.typeAll(way.back);
      if (release.keepsPods) expect(await this.uids('pod')).toEqual(podsBefore);
      if (release.backLoses) this.givenUp = this.writer.answered.slice(before);
    });
    if (!release.keepsPods) expect(this.images().filter((image) => !isBitnami(image))).toEqual([]);
    if (isThorough) {
      await this.survives('each step twice', () => this.typeAll(way.steps.flatMap((step) => [step, step])));
      await this.survives('the end of the old owner, and a restart', () => this.finish());
    }
    expect(await this.uids('pvc,secret')).toEqual(expect.arrayContaining(lasting));
    process.stdout.write(
      `| ${release.name} | ${forth.toFixed(0)} s | ${back.toFixed(0)} s | ${this.writer.answered.length} | 0 |\n`,
    );
    this.mayCrash = true;
    await release.afterwards?.(this);
  }

  /** Fails as soon as a server keeps crashing, instead of at the timeout of a step. */
  public async crashLoop(): Promise<void> {
    for (; !this.isEnded; await pause(1)) {
      const crashing = [...this.cluster.pods.values()].find(
        ({ restarts, stopping, spec }) => restarts > 2 && !stopping && spec.containers[0].image !== BROKEN,
      );
      if (crashing && !this.mayCrash) throw new Error(`${crashing.name} keeps crashing`);
    }
  }

  public async end(): Promise<void> {
    this.isEnded = true;
    await this.owner.end?.().catch(String);
    await this.cluster.end();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Commands of the docs name the namespace `default`. */
  public type(commands: string): Promise<string> {
    const own = commands.replaceAll('.default.svc', `.${this.cluster.namespace}.svc`);
    return this.cluster.type(`set -e; cd ${this.folder}; PATH=${this.programs}:$PATH\n${own}`);
  }

  public async typeUntilDone(commands: string): Promise<void> {
    const result = (status: number) => (output: unknown) => ({ status, stdout: String(output), stderr: '' });
    await this.cluster.untilSucceeds(commands, () => this.type(commands).then(result(0), result(1)), 1);
  }

  public async ask(script: string): Promise<string> {
    return this.cluster.untilSucceeds(
      script,
      () => this.cluster.exec('client', 'client', ['bash', '-eo', 'pipefail', '-c', script]),
      2,
    );
  }

  public async rolledOut(): Promise<void> {
    await this.type(
      'for each in $(kubectl get statefulset,deployment -o name); do kubectl rollout status "$each"; done',
    );
  }

  public async hasAllWrites(): Promise<void> {
    await this.writer.moreWrites();
    await this.writer.isReadBy(this.readers);
  }

  public note(text: string): void {
    process.stdout.write(`${this.release.name}, after ${((Date.now() - this.begin) / 1000).toFixed(0)} s: ${text}\n`);
  }

  /** Puts the stand-ins for all images of some manifests on the nodes. */
  private load(text: string): void {
    this.cluster.load(...new Set(text.match(/(?<=\bimage"?: ?"?)[\w./:-]+/g)));
  }

  private async install(): Promise<void> {
    const { client } = this.release;
    this.load(JSON.stringify(this.objects));
    await this.owner.install();
    this.startPod('client', 'exec sleep infinity');
    await this.rolledOut();
    await this.ask(client.prepare);
    this.startPod('writer', client.writer);
    await this.hasAllWrites();
    this.facts = await this.ask(client.facts);
    this.note('installed');
  }

  private startPod(name: string, script: string): void {
    const { image, certificates } = this.release.client;
    const volumes = certificates === undefined ? [] : [{ name: 'certificates', secret: { secretName: certificates } }];
    const volumeMounts = volumes.map((volume) => ({ name: volume.name, mountPath: '/certificates' }));
    // Kubernetes expands `$(NAME)` and `$$` in a command.
    const command = ['bash', '-c', script.replaceAll('$', '$$$$')];
    const containers = [{ name, image, command, env: [{ name: 'HOME', value: '/tmp' }], volumeMounts }];
    this.cluster.apply([{ kind: 'Pod', metadata: { name }, spec: { containers, volumes } }]);
  }

  /** The takeovers that end early: at a check, between the stop and the start, or at servers that do not start. */
  private async giveUp({ steps, back }: Way): Promise<void> {
    const { obstacles = [], givesUp, failsOnce } = this.release;
    const [stop, start] = [indexOf(steps, ' delete statefulset '), indexOf(steps, 'apply -f dist/')];
    for (const { cause, message, remedy } of obstacles) {
      await this.ask(cause);
      await expect(
        this.typeAll(steps.slice(indexOf(steps, 'check.sh'), indexOf(steps, 'trial.yaml') + 1)),
      ).rejects.toThrow(message);
      await this.ask(remedy);
    }
    if (givesUp) {
      await expect(this.typeAll([steps[stop + 1]])).rejects.toThrow('condition not met for pods/');
      for (let count = stop + 1; count <= start; count += 1) {
        await this.survives(`the rollback after ${count} steps`, () =>
          this.typeAll([...steps.slice(0, count), ...back]),
        );
      }
    }
    if (!failsOnce) return;
    await this.survives('the rollback from servers that do not start', async () => {
      this.cluster.load(BROKEN);
      await this.typeAll(steps.slice(0, start));
      await this.type(`sed 's/ image: .*/ image: ${BROKEN}/' ${OUT}/dist/*.yaml | kubectl apply -f -
        until kubectl get pod -o 'jsonpath={..spec.containers[*].image}' | grep -qw ${BROKEN}; do sleep 1; done`);
      await this.typeAll(back);
    });
  }

  /** Pods need their Secrets, ConfigMaps, claims and service accounts only when they start. */
  private async finish(): Promise<void> {
    await this.owner.finish();
    const pods = [...this.cluster.pods.keys()].filter((name) => !CLIENTS.includes(name));
    await this.type(`kubectl delete pod --ignore-not-found ${pods.join(' ')}`);
    await this.rolledOut();
    await this.type(this.release.atTheEnd ?? '');
    expect(this.images().filter(isBitnami)).toEqual([]);
    expect(await this.type('kubectl get pvc -o jsonpath={..deletionTimestamp}')).toBe('');
  }

  /** Checks the data after an event, and returns the longest time in seconds without an acknowledged write. */
  private async survives(event: string, cause: () => Promise<unknown>): Promise<number> {
    const longest = await this.writer.pauseDuring(() => cause().then(() => this.rolledOut()));
    await this.writer.isReadBy(this.readers);
    expect(await this.ask(this.release.client.facts)).toBe(this.facts);
    this.note(`${event}: no write lost, the longest wait was ${longest.toFixed(1)} s`);
    return longest;
  }

  private get readers(): Reader[] {
    return this.release.client.readers.map((reader) => async () => [
      ...(await this.ask(reader)).split('\n'),
      ...this.givenUp,
    ]);
  }

  private async uids(resources: string): Promise<string[]> {
    return (
      await this.type(`kubectl get ${resources} -o 'jsonpath={range .items[*]}{.metadata.name}:{.metadata.uid} {end}'`)
    )
      .trim()
      .split(' ');
  }

  /** The images of the running servers. */
  private images(): string[] {
    return [...this.cluster.pods.values()]
      .filter(({ name, ready }) => ready && !CLIENTS.includes(name) && !name.startsWith('shop-web'))
      .flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers].map(({ image }: any) => image));
  }

  /** Does what the words of a step ask of a person. Those about other tools than the owner ask for nothing here. */
  private async follow(words: string): Promise<unknown> {
    if (pattern`${TAKE_DATABASE_OUT}|^${COMMIT_REMOVAL}`.test(words)) return this.owner.dropDatabase();
    if (pattern`^${GIVE_OBJECTS_BACK}|^${REVERT_COMMITS}`.test(words)) {
      return this.owner.restoreDatabase((text) => text.replaceAll('docker.io/bitnami/', 'docker.io/bitnamilegacy/'));
    }
    const files = pattern`^Commit ([^\n]*) ${TO_REPOSITORY}`.exec(words)?.[1].split(' and ');
    return files && this.type(`cd ${OUT}; kubectl apply -f ${files.join(' -f ')}`);
  }

  private async typeAll(steps: readonly AdoptionStep[]): Promise<void> {
    for (const { words, commands } of steps) {
      const typed =
        commands.length === 0 ? this.follow(words) : this.type(`cd ${OUT}; sh -c ${shellWord(commands.join(' && '))}`);
      const [output] = await Promise.all([typed, words.startsWith('Resume ') && this.owner.follow?.()]);
      if (process.env.VERBOSE) this.note(`${words}\n${output ?? ''}`);
    }
  }
}
