/** Parses tables of structs. admitted-structs.ts describes their format. */

export interface Field {
  readonly name: string;
  readonly optional: boolean;
  /** Has omitempty, but is a struct, for which Go ignores that. */
  readonly always: boolean;
  readonly type: string;
  /** The minor version of Kubernetes that added it, or 0. */
  readonly since: number;
}

/** The fields by their names. */
export type Struct = ReadonlyMap<string, Field>;

const FIELD = /^([^?!:]+)(\??)(!?):([^@]+)(?:@([0-9]+))?$/;

function parseField(word: string): Field {
  const [, name, optional, always, type, since] = FIELD.exec(word) ?? [];
  return { name, optional: optional !== '', always: always !== '', type, since: Number(since ?? 0) };
}

/** Parses each struct on first use, because a command needs few of them. */
export class StructTable {
  private readonly unparsed = new Map<string, string>();
  private readonly parsed = new Map<string, Struct>();

  constructor(text: string) {
    for (const [, name, fields] of text.matchAll(/^ {2}(\S+)(.*(?:\n {4}.*)*)/gm)) {
      if (this.unparsed.has(name)) throw new Error(`the struct ${name} is defined twice`);
      this.unparsed.set(name, fields);
    }
  }

  public get names(): string[] {
    return [...this.unparsed.keys()];
  }

  public get(name: string): Struct | undefined {
    const known = this.parsed.get(name);
    if (known !== undefined) return known;
    const text = this.unparsed.get(name);
    if (text === undefined) return undefined;
    const fields = (text.match(/\S+/g) ?? []).map(parseField);
    const struct = new Map(fields.map((field) => [field.name, field]));
    this.parsed.set(name, struct);
    return struct;
  }
}
