/**
 * Steps around a script that runs in the old pods and in the new ones: `bash -s ACTION`. Its action `positions` prints
 * lines with a name and a number. Each name has to stay, and its number can only grow, as the offset of a log does.
 */
import { shellWord } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import type { ChartWorkload } from '../../release/chart-workload';
import { execFile } from '../../steps/exec';
import { scriptFile } from '../../steps/script';
import type { EngineSteps } from '../adopter';

interface Positions {
  readonly file: string;
  readonly script: string;
  /** The words of the step that runs the action `check` in every pod. */
  readonly check: string;
  /** Names what the action `positions` prints, such as `the offsets of all partitions`. */
  readonly contents: string;
  /** Whether the first pod answers for the whole cluster. @default - each pod is asked */
  readonly asksOne?: true;
}

const COMPARE = 'at-least.awk';

export function positionSteps(servers: readonly ChartWorkload[], positions: Positions): EngineSteps {
  const { file, script, check, contents, asksOne } = positions;
  const pods = servers.flatMap((server) =>
    server.pods.map((pod) => ({
      run: (action: string): string => execFile(server, file, { pod }, `bash -s ${action}`),
      record: shellWord(`${pod}.txt`),
    })),
  );
  const asked = asksOne ? pods.slice(0, 1) : pods;
  const checks: Step[] = [
    { words: check, commands: pods.map(({ run }) => run('check')) },
    {
      words: `Record ${contents}.`,
      commands: asked.flatMap(({ run, record }) => [`found=$(${run('positions')})`, `echo "$found" > ${record}`]),
    },
  ];
  const proof: Step = {
    words:
      `Check that ${contents} are the recorded ones, or later. Only what your applications have deleted since may ` +
      'be missing.',
    commands: asked.map(({ run, record }) => `${run('positions')} | awk -v recorded=${record} -f ${COMPARE}`),
  };
  return {
    forth: { checks, proof },
    back: { proof },
    files: { [file]: script, [COMPARE]: scriptFile('engines/shared/at-least.awk') },
  };
}
