/** The checks around the takeover of MariaDB and MySQL. They run in the old pods and in the new ones. */
import type { Product } from './settings';
import type { Step } from '../../../advice/step';
import type { ChartWorkload } from '../../release/chart-workload';
import { execFile, withFailureMessage } from '../../steps/exec';
import { scriptFile } from '../../steps/script';
import type { User } from '../shared/same-server';

export const SCRIPT = 'mysql.sh';

export interface Expected {
  readonly product: Product;
  readonly version: string;
  readonly user: User;
  readonly dataPath: string;
  readonly configuration: { readonly [name: string]: string };
}

/** The script whose functions `run` calls. */
export function checksScript({ product, version, user, dataPath, configuration }: Expected): string {
  const { lower_case_table_names: lowerCase = '0' } = configuration;
  return scriptFile('engines/mysql/checks.sh', {
    client: product,
    prefix: product.toUpperCase(),
    version,
    user: user.user,
    data: dataPath,
    lower_case_table_names: lowerCase.replace(/^ON$/, '1'),
  });
}

/** Runs a function of the script. */
export const run = (server: ChartWorkload, action: string, pod?: string, container?: string): string =>
  execFile(server, SCRIPT, { pod, container }, `bash -s ${action}`);

/** The steps before the servers stop. */
export const checks = (primary: ChartWorkload): Step[] => [
  {
    words: 'Check that root can log in, and that the server has the version, user and directory of the input.',
    commands: [run(primary, 'check')],
  },
  {
    words: 'Record the tables, accounts and settings, and the position in the log of InnoDB.',
    commands: [
      `inventory=$(${run(primary, 'inventory')})`,
      `position=$(${run(primary, 'position')})`,
      'printf \'%s\\n\' "$inventory" > inventory.txt',
      'echo "$position" > position.txt',
    ],
  },
];

/** @param replicas the pods that have to follow the primary */
export const proof = (primary: ChartWorkload, container: string, replicas: readonly string[]): Step => ({
  words:
    `Check that ${replicas.length > 0 ? 'the replicas follow the primary, that ' : ''}the log goes on from the ` +
    'recorded position, and that the tables, accounts and settings are the recorded ones. ' +
    'The only differences may be changes that your applications have made since.',
  commands: [
    ...replicas.map((pod) => run(primary, 'replica', pod, container)),
    withFailureMessage(
      `test "$(${run(primary, 'position', undefined, container)})" -ge "$(cat position.txt)"`,
      'The log is behind the recorded position, so this is an older copy of the data.',
    ),
    `${run(primary, 'inventory', undefined, container)} | diff inventory.txt -`,
  ],
});
