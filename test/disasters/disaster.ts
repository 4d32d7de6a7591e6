import { EventOptions, Scene } from '../fixture/judge';

export interface DisasterScene extends Scene {
  /** Waits for a time between two numbers of seconds, which the seed chooses. */
  readonly wait: (least: number, most: number) => Promise<void>;
}

export interface Disaster extends EventOptions {
  /** The title of its test. */
  readonly name: string;
  readonly cause: (scene: DisasterScene) => Promise<unknown>;
  /** Whether it needs a new database, which the next ones keep. */
  readonly startsWith?: 'the example' | 'the last release' | 'the earliest version';
  /** The error with which it fails on purpose, until the product is mended. */
  readonly knownFault?: RegExp;
}
