import type { NotFetched } from '../fetch/source';

/** The files of the repository, as far as units refer to them. */
export interface RepositoryFiles {
  /** Undefined if the file cannot be read, or lies outside of the repository. */
  readonly bytesAt: (path: string) => Uint8Array | undefined;
  readonly textAt: (path: string) => string | undefined;
  /** Whether there is a file or a folder, readable or not. */
  readonly exists: (path: string) => boolean;
  /** All files in a folder and those below. */
  readonly filesBelow: (folder: string) => readonly string[];
}

/** Files by their paths, to be rendered in a temporary folder in place of the files of the repository. */
export type Copy = ReadonlyMap<string, Uint8Array | string>;

/** Stands for `/` in the name of a file that a copy has in another folder. */
export const SLASH = '%2F';

/** A part of a unit that cannot be had here. */
export interface Gap {
  /** As it is written in the file. */
  readonly reference: string;
  readonly file: string;
  readonly cause: 'remote' | 'missing' | 'plugin' | 'chart' | 'dependency';
  /** The role of the part: it adds objects, changes the objects of other parts, or fills a ConfigMap or a Secret. */
  readonly role: 'objects' | 'changes' | 'contents';
  /** For a plugin that only decrypts Secrets: its settings and the encrypted files. */
  readonly secretFiles?: readonly string[];
  /** For a part from elsewhere: why it was not fetched, or not rendered. */
  readonly failure?: NotFetched;
}
