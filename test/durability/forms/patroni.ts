/**
 * PostgreSQL with failover. Assumptions about Patroni: with its store, it promotes only a member that has each
 * acknowledged write, and the last timeline. Without one, it promotes any member that has data, to a new timeline.
 * It rewinds or copies all others. In strict mode, which three servers have, the primary acknowledges a write only
 * together with a standby that follows it: postgresql/strict-mode.suite.ts.
 */

import { Texts } from '../files';
import { Form, Server, Step } from '../model';
import { loseAllPods } from '../moves';

const PGDATA = '/var/lib/postgresql/data/pgdata';

const timelineOf = ({ data }: Server): number => data.split(/[A-Z]/).length;

const SEGMENT = `${PGDATA}/pg_wal/${'0'.repeat(23)}1`;

/** Positions are given by rank, around the 5 of the server that asks. */
function podOf(peer: Server, asker: Server): object[] {
  const { name, phase, link, data, world } = peer;
  // The pod of a lost node may still be listed, with its last status.
  const role = phase ? { primary: 'primary', runs: data ? 'replica' : 'uninitialized' }[phase] : 'primary';
  if (!phase && (world.store || world.isFounding)) return [];
  const position = link.replace(
    /5$/,
    String(5 + Math.sign(timelineOf(peer) - timelineOf(asker) || data.length - asker.data.length)),
  );
  const annotations = {
    'status': role && JSON.stringify({ role }),
    'cdk8s-stateful/wal-position': position || undefined,
  };
  return [{ metadata: { name, annotations } }];
}

function answers(server: Server): Texts {
  const config = { metadata: { name: 'db-config', annotations: { initialize: 'yes' } } };
  return {
    'pods': JSON.stringify({ items: server.others.flatMap((peer) => podOf(peer, server)) }),
    'configmaps': JSON.stringify({ items: server.world.store ? [config] : [] }),
    'last-record': 'rmgr: Heap len (rec/tot): 1/1, tx: 1, lsn: 0/5, prev 0/0',
  };
}

/** `link` is the annotation with the position. */
function prepare(server: Server): void {
  const { decision, effects } = server.run({ container: 'prepare' });
  server.link = effects.at(-1)?.replace('None', '') ?? server.link;
  server.phase = decision === 'exits 0' ? 'runs' : 'waits';
}

function setData(server: Server, data: string): void {
  server.data = data;
  server.write({ [SEGMENT]: '', [`${PGDATA}/PG_VERSION`]: '17', [`${PGDATA}/patroni.dynamic.json`]: '' });
}

function runPatroni(server: Server): void {
  const { world } = server;
  const primary = server.others.find(({ phase }) => phase === 'primary');
  if (primary) {
    // The manual names the limit: Patroni rewinds a member that an administrator has given up.
    if (server.data && !primary.data.startsWith(server.data)) world.kept = world.served;
    setData(server, primary.data);
    return;
  }
  if (world.servers.every(({ data }) => !data)) server.run({ command: ['sh', '/pinned-scripts/report.sh'] });
  const hasAll = [...world.served].every((letter) => server.data.includes(letter));
  const isOnOldTimeline = server.others.some((other) => timelineOf(other) > timelineOf(server));
  if (!server.data || (world.store && (!hasAll || isOnOldTimeline))) return;
  setData(server, world.store ? server.data : server.data + world.unused('TUVW'));
  server.phase = 'primary';
  world.store = 'initialized';
}

function loseStore(server: Server): void {
  loseAllPods(server);
  server.world.store = '';
}

/** Patroni can have chosen any standby that follows the primary. Without one, commits wait. */
function writes(primary: Server): Step[] {
  const standbys = primary.others.filter(
    (other) => other.phase === 'runs' && primary.reaches(other) && other.data === primary.data,
  );
  return standbys.map(({ name, ordinal }) => ({
    label: `takes a write, which ${name} confirms`,
    act: (next) => next.world.acknowledge([next, next.world.servers[ordinal]]),
  }));
}

function steps(server: Server): Step[] {
  if (server.world.cutOff === server.ordinal) return [{ label: 'cannot reach the API server', act: () => {} }];
  const fault: Step = { label: 'and all others lose their pods and ConfigMaps', act: loseStore, kind: 'fault' };
  if (server.phase === 'runs') return [{ label: 'runs Patroni', act: runPatroni }, fault];
  if (server.phase === 'primary') return [...writes(server), fault];
  return [{ label: 'runs member.py', act: prepare }, fault];
}

export const PATRONI: Form = {
  name: 'PostgreSQL with failover',
  engine: 'postgresql',
  refusals: ['members-silent', 'no-primary-to-copy'],
  stubs: 'postgresql.sh',
  loops: { 'report.sh': { script: 'watch-member.sh', before: "last_segment=''", call: 'report_missing_primary' } },
  dataFile: `${PGDATA}/model-data`,
  ignored: /postgresql\.conf$/,
  memory: /^\/run\/replication\/first$/,
  faults: [],
  answers,
  steps,
  isReady: ({ phase }) => phase === 'runs' || phase === 'primary',
  writers: ({ servers }) => servers.filter(({ phase }) => phase === 'primary').map((primary) => [primary]),
  settle(world) {
    const { servers, cutOff } = world;
    // member.py uses no names.
    world.staleName = undefined;
    if (cutOff !== undefined && servers[cutOff].phase === 'primary') servers[cutOff].phase = 'runs';
  },
  mutants: {
    'the status of a pod alone shows no primary': {
      edit: ['has_store() and any(', 'any('],
      faults: ['ConfigMaps'],
    },
    'without the store, members compare their WAL': {
      edit: ['if not has_store():', 'if False:'],
      faults: ['ConfigMaps'],
    },
    'the first member waits for each other one': {
      edit: ['(not silent_members() or OVERRIDE.exists())', 'True'],
      faults: ['ConfigMaps'],
    },
    'the most recent member goes first': {
      edit: ['(position, POD) < (own, name)', 'POD < name'],
      faults: ['db-0 loses its pod', 'ConfigMaps'],
    },
  },
};
