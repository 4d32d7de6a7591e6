export type Texts = { readonly [name: string]: string | undefined };

/** Scripts only move, delete or replace these files. So their content is no part of a question. */
const OPAQUE = /\/(model-\w+|termination-log)$/;

export const TERMINATION_LOG = '/dev/termination-log';

/** Files by their paths. Equal sets are the same object, so states stay small, and compare quickly. */
export class Files {
  private static readonly known = new Map<string, Files>();
  public static readonly NONE = Files.of({});

  public static of(texts: Texts): Files {
    const entries = Object.entries(texts).filter((entry): entry is [string, string] => entry[1] !== undefined);
    entries.sort(([a], [b]) => (a < b ? -1 : 1));
    const key = JSON.stringify(entries);
    if (!Files.known.has(key)) Files.known.set(key, new Files(Files.known.size, Object.fromEntries(entries)));
    return Files.known.get(key)!;
  }

  private maskedFiles?: Files;
  private filesWithoutReports?: Files;

  private constructor(
    public readonly id: number,
    public readonly texts: { readonly [path: string]: string },
  ) {}

  /** The same files, but each opaque one has `@` and its path. */
  public get masked(): Files {
    this.maskedFiles ??= this.map((text, path) => (OPAQUE.test(path) ? `@${path}` : text));
    return this.maskedFiles;
  }

  /** Only probes read the reports of a script, so other commands get the same files with and without them. */
  public get withoutReports(): Files {
    this.filesWithoutReports ??= this.masked
      .map((text, path) => (path.endsWith('/all-answered') ? undefined : text))
      .with({ [TERMINATION_LOG]: `@${TERMINATION_LOG}` });
    return this.filesWithoutReports;
  }

  /** A change to undefined deletes the file. */
  public map(change: (text: string, path: string) => string | undefined): Files {
    return Files.of(Object.fromEntries(Object.entries(this.texts).map(([path, text]) => [path, change(text, path)])));
  }

  public with(changes: Texts): Files {
    return Files.of({ ...this.texts, ...changes });
  }
}
