import type { Source } from './code-window';
import type { Palette } from './palette';
import { visible } from './safe';
import type { FailOn } from '../../manifest/diagnostic';
import { EXIT } from '../../manifest/exit-code';
import type { SetReport } from '../../prove/report';

export interface TextOptions {
  /** Gives the lines of a file, so that findings can show them. @default - findings show no code */
  readonly source?: Source;
  /** @default - no colours */
  readonly palette?: Palette;
  /** Which findings fail the run, and are therefore shown in full. @default 'avoidable' */
  readonly failOn?: FailOn;
  /**
   * Gives the command that replays tokens, such as `npx cdk8s-stateful replay dist/`, for all manifests or one unit.
   * @default - only the token is shown
   */
  readonly replay?: (unit?: string) => string;
  /** Shows every guarantee, scenario and state count. @default false */
  readonly verbose?: boolean;
  /** Adds the limits that no manifest avoids, with the commands for them. @default false */
  readonly runbook?: boolean;
  /**
   * Whether the input is a whole repository. Its sets that pass are then told together, as are the sets of several
   * units.
   * @default false
   */
  readonly isRepository?: boolean;
  /** Leaves out the sets that pass, for the message of a failing test. @default false */
  readonly onlyFailures?: boolean;
}

/** The colour of the line with the exit code. */
export const exitColour = (exitCode: number, { good, doubtful, bad }: Palette): ((text: string) => string) => {
  if (exitCode === EXIT.passed) return good;
  return exitCode === EXIT.inconclusive ? doubtful : bad;
};

export const ONE_SHARD = 'This is one shard: `merge` answers for the whole run.';

/** The command that replays a token of this set, which is one of `sets`. */
export const replayOf = (
  { namespace, name, unit }: SetReport,
  sets: readonly SetReport[],
  replay: TextOptions['replay'],
): string | undefined => replay && visible(`${replay(unit)}${sets.length > 1 ? ` --set ${namespace}/${name}` : ''}`);
