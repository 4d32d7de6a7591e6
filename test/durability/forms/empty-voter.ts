/** The two engines with shared/empty-voter.sh. */
import { hasLeader, voting } from './voters';
import { Engine } from '../../../src';
import { Form, Server } from '../model';

const answers = (server: Server) => ({
  rounds: server.data ? '1' : '0',
  ...server.askPeers((peer) => ({
    'announced': peer.read('/tmp/announced'),
    'port-2888': peer.phase === 'leads' ? '' : undefined,
    'port-9092': hasLeader(peer) ? '' : undefined,
  })),
});

/** Further assumption: with `db.autocreate=false`, a server without data votes only if it finds the file `initialize`. */
function startZooKeeper(server: Server): void {
  if (server.run().decision === 'waits') {
    server.phase = 'waits';
    return;
  }
  server.phase = server.data || server.read('/datalog/initialize') !== undefined ? 'votes' : 'listens';
  server.write({ '/datalog/initialize': undefined });
}

export const ZOOKEEPER: Form = {
  ...voting(startZooKeeper, { '/data/version-2/currentEpoch': '1', '/datalog/version-2/log.1': '' }),
  name: 'ZooKeeper',
  engine: Engine.zookeeper({ version: '3.9' }),
  dataFile: '/data/model-data',
  ignored: /\/(myid|ensemble-size)$/,
  memory: /^\/tmp\/announced$/,
  answers,
  isReady: ({ phase }) => phase !== 'starting',
  mutants: {
    'an answer names its sender': {
      edit: ['[ "$answer" != "empty $peer" ]', '[ -z "$answer" ]'],
      faults: ['db-0 loses its volume', 'db-1 loses its volume', 'db-2 loses its pod', 'DNS has for db-2'],
    },
    'silence is not emptiness': {
      edit: ['{ [ -z "$unknown" ] && may_found; }', 'true'],
      faults: ['db-0 loses its volume', 'db-1 loses its volume'],
    },
  },
};

/** Further assumption: the port for clients is open only while a server follows the leader. */
function startKafka(server: Server): void {
  server.phase = server.run().decision === 'waits' ? 'waits' : 'votes';
}

export const KAFKA: Form = {
  ...voting(startKafka, { '/var/lib/kafka/data/log/__cluster_metadata-0/0.log': '1' }),
  name: "Kafka's controllers",
  engine: Engine.kafka({ version: '4.1.0' }),
  dataFile: '/var/lib/kafka/data/model-data',
  ignored: /\/controllers$/,
  memory: /^\/tmp\/(announced|vote)$/,
  answers,
  isReady: hasLeader,
  mutants: {
    'an empty voter waits for a leader': {
      edit: ['is_open "$each" 9092 || return 1', ':'],
      faults: ['db-0 loses its volume', 'db-1 loses its volume'],
    },
  },
};
