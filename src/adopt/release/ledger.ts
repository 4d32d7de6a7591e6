/**
 * Records what becomes of each field of an object. A field that nobody has marked is reported as open, so a value of a
 * chart that this code has never heard of cannot be dropped silently.
 */
import type { Location } from '../../manifest/diagnostic';
import type { Path } from '../../manifest/fields';
import { isObject, type Json } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';

export type Fate =
  /** The new objects have it, too. */
  | 'taken'
  /** The construct or the official image does the same in its own way, or it had no effect. */
  | 'replaced'
  /** It is not taken over, and the user has to decide. */
  | 'open';

/** Entries name fields and never quote their values, which may be passwords. */
export interface Entry {
  /** Such as `StatefulSet db`. */
  readonly object: string;
  /** Such as `containers[postgresql].env[PGDATA]`. */
  readonly field: string;
  readonly fate: Fate;
  /** The reason, or what to do instead. Empty for a field that is taken. */
  readonly words: string;
  readonly where: Location;
}

export const titleOf = ({ kind, name }: Pick<WrittenObject, 'kind' | 'name'>): string => `${kind} ${name}`;

interface Marks {
  mark?: Pick<Entry, 'fate' | 'words'>;
  readonly below: Map<string | number, Marks>;
}

const UNKNOWN = 'the construct has no such setting. If you need it, add it with a JSON patch';

export class Ledger {
  private readonly marks = new Map<WrittenObject, Marks>();
  private readonly notes = new Map<string, Entry>();

  /** Marks a field with everything below it. The first mark of a field counts, and so do marks further down. */
  public mark(object: WrittenObject, path: Path, fate: Fate, words = ''): void {
    let marks: Marks = this.marks.get(object) ?? { below: new Map() };
    this.marks.set(object, marks);
    for (const key of path) {
      const next: Marks = marks.below.get(key) ?? { below: new Map() };
      marks.below.set(key, next);
      marks = next;
    }
    marks.mark ??= { fate, words };
  }

  /** Adds an entry for something that is not a field, such as a line of a configuration file. */
  public note(object: WrittenObject, field: string, fate: Fate, words = '', path: Path = []): void {
    // Several sets may mount one file.
    this.notes.set(`${titleOf(object)} ${field} ${fate}`, {
      object: titleOf(object),
      field,
      fate,
      words,
      where: object.at(...path),
    });
  }

  /** Entries for all fields of the objects that have a mark, and the notes. */
  public entries(): Entry[] {
    const fields = [...this.marks].flatMap(([object, marks]) => walk(object, object.raw, [], '', marks));
    return [...fields, ...this.notes.values()];
  }
}

function walk(
  object: WrittenObject,
  value: Json,
  path: Path,
  field: string,
  marks?: Marks,
  inherited?: Marks['mark'],
): Entry[] {
  const mark = marks?.mark ?? inherited;
  if (marks === undefined || marks.below.size === 0 || typeof value !== 'object' || value === null) {
    const { fate, words } = mark ?? { fate: 'open', words: UNKNOWN };
    const short = field.replace(/^\.(?:spec\.template\.spec\.(?=.))?/, '');
    return [{ object: titleOf(object), field: short, fate, words, where: object.at(...path) }];
  }
  const children = Array.isArray(value)
    ? value.map((item, index) => [index, item, `[${itemName(item) ?? index}]`] as const)
    : Object.entries(value).map(([key, item]) => [key, item, `.${key}`] as const);
  return children.flatMap(([key, item, suffix]) =>
    item === undefined ? [] : walk(object, item, [...path, key], field + suffix, marks.below.get(key), mark),
  );
}

/** Identifies an item of a list: a mount by its path, and others by their name. */
export function itemName(item: Json): string | undefined {
  const key = isObject(item) ? (item.mountPath ?? item.name) : undefined;
  return typeof key === 'string' ? key : undefined;
}
