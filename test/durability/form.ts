import type { Texts } from './files';
import type { Server } from './server';
import type { World } from './world';
import type { DatabaseEngine } from '../../src';

/** The faults that only some forms are searched with. All get lost pods and volumes, partitions and stale names. */
export type OptionalFault = 'snapshot' | 'scale';

/** The scripts without one guard. */
export interface Mutant {
  readonly edit: readonly [before: string, after: string];
  /** A part of the label of each fault that shows the need for the guard, in their order. Others are not tried. */
  readonly faults: readonly string[];
}

/** One thing that a server can do next. It changes a copy of the state. */
export interface Step {
  readonly label: string;
  readonly act: (server: Server) => void;
  /** `last resort` counts as a fault, unless nothing else can happen. */
  readonly kind?: 'fault' | 'last resort';
}

/** One way to run an engine. It has the assumptions about the servers; all decisions come from the scripts. */
export interface Form {
  readonly name: string;
  readonly engine: DatabaseEngine;
  readonly hasPasswords: boolean;
  /** The file in `stubs` with the programs that the scripts call. */
  readonly stubs: string;
  /** Further scripts, each the part of a real one before some text, with a call of one of its background loops. */
  readonly loops?: { readonly [name: string]: { script: string; before: string; call: string } };
  /** The path of the file `model-data` that a running server uses. */
  readonly dataFile: string;
  /** Files on the volume that no decision depends on. */
  readonly ignored?: RegExp;
  /** Files outside of the volume that last as long as the pod. */
  readonly memory?: RegExp;
  readonly faults: readonly OptionalFault[];
  readonly mutants: { readonly [guard: string]: Mutant };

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
