import { Target } from '../fixture/fixture';

/** An engine in the drill. All commands are for `sh` in the image of the servers, and fail if the server refuses them. */
export interface DrillSubject {
  readonly target: Target;
  /** PostgreSQL with failover writes no dumps to a bucket. One server survives no zone. */
  readonly isStandalone?: true;
  readonly extensions?: string[];
  /** These run with the variables of `connect`. */
  readonly client: {
    /** Creates the orders, unless they exist. */
    readonly migrate: string;
    /** Adds an order, and prints its number. */
    readonly write: string;
    /** Prints the number of orders. */
    readonly count: string;
  };
  /** These run in the pod of a server. */
  readonly server: {
    /** Adds 1,000 orders, and what administrators add over the years. */
    readonly age: string;
    /** Prints the rows, the definitions and the rights. */
    readonly describe: string;
    /** Drops what the fixture's client has written, if `describe` would print that. */
    readonly dropWrites?: string;
    /** Ends when a restore has loaded a part of the data. */
    readonly awaitPart: string;
    /** Logs in as `auditor`, whose password is the same after the disaster. */
    readonly logIn: string;
  };
  /** Parts of the description, which show that the ageing has worked. */
  readonly described: string[];
  /** The end of the log of a verification. */
  readonly verified: string;
}

/** Gives a program this text as its input. */
export const withInput = (program: string, text: string): string => `${program} << 'END'\n${text}\nEND\n`;
