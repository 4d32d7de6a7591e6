/** The state of the search, and the interface of the forms that change it. */
import { Decisions } from './decisions';
import { Files, TERMINATION_LOG, Texts } from './files';
import { lastRefusal, PrintedRefusal } from './printed';
import { Edit, Outcome, Question, Setup } from './sandbox';

/** The faults that only some forms are searched with. All get lost pods and volumes, partitions and stale names. */
export type OptionalFault = 'snapshot' | 'scale';

/** The scripts without one guard. */
export interface Mutant {
  readonly edit: Edit;
  /** A part of the label of each fault that shows the need for the guard, in their order. Others are not tried. */
  readonly faults: readonly string[];
  /** Whether only the search with three faults has shown the need. The gate then gives the real scripts these faults. */
  readonly isInGate?: true;
}

/** A loss or a hang that the scripts cause. The form excuses it, so that the search can find others. */
export interface KnownFault extends Pick<Mutant, 'faults'> {
  readonly title: string;
  readonly withoutExcuse: Partial<Form>;
  readonly symptom: RegExp;
}

/** One thing that a server can do next. It changes a copy of the state. */
export interface Step {
  readonly label: string;
  readonly act: (server: Server) => void;
  /** `last resort` counts as a fault, unless nothing else can happen. */
  readonly kind?: 'fault' | 'last resort';
}

/** One way to run an engine. It has the assumptions about the servers; all decisions come from the scripts. */
export interface Form extends Setup {
  readonly name: string;
  /** The path of the file `model-data` that a running server uses. */
  readonly dataFile: string;
  readonly faults: readonly OptionalFault[];
  /** Ids that some state must have, or the search has not reached their guards. */
  readonly refusals: readonly string[];
  readonly mutants: { readonly [guard: string]: Mutant };
  readonly knownFault?: KnownFault;

  /** The output of the stubs in this pod. */
  answers(server: Server): Texts;
  /** The first step of a server that waits is the next round of its script. */
  steps(server: Server): Step[];
  isReady(server: Server): boolean;
  /** The groups of servers that take writes together. */
  writers(world: World): Server[][];
  /** Applies the immediate effects of a step or a fault, such as a broken connection. */
  settle?(world: World): void;
  /** Whether the manual says that a fault at this moment can lose writes. */
  isExposed?(world: World): boolean;
  /** Whether the manual leaves this state to the judgement of an administrator. */
  needsJudgement?(world: World): boolean;
}

const WRITES = 'abc';

const select = (letters: string, isKept: (letter: string) => boolean): string => [...letters].filter(isKept).join('');

/** One state of three servers. A write is a small letter. */
export class World {
  public servers = [0, 1, 2].map((ordinal) => new Server(this, ordinal));
  public replicas = 3;
  /** True until the state from which the search starts. */
  public isFounding = true;
  /** False from the creation of the bootstrap marker until an administrator gives up the data. */
  public mayStartEmpty = true;
  /** The server that the network has cut off. */
  public cutOff?: number;
  /** A name that DNS resolves to another pod. */
  public staleName?: readonly [name: number, pod: number];
  /** The state of a form that is on no volume. */
  public store = '';
  public writes = 0;
  /** Acknowledged writes that have to stay on some volume. */
  public kept = '';
  /** Those among them that a server has to have before it takes writes. */
  public served = '';
  /** Whether a server has applied writes on top of another history. */
  public isMixed = false;

  constructor(
    public readonly form: Form,
    public readonly decisions: Decisions,
  ) {}

  public get key(): string {
    const { replicas, cutOff, staleName, store, writes, kept, served, isMixed, mayStartEmpty } = this;
    const servers = this.servers.map(({ key }) => key);
    return [replicas, cutOff, staleName, store, writes, kept, served, isMixed, mayStartEmpty, ...servers].join('|');
  }

  public get members(): Server[] {
    return this.servers.slice(0, this.replicas);
  }

  public copy(): World {
    const copy = Object.assign(new World(this.form, this.decisions), this);
    copy.servers = this.servers.map((server) =>
      Object.assign(new Server(copy, server.ordinal), server, { world: copy }),
    );
    return copy;
  }

  /** Returns false if the run has had all its writes. */
  public acknowledge(holders: readonly Server[]): boolean {
    const letter = WRITES[this.writes];
    if (!letter) return false;
    this.writes++;
    this.kept += letter;
    this.served += letter;
    for (const server of holders) server.data += letter;
    return true;
  }

  /** Clients may miss the writes that none of these servers has. They still must not be overwritten. */
  public serveOnly(servers: readonly Server[]): void {
    this.served = select(this.served, (letter) => servers.some(({ data }) => data.includes(letter)));
  }

  /** Gives up the writes that none of these volumes has. */
  public keepOnly(servers: readonly Server[]): void {
    this.kept = select(this.kept, (letter) => servers.some((server) => server.stores(letter)));
    this.serveOnly(servers.filter(({ ordinal }) => ordinal < this.replicas));
  }

  /** The first of these signs that no server's data have. */
  public unused(signs: string): string {
    return [...signs].find((sign) => !this.servers.some((server) => server.stores(sign)))!;
  }
}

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
  /** Whether the pod has the annotation to start empty. */
  public isAnnotated = false;

  constructor(
    public readonly world: World,
    public readonly ordinal: number,
  ) {}

  public get key(): string {
    return `${this.phase} ${this.link} ${this.files.id} ${this.aside} ${this.hasSeenNewer} ${this.marker}`;
  }

  /** Only a server without data reads the annotation. */
  private get marker(): Question['marker'] {
    if (this.world.isFounding || !this.world.decisions.sandbox.expectsMarker) return undefined;
    return this.isAnnotated && !this.data ? 'overridden' : 'present';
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
    const question = { ...call, ordinal: this.ordinal, replicas, marker: this.marker, files: this.filesFor(call) };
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
    this.isAnnotated = false;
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
