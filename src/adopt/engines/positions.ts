/**
 * Steps around a script that runs in the old pods and in the new ones: `bash -s ACTION`. Its action `positions` prints
 * lines with a name and a number. Each name has to stay, and its number can only grow, as the offset of a log does.
 */
import { shellWord } from '../../prove/format';
import type { Server } from '../server';
import { execFile } from '../shell';
import type { Step } from '../takeover';

export interface Place {
  readonly server: Server;
  readonly pod: string;
}

const COMPARE = 'at-least.awk';

export const POSITION_FILES = {
  [COMPARE]: `# Fails unless the input has each name of the file "recorded", with the same or a higher number.
{ now[$1] = $2 }
END {
  while ((getline < recorded) > 0) {
    count++
    if (!($1 in now) || now[$1] + 0 < $2 + 0) { print recorded ": missing or behind: " $0; failed = 1 }
  }
  if (!count) print recorded " is missing or empty."
  exit failed || !count
}
`,
};

export const everyPod = (servers: readonly Server[]): Place[] =>
  servers.flatMap((server) => server.pods.map((pod) => ({ server, pod })));

export class Positions {
  /** @param contents names what the script prints, such as `the offsets of all partitions` */
  constructor(
    private readonly places: readonly Place[], private readonly file: string, private readonly contents: string,
  ) {}

  public run(action: string, { server, pod }: Place): string {
    return execFile(server, this.file, { pod }, `bash -s ${action}`);
  }

  public record(): Step {
    return {
      words: `Record ${this.contents}.`,
      commands: this.places.flatMap((place) => [`found=$(${this.run('positions', place)})`, `echo "$found" > ${recordOf(place)}`]),
    };
  }

  public proof(): Step {
    return {
      words: `Check that ${this.contents} are the recorded ones, or later. Only what your applications have deleted since may be missing.`,
      commands: this.places.map((place) => `${this.run('positions', place)} | awk -v recorded=${recordOf(place)} -f ${COMPARE}`),
    };
  }
}

const recordOf = ({ pod }: Place): string => shellWord(`${pod}.txt`);
