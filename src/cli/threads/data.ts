import type { MessagePort } from 'worker_threads';
import type { Bounds } from './helpers';
import type { QueueMemory } from './queue-state';
import type { Reservations } from './reservations';
import type { Shape } from '../../prove/question/shape';
import type { Streams } from '../output/terminal';

/** The main thread starts the proving thread with this. */
export interface ProofThreadData extends Streams {
  /** Its only element is 1 once the user has interrupted the run. */
  readonly interrupted: Int32Array;
}

/** A request to the main thread, the only one that is notified when a thread dies. */
export interface HelpRequest {
  readonly thread: number;
  readonly shapes: readonly Shape[];
  readonly reservations: Reservations;
  readonly queue: QueueMemory;
  readonly bounds: Bounds;
  /** Where the helper sends its outcomes. */
  readonly port: MessagePort;
}

/** A file that is being written. The main thread removes it if the user ends the process meanwhile. */
export interface Unfinished {
  readonly temporary: string;
}

export interface HelperData extends HelpRequest {
  readonly interrupted: Int32Array;
}
