/** The checks around the takeover of MariaDB and MySQL. They run in the old pods and in the new ones. */
import type { Product } from './settings';
import { shellWord } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import type { ChartWorkload } from '../../release/chart-workload';
import { execFile, orSay } from '../../steps/exec';
import { requireSameServer, type User } from '../shared/same-server';

export const SCRIPT = 'mysql.sh';

/** Settings that change what applications store or read, and those without which the server refuses its folder. */
const COMPARED = [
  'character_set_server',
  'collation_server',
  'sql_mode',
  'time_zone',
  'max_allowed_packet',
  'explicit_defaults_for_timestamp',
  'log_bin',
  'lower_case_table_names',
  'innodb_page_size',
];

export interface Expected {
  readonly product: Product;
  readonly version: string;
  readonly user: User;
  readonly dataPath: string;
  readonly configuration: { readonly [name: string]: string };
}

/** The client reads the password from a variable, so that it is in no list of processes. */
export function script({ product, version, user, dataPath, configuration }: Expected): string {
  const prefix = product.toUpperCase();
  const { lower_case_table_names: lowerCase = '0' } = configuration;
  return String.raw`# Runs in a pod of the database: bash -s check | inventory | position | replica | administrator
set -eo pipefail
password() { if [ -f "$(printenv "$1_FILE")" ]; then cat "$(printenv "$1_FILE")"; else printenv "$1"; fi; }
export MYSQL_PWD="$(password ${prefix}_ROOT_PASSWORD || password ${prefix}_MASTER_ROOT_PASSWORD || password PASSWORD)"
sql() { ${product} -u root --default-character-set=utf8mb4 -NB "$@" < /dev/null; }
replication() {
  sql --column-names -E -e 'SHOW REPLICA STATUS' 2> /dev/null || sql --column-names -E -e 'SHOW SLAVE STATUS'
}

check() {
  folder=$(sql -e 'SELECT @@datadir')
  if [ "${'$'}{folder%/}" != ${shellWord(dataPath)} ]; then
    echo "The data are in $folder, not in ${dataPath}." >&2; exit 1
  fi
${requireSameServer(version, "$(sql -e 'SELECT VERSION()')", user)}
  if [ "$(sql -e 'SELECT @@lower_case_table_names')" != ${shellWord(lowerCase.replace(/^ON$/, '1'))} ]; then
    echo 'The input lacks the lower_case_table_names of the server. Add it to my.cnf there, and run adopt again.' >&2
    exit 1
  fi
  if [ -n "$(replication)" ]; then
    echo 'This server is itself a replica, so another one may have newer data.' >&2; exit 1
  fi
  if [ -n "$(sql -e "SELECT 1 FROM information_schema.plugins
    WHERE plugin_name RLIKE 'key_management|keyring_(file|okv|aws|vault)'")" ]; then
    echo 'The server encrypts its data, and the new servers would not have the keys.' >&2; exit 1
  fi
}

# Without the accounts that the construct may add. It writes the hash of root's password in lower case.
inventory() {
  sql -e "SELECT 'table', table_schema, table_name, table_type, engine, table_collation FROM information_schema.tables
      WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys');
    SELECT 'routine', routine_schema, routine_name FROM information_schema.routines WHERE routine_schema != 'sys';
    SELECT 'account', user, host, plugin, LEFT(SHA2(UPPER(authentication_string), 256), 2) FROM mysql.user
      WHERE user NOT IN ('replicator', 'nobody', 'mysql', 'mysql.local');
    SHOW GLOBAL VARIABLES WHERE variable_name IN (${COMPARED.map((name) => `'${name}'`).join(', ')})" | LC_ALL=C sort
}

# It grows with each write, so it shows that a folder is no older copy.
position() { sql -r -e 'SHOW ENGINE INNODB STATUS' | sed -n 's/^Log sequence number *\([0-9]*\).*/\1/p'; }

replica() {
  for try in $(seq 60); do
    status=$(replication)
    if [ "$(grep -c '_Running: Yes' <<< "$status")" = 2 ]; then return; fi
    sleep 1
  done
  echo "$HOSTNAME does not follow the primary:" >&2
  grep -E '_Running:|_(IO|SQL)_Error:' <<< "$status" >&2
  exit 1
}

# The scripts of Engine.mariadb log in as the system user of the official image.
administrator() {
  sql -e 'CREATE USER IF NOT EXISTS mysql@localhost IDENTIFIED VIA unix_socket;
    GRANT ALL ON *.* TO mysql@localhost WITH GRANT OPTION'
}

"$1"
`;
}

/** Runs a function of the script. */
export const run = (server: ChartWorkload, action: string, pod?: string, container?: string): string =>
  execFile(server, SCRIPT, { pod, container }, `bash -s ${action}`);

/** The steps before the servers stop. */
export const checks = (primary: ChartWorkload): Step[] => [
  {
    words: 'Check that root can log in, and that the server has the version, user and folder of the input.',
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
    orSay(
      `test "$(${run(primary, 'position', undefined, container)})" -ge "$(cat position.txt)"`,
      'The log is behind the recorded position, so this is an older copy of the data.',
    ),
    `${run(primary, 'inventory', undefined, container)} | diff inventory.txt -`,
  ],
});
