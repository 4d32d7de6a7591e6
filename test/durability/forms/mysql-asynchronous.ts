/**
 * MariaDB and MySQL with `asynchronous`, whose scripts differ only in names. Assumptions: a server numbers its binary log
 * after the highest that it finds, and a replica stops with error 1236 if the primary lacks its position.
 */
import {
  ABANDONED_REPLICA,
  leavesWritesBehind,
  openingSteps,
  openPrimary,
  primaryOf,
  reachesPrimary,
  repeatOverride,
  WRITE,
} from './fixed-primary';
import { Texts } from '../files';
import { Form, Server, Step } from '../model';

const DATA = '/var/lib/mysql/data';
/** The binary log that a replica reads. Its offset, and the size of a log, is the length of the data. */
const SOURCE = `${DATA}/model-source`;

const logOf = (server: Server): string =>
  (server.ordinal === 0 ? server.read(`${DATA}/mysql-bin.index`)?.slice(2) : server.read(SOURCE)) ?? 'mysql-bin.0';

const numberOf = (log: string): number => Number(/mysql-bin\.(\d+)$/.exec(log)?.[1]);

function describeStatus(replica: Server): string {
  const fields = {
    Sender: 1000 + replica.ordinal,
    Master_Log_File: logOf(replica),
    Read_Master_Log_Pos: replica.data.length,
    Relay_Master_Log_File: logOf(replica),
    Exec_Master_Log_Pos: replica.data.length,
  };
  return Object.entries(fields)
    .map(([name, value]) => `  ${name}: ${value}`)
    .join('\n');
}

function answers(server: Server): Texts {
  const lastLog = Math.max(...server.world.servers.map((each) => numberOf(logOf(each))));
  return {
    'now': String(1_600_000_000 + (server.ordinal === 0 ? lastLog + 1 : 0)),
    'is-open': reachesPrimary(server) ? '' : undefined,
    'threads':
      server.link === 'stopped'
        ? 'Last_IO_Error: Got fatal error 1236'
        : 'Slave_IO_Running: Yes\nSlave_SQL_Running: Yes',
    ...Object.fromEntries(server.others.map(({ name, phase }) => [`${name}.lock`, phase === 'witnesses' ? '1' : '0'])),
    ...server.askPeers((peer) => ({
      'is-closed': peer.phase === 'closed' ? '' : undefined,
      'status': peer.phase === 'serves' ? describeStatus(peer) : undefined,
    })),
  };
}

/** A closed primary leaves its placeholder again in each round. */
function numberNextLog(primary: Server): void {
  const placeholder = Object.keys(primary.files.texts).find((path) => numberOf(path) > numberOf(logOf(primary)));
  if (!placeholder) return;
  primary.write({ [placeholder]: undefined });
  if (primary.phase !== 'serves' || !leavesWritesBehind(primary)) return;
  primary.write({ [`${DATA}/mysql-bin.index`]: `./mysql-bin.${numberOf(placeholder) + 1}\n` });
}

function start(server: Server, more: Texts = {}): void {
  const { decision, effects } = server.run({ answers: { ...more, ...repeatOverride(server, `${DATA}/closed`) } });
  server.phase = decision !== 'serves' && server.ordinal === 0 ? 'closed' : decision;
  if (decision === 'serves') server.write({ '/tmp/local/donor': undefined });
  for (const [pod, log] of effects.map((effect) => effect.split(' '))) {
    const replica = pod === 'copies' ? server : server.resolve(Number(pod.at(-1)))!;
    if (pod === 'copies') server.data = primaryOf(server).data;
    else if (replica.data !== server.data) server.world.isMixed = true;
    replica.write({ [SOURCE]: log ?? logOf(primaryOf(server)) });
    replica.link = '';
  }
  if (server.ordinal === 0) numberNextLog(server);
}

/** A start of the primary closes its log, so a replica that has read more of it finds no such offset. */
function follow(replica: Server): void {
  const primary = primaryOf(replica);
  const hasLog = primary.read(`${DATA}/${logOf(replica)}`) !== undefined;
  if (hasLog && primary.data[0] !== replica.data[0]) replica.world.isMixed = true;
  if (hasLog && primary.data.startsWith(replica.data)) {
    replica.data = primary.data;
    replica.write({ [SOURCE]: logOf(primary) });
  } else {
    replica.link = 'stopped';
  }
  replica.run({ command: 'readiness' });
}

function steps(server: Server): Step[] {
  if (server.ordinal === 0) return server.phase === 'serves' ? [WRITE] : openingSteps(start);
  if (server.phase !== 'serves') return [{ label: 'runs start.sh', act: start }];
  return reachesPrimary(server) && !server.link ? [{ label: 'reads the log', act: follow }] : [];
}

export const MYSQL_ASYNCHRONOUS: Form = {
  name: 'MySQL and MariaDB, asynchronous',
  engine: 'mariadb',
  options: { asynchronous: true },
  refusals: ['primary-behind', 'take-over-waits', 'replicas-silent', 'other-history'],
  stubs: 'mysql-asynchronous.sh',
  dataFile: `${DATA}/mysql/model-data`,
  ignored: /\/data\.new\//,
  memory: /^\/tmp\/local\/(cold-start|all-answered|donor|witness)$/,
  faults: ['snapshot', 'scale'],
  answers,
  steps,
  isReady: (server) => server.phase !== 'starting' && server.phase !== 'waits' && server.passesProbe(),
  writers: openPrimary,
  settle({ servers: [primary, ...replicas] }) {
    if (primary.phase === 'serves') primary.write({ [`${DATA}/${logOf(primary)}`]: '.'.repeat(primary.data.length) });
    for (const replica of replicas) {
      if (replica.phase === 'witnesses' && (primary.phase !== 'closed' || !replica.reaches(primary)))
        replica.phase = 'waits';
    }
  },
  mutants: {
    'a primary that goes on without a replica begins a history': {
      edit: ['begin_history "$DATA"', ':'],
      faults: ABANDONED_REPLICA,
    },
    'the donor is still the one that was chosen': {
      edit: ['= "log $chosen_position" ]', '!= none ]'],
      faults: ['db-0 loses its volume', 'db-2 returns from'],
    },
    'an answer names its sender': {
      edit: ['[ "$(status_field Sender)" = "$((1000 + ${1##*-}))" ]', ':'],
      faults: ['db-0 loses its volume', 'all others lose', 'db-1 gets a pod with'],
    },
    'a primary notes its position at its start': {
      edit: ['"$size" | save "$closed"', '"$size"'],
      faults: ['db-0 returns from a snapshot'],
    },
    'a new history has new numbers': {
      edit: ['$(($(date +%s) - 1600000000))', '1'],
      faults: ['left alone', 'db-0 loses its volume'],
    },
    'a stopped replica lets the next one start': {
      edit: ['blocks() {', 'blocks() { return 1;'],
      faults: ['db-0 returns from a snapshot', 'left alone', 'db-0 returns from a snapshot'],
      isInGate: true,
    },
    'only an equal replica goes on in the new log': {
      edit: ['!= "$donor_position" ]; then continue', '= none ]; then continue'],
      faults: ['db-0 loses its volume'],
    },
  },
};
