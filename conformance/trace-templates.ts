/**
 * Numbers the revisions of a trace for the model: by name, by stored data, and by the meaning of the data.
 *
 * A revision's name contains a hash of its data, so the revision of a template can be computed and need not be taken from the
 * recording. Recorded scenarios change only the image and the labels of a template.
 */
import type { Revision, SetObject, SetSpec, Trace } from './trace-format';
import { byListing } from './trace-places';
import type { ClusterState } from './trace-state';
import { revisionData, revisionHash } from '../src/admission/revision-name';
import { NO_REVISION } from '../src/cluster/fields';
import { adoptionOrder, meaningOf, revisionNamed } from '../src/cluster/module-state';
import type { JsonObject } from '../src/manifest/json';

/** The most collisions of names in one sync. */
const MAX_COLLISIONS = 16;
/** Up to 1.33 the metadata of a stored template begin with this. It has no meaning. */
const TIMESTAMP = '"creationTimestamp":null,';

/** The data of the revision with which the action `collide` occupies a name. */
const COLLIDING_DATA = '{"spec":{"template":{"$patch":"replace"}}}';

export class Templates {
  private readonly numbers = new Map<string, number>();
  private readonly aliases: string[] = [];
  private readonly names = new Map<string, string>();
  private readonly aliasOfName = new Map<string, string>();
  private readonly stored = new Map<string, string>();
  private readonly bytesNumbers = new Map<string, number>();
  private readonly meanings = new Map<string, number>();
  /** The numbers of revisions in the order of their names, and last the number of a revision that upstream never created. */
  private readonly byName: readonly number[];
  private readonly named = new Map<string, readonly number[]>();
  private readonly bytesOfTemplates = new Map<string, string>();
  private readonly version: string;

  public constructor(trace: Trace) {
    this.version = trace.ver.replace('v', '');
    for (const { a, name, data } of trace.revs ?? []) {
      this.numbers.set(a, this.aliases.length);
      this.aliases.push(a);
      this.names.set(a, name);
      this.aliasOfName.set(name, a);
      // A recording has the first data of each name. Those of `collide` may later be replaced by the real revision's.
      if (data !== undefined && data !== COLLIDING_DATA) this.stored.set(a, data);
    }
    this.byName = [...this.aliases.keys()]
      .sort((a, b) => byListing(this.nameOf(this.aliases[a]), this.nameOf(this.aliases[b])))
      .concat(this.aliases.length);
  }

  /** The number of revisions, and one more for a revision that upstream never created. */
  public get count(): number {
    return this.aliases.length + 1;
  }

  public nameOf(alias: string): string {
    return this.names.get(alias) ?? '';
  }

  /** The number of a revision, or `NO_REVISION` without an alias. */
  public of(alias: string | undefined): number {
    if (alias === undefined || alias === '') return NO_REVISION;
    const number = this.numbers.get(alias);
    if (number === undefined) throw new Error(`the trace does not describe revision ${alias}`);
    return number;
  }

  /** The alias of the revision with this number. */
  public aliasAt(number: number): string {
    return this.aliases[number] ?? (number === NO_REVISION ? '' : 'a revision that upstream never created');
  }

  /** Writes to the model which revision has each name that the set's template could get. */
  public use({ n, spec }: SetObject): void {
    this.namedBy(n, spec).forEach((number, collisions) => {
      revisionNamed[collisions] = number;
    });
    this.byName.forEach((number, k) => {
      adoptionOrder[k] = number;
    });
  }

  /** The number of the data of the set's template. */
  public wantedBytes({ spec }: SetObject): number {
    return this.numberOfBytes(this.bytesFor(spec));
  }

  /** The revision that a sync creates for this spec if its name is free. */
  public wanted(set: string, spec: SetSpec): number {
    return this.namedBy(set, spec)[0];
  }

  /** The template in a revision (stateful_set_utils.go:ApplyRevision), or the set's own if the revision was never stored. */
  public templateOf(number: number, { spec }: SetObject): JsonObject {
    const stored = this.stored.get(this.aliases[number]) ?? this.bytesFor(spec);
    return (JSON.parse(stored) as { spec: { template: JsonObject } }).spec.template;
  }

  /** The number of a revision's data. */
  public bytesOf(revision: Revision, { origins }: ClusterState): number {
    return this.numberOfBytes(
      origins.of(revision).collides ? COLLIDING_DATA : (this.stored.get(revision.n) ?? revision.n),
    );
  }

  /** The revisions with the possible names for this spec's template, by the number of collisions. */
  private namedBy(set: string, spec: SetSpec): readonly number[] {
    const key = this.keyOf(set, spec);
    const known =
      this.named.get(key) ??
      Array.from({ length: MAX_COLLISIONS }, (_, collisions) => {
        const alias = this.aliasOfName.get(this.nameFor(set, spec, collisions));
        if (alias !== undefined && !this.stored.has(alias)) this.stored.set(alias, this.bytesFor(spec));
        return alias === undefined ? this.aliases.length : this.of(alias);
      });
    this.named.set(key, known);
    return known;
  }

  private keyOf(set: string, { img, tlbl }: SetSpec): string {
    return `${set} ${img} ${tlbl === undefined ? '' : JSON.stringify(tlbl)}`;
  }

  /** The name of a template's revision after this number of collisions. */
  protected nameFor(set: string, spec: SetSpec, collisions: number): string {
    return `${set}-${revisionHash(this.bytesFor(spec), collisions)}`;
  }

  /** The data of the revision of a recorded set's template. */
  protected bytesFor(spec: SetSpec): string {
    const { img, tlbl = {} } = spec;
    const key = this.keyOf('', spec);
    const known =
      this.bytesOfTemplates.get(key) ??
      revisionData(this.version, { metadata: { labels: tlbl }, spec: { containers: [{ name: 'c', image: img }] } });
    this.bytesOfTemplates.set(key, known);
    return known;
  }

  private numberOfBytes(text: string): number {
    const number = intern(this.bytesNumbers, text);
    meaningOf[number] = intern(this.meanings, text.replace(TIMESTAMP, ''));
    return number;
  }
}

function intern(numbers: Map<string, number>, text: string): number {
  const number = numbers.get(text) ?? numbers.size;
  numbers.set(text, number);
  return number;
}
