/**
 * A sentence that this tool writes for people. Code does not look for words in it, so that it can be reworded: a fact
 * that code needs has a field of its own. `forPeople` never exists. It marks the type for `test/sentences.check.ts`,
 * and any string can still be assigned.
 */
export type Sentence = string & { readonly forPeople?: never };

/** A position in a file, and the construct that made the object there, if it is known. */
export interface Location {
  /** The path as the user gave it, relative to the folder in which the command ran. */
  readonly file: string;
  /** First line is 1. */
  readonly line: number;
  /** First column is 1, counted in UTF-16 code units as editors do. */
  readonly column: number;
  /** The path of the construct in the cdk8s tree, such as `app/db`. */
  readonly construct?: string;
  /** Where the program has created that construct. Only known if the checker has run the program. */
  readonly program?: ProgramLine;
}

export interface ProgramLine extends Pick<Location, 'file' | 'line' | 'column'> {
  /** For texts only: see `INTERNAL` in report/json.ts. */
  readonly internal?: { readonly code: string };
}

/** The place that a reader has to edit. */
export const editedAt = (where: Location): ProgramLine => where.program ?? where;

/**
 * The kind of a finding, by what can be done about it.
 *
 * - `error`: the author can have the guarantee by changing the manifest, without giving up what they asked for.
 * - `limit`: Kubernetes itself does not give the guarantee to a set of this kind.
 * - `question`: the given files do not decide it.
 * - `warning`: advice on good practice.
 */
export type Severity = 'error' | 'limit' | 'question' | 'warning';

/** The worst first. */
export const SEVERITIES: readonly Severity[] = ['error', 'limit', 'question', 'warning'];

/**
 * The findings that fail a run. `avoidable`, the default, stands for those that a change of the manifest avoids. A
 * severity stands for itself and all that are worse. Accepted findings never fail a run.
 */
export type FailOn = 'avoidable' | Severity;
export const FAIL_ON: readonly FailOn[] = ['avoidable', ...SEVERITIES];

/** Whether a finding fails a run. */
export function failsOn(
  failOn: FailOn,
  { severity, avoidable, required }: Pick<Diagnostic, 'severity' | 'avoidable' | 'required'>,
): boolean {
  if (failOn === 'avoidable') return severity === 'error' || avoidable === true || required === true;
  return SEVERITIES.indexOf(severity) <= SEVERITIES.indexOf(failOn);
}

/** Advice for an event that no manifest avoids. */
export interface Runbook {
  /** Such as `a broken image, then the fix`. */
  readonly event: Sentence;
  /** Such as `db-2 stays broken`. */
  readonly effect: Sentence;
  /** A command to type, or a step to take. */
  readonly action: Sentence;
}

/** A unit or a file that is left out of the proof. */
export interface NotProved {
  readonly name: string;
  /** Completes "is not proved, because". */
  readonly because: Sentence;
  /** Present for a release whose chart `--fetch` would get. */
  readonly needsFetch?: true;
}

/** A placement that the required rules allow, and the node or zone whose loss then breaks a guarantee. */
export interface Placement {
  readonly lost: string;
  /** `place` is the node or the zone of the pod, whichever the guarantee is about. */
  readonly pods: readonly { readonly name: string; readonly node: string; readonly place: string }[];
}

/** One finding, in the form from which every output is rendered. */
export interface Diagnostic {
  /** The rule's id, such as `network/governing-service`, or `manifest/...` for input that cannot be read. */
  readonly rule: string;
  readonly severity: Severity;
  /** The problem, in lower case and without a full stop. Understandable without the other fields. */
  readonly message: Sentence;
  /** Why it matters. */
  readonly reason?: Sentence;
  /** The text to write instead, or another remedy. */
  readonly advice?: Sentence;
  readonly where?: Location;
  /** Present for a limit that a change of the manifest avoids. */
  readonly avoidable?: true;
  /** Present for a finding that fails the run only because the user has named its guarantee. */
  readonly required?: true;
  /** Present for a limit that no manifest avoids. */
  readonly runbook?: Runbook;
  /** Present if the loss of a node or a zone refutes a stated guarantee. */
  readonly placement?: Placement;
  /** For texts only: see `INTERNAL` in report/json.ts. */
  readonly internal?: { readonly notProved: NotProved };
}
