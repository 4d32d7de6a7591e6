import { Files, TERMINATION_LOG, Texts } from './files';
import { lastRefusal, PrintedRefusal } from './printed';
import { Outcome, Question } from './sandbox';
import type { World } from './world';

type Call = Pick<Question, 'container' | 'command'> & { readonly answers?: Texts };

/** One ordinal, with its volume and its pod. */
export class Server {
  /** Undefined without a pod. A new pod is `starting`, and the form names the other phases. */
  public phase?: string;
  /** Further state of the running server, for the form. */
  public link = '';
  public files = Files.NONE;
  /** The writes in folders that a script has set aside. */
  public aside = '';
  /** Whether a closed primary has reported a newer replica, with this volume. */
  public hasSeenNewer = false;

  constructor(
    public readonly world: World,
    public readonly ordinal: number,
  ) {}

  public get key(): string {
    return `${this.phase} ${this.link} ${this.files.id} ${this.aside} ${this.hasSeenNewer}`;
  }

  public get name(): string {
    return `db-${this.ordinal}`;
  }

  /** A digit for the database, then the writes in their order. A capital letter begins a new history. */
  public get data(): string {
    return this.read(this.world.form.dataFile) ?? '';
  }

  public set data(data: string) {
    this.write({ [this.world.form.dataFile]: data });
  }

  public get others(): Server[] {
    return this.world.servers.filter((server) => server !== this);
  }

  public get refusal(): PrintedRefusal | undefined {
    const text = this.read(TERMINATION_LOG);
    return text === undefined ? undefined : lastRefusal(text);
  }

  public read(path: string): string | undefined {
    return this.files.texts[path]?.trim();
  }

  public write(changes: Texts): void {
    this.files = this.files.with(changes);
  }

  public stores(sign: string): boolean {
    if (this.data.includes(sign) || this.aside.includes(sign)) return true;
    return Object.entries(this.files.texts).some(([path, text]) => path.endsWith('/model-data') && text.includes(sign));
  }

  public reaches(other: Server): boolean {
    if (other.phase === undefined) return false;
    return other === this || (this.world.cutOff !== this.ordinal && this.world.cutOff !== other.ordinal);
  }

  /** The pod that answers if this one calls the name of an ordinal. */
  public resolve(ordinal: number): Server | undefined {
    const { staleName, servers } = this.world;
    const target = servers[staleName?.[0] === ordinal ? staleName[1] : ordinal];
    return this.reaches(target) ? target : undefined;
  }

  /** The answers of the pods behind all names, with keys such as `db-1.role`. */
  public askPeers(answersOf: (peer: Server) => Texts): Texts {
    const answers: { [key: string]: string | undefined } = {};
    for (const { ordinal, name } of this.world.servers) {
      const peer = this.resolve(ordinal);
      for (const [key, text] of Object.entries(peer ? answersOf(peer) : {})) answers[`${name}.${key}`] = text;
    }
    return answers;
  }

  /** Runs a command of the pod, and drops its changes. */
  public ask({ answers, ...call }: Call): Outcome {
    const { decisions, form, replicas } = this.world;
    const question = { ...call, ordinal: this.ordinal, replicas, files: this.filesFor(call) };
    return decisions.ask(question, { ...form.answers(this), ...answers });
  }

  /** Runs a command of the pod, and keeps its changes of files. */
  public run(call: Call = {}): Outcome {
    const outcome = this.ask(call);
    if (outcome.files === this.files.masked) return outcome;
    this.files = outcome.files.map((masked, path) => {
      const text = masked.startsWith('@') ? this.unmask(masked.slice(1).trim()) : masked;
      if (!path.includes('set-aside')) return text;
      if (path.endsWith('/model-data'))
        this.aside = [...new Set(`${this.aside}${text}`.match(/[a-z]/g))].sort().join('');
      return undefined;
    });
    return outcome;
  }

  public passesProbe(): boolean {
    return this.ask({ command: 'readiness' }).decision === 'exits 0';
  }

  public losePod(): void {
    const { world } = this;
    const { volumes } = world.decisions.sandbox;
    this.phase = undefined;
    this.link = '';
    this.files = this.files.map((text, path) => (volumes.some((volume) => path.startsWith(volume)) ? text : undefined));
    if (world.staleName?.[1] === this.ordinal) world.staleName = undefined;
  }

  /** No script can save a write whose last copy is on this volume. */
  public replaceVolume(files = Files.NONE): void {
    this.files = files;
    this.aside = '';
    this.hasSeenNewer = false;
    this.losePod();
    this.world.keepOnly(this.world.servers);
  }

  private filesFor({ command }: Call): Files {
    return command === 'readiness' ? this.files.masked : this.files.withoutReports;
  }

  /** A stub writes `@new` for a new database, and `@db-1` for a copy of that server. */
  private unmask(source: string): string {
    if (source === 'new') return this.world.unused('23456');
    if (source.startsWith('db-')) return this.resolve(Number(source.slice(3)))!.data;
    return this.files.texts[source];
  }
}
