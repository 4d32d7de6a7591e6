/** Reads a story: a recording of a real control plane with the user's commands and every change of every object. */
import { basename, dirname } from 'node:path';
import { recordedLines } from './recordings';
import type { JsonObject } from '../src/manifest/json';

export interface Row {
  /** When the watch delivered the change, in seconds since the start. */
  readonly t: number;
  /** The resource version. A step has a number between those of its neighbours. */
  readonly rv: number;
  readonly type: 'STEP' | 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly kind: string;
  readonly name: string;
  readonly obj?: JsonObject;
  /** For a step: the command, its output and its exit code. */
  readonly cmd?: string;
  readonly out?: string;
  readonly rc?: number;
  /** The manifest that the command applied. */
  readonly manifest?: string;
}

export interface Story {
  /** Folder and file name. */
  readonly name: string;
  /** The version of Kubernetes, such as `1.35.4`. */
  readonly version: string;
  readonly rows: readonly Row[];
}

const RECORDING = /\.jsonl(\.gz)?$/;

/** @throws Error if no folder of the path is named after a version of Kubernetes */
export function readStory(file: string): Story {
  const version = file
    .split(/[\\/]/)
    .reverse()
    .map((part) => /^v?(1\.[0-9]+(\.[0-9]+)?)/.exec(part)?.[1])
    .find((found) => found !== undefined);
  if (version === undefined) throw new Error(`no folder of ${file} is named after a version of Kubernetes`);
  const rows = recordedLines<Row>(file);
  return {
    name: `${basename(dirname(file))} ${basename(file).replace(RECORDING, '')}`,
    version,
    rows: rows.sort((a, b) => a.rv - b.rv),
  };
}
