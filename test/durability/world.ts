import { Decisions } from './decisions';
import { Form } from './form';
import { Server } from './server';

const WRITES = 'abc';

const select = (letters: string, isKept: (letter: string) => boolean): string => [...letters].filter(isKept).join('');

/** One state of three servers. A write is a small letter. */
export class World {
  public servers = [0, 1, 2].map((ordinal) => new Server(this, ordinal));
  public replicas = 3;
  /** True until the state from which the search starts. */
  public isFounding = true;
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
    const { replicas, cutOff, staleName, store, writes, kept, served, isMixed, servers } = this;
    return [replicas, cutOff, staleName, store, writes, kept, served, isMixed, ...servers.map(({ key }) => key)].join(
      '|',
    );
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
