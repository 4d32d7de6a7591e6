/**
 * Steps around a script that runs in the old pods and in the new ones: `bash -s ACTION`. Its action `inventory` prints
 * the objects that have to stay.
 */
import type { Step } from '../../../advice/step';
import type { ChartWorkload } from '../../release/chart-workload';
import { execFile } from '../../steps/exec';

export class Inventory {
  /** @param contents names what the script prints, such as `the queues and users` */
  constructor(
    private readonly server: ChartWorkload,
    private readonly file: string,
    private readonly contents: string,
  ) {}

  public run(action: string, pod = this.server.target): string {
    return execFile(this.server, this.file, { pod }, `bash -s ${action}`);
  }

  public record(): Step {
    return {
      words: `Record ${this.contents}.`,
      commands: [`inventory=$(${this.run('inventory')})`, 'printf \'%s\\n\' "$inventory" > inventory.txt'],
    };
  }

  /** @param first another check, such as of the members */
  public proof(pod: string, first?: Step): Step {
    return {
      words:
        `Check that ${first ? `${first.words}, and that ` : ''}${this.contents} are the recorded ones. ` +
        'The only differences may be changes that your applications have made since.',
      commands: [
        ...(first?.commands ?? []),
        `inventory=$(${this.run('inventory', pod)})`,
        'printf \'%s\\n\' "$inventory" | diff inventory.txt -',
      ],
    };
  }
}
