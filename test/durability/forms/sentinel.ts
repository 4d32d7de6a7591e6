/**
 * Valkey with Sentinel, for writes that `WAIT 1` confirms. Assumptions: a Sentinel takes the view with the higher epoch,
 * and then points its server there. A majority that misses the primary promotes the eligible replica with the most data,
 * and points the others there at once, unless the old primary still runs. A restarted one has forgotten how much it has. A replaced primary is eligible
 * until it is made a replica, and reports no data either. A primary with replicas refuses writes when none is connected,
 * and its fence closes before one can return.
 *
 * `link` is the server that a replica follows, and then `up`, `eligible` (it was up), or `stale` (eligible by the script).
 * That of a primary is `fenced` while fence.sh refuses its writes.
 */
import { prefixed } from './valkey';
import { Texts } from '../files';
import { Form, Server, Step, World } from '../model';

const CONFIGURATION = '/data/sentinel.conf';
const EPOCHS_PER_HISTORY = 1_000_000;

const runs = ({ phase }: Server): boolean => phase === 'primary' || phase === 'replica' || phase === 'rejoins';
const sourceOf = ({ world, link }: Server): Server => world.servers[Number(link[3])];
const replicasOf = (primary: Server): Server[] => primary.others.filter(({ link }) => link === `${primary.name} up`);
const isAlone = (primary: Server): boolean => primary.link === 'alone';
const isFenced = (primary: Server): boolean => primary.link === 'fenced';
const historyOf = (server: Server): string => server.read('/data/first-epoch') ?? '0';

function viewOf(server: Server): { primary: Server; epoch: number } {
  const text = server.read(CONFIGURATION) ?? '';
  const primary = server.world.servers[Number(/monitor db db-(\d)/.exec(text)?.[1])];
  return { primary, epoch: Number(/config-epoch db (\d+)/.exec(text)?.[1] ?? 0) };
}

function setView(server: Server, { primary, epoch }: ReturnType<typeof viewOf>): void {
  server.write({
    [CONFIGURATION]: `sentinel monitor db ${primary.name}.db-headless 6379 2\nsentinel config-epoch db ${epoch}\n`,
  });
}

function ofPeer(peer: Server): Texts {
  if (peer.phase === 'waits') return { waits: `replica-announce-ip\n${peer.name}.db-headless` };
  if (!runs(peer)) return {};
  const { primary, epoch } = viewOf(peer);
  const isHeard = primary && peer.reaches(primary) && runs(primary);
  const flags = isHeard && primary.link !== 'late' ? 'master' : 's_down,master';
  const health = ['runid', 1, 'flags', flags, 'last-ok-ping-reply', isHeard ? 0 : 9000];
  return {
    ping: 'PONG',
    name: `${peer.name}.db-headless`,
    replication:
      peer.phase === 'primary'
        ? 'role:master'
        : `role:slave\nmaster_link_status:${peer.link.endsWith('up') ? 'up' : 'down'}\nmaster_host:${peer.link.slice(0, 4)}.db-headless\nslave_priority:${peer.link.includes(' ') ? 100 : 0}`,
    view: primary && ['ip', `${primary.name}.db-headless`, 'config-epoch', epoch, ...health].join('\n'),
  };
}

function answers(server: Server): Texts {
  const lastEpoch = Math.max(...server.world.servers.flatMap((each) => [viewOf(each).epoch, Number(historyOf(each))]));
  return {
    now: String(Math.floor(lastEpoch / EPOCHS_PER_HISTORY)),
    ...server.askPeers(ofPeer),
    ...prefixed('self', ofPeer(server)),
  };
}

function start(server: Server): void {
  const { decision } = server.run();
  const [verb, source] = decision.split(' ');
  if (verb !== 'follows') {
    server.phase = 'waits';
    return;
  }
  server.phase = { nobody: 'primary', 127: 'rejoins' }[source] ?? 'replica';
  if (server.phase === 'replica') server.link = source;
  if (server.world.replicas === 1) server.link = 'alone';
  server.run({ container: 'sentinel' });
  setView(server, viewOf(server));
  if (server.phase === 'primary') allowElection(server);
}

function rejoin(server: Server): void {
  const [effect] = server.run({ command: ['sh', '/pinned-scripts/rejoin.sh'], answers: { rounds: '3' } }).effects;
  if (!effect) return;
  server.link = /db-\d/.exec(effect)?.[0] ?? '';
  server.phase = server.link ? 'replica' : 'primary';
}

function allowElection(server: Server, primaryTimeout = 300): boolean {
  return (
    server.run({ command: ['sh', '/pinned-scripts/allow-election.sh', String(primaryTimeout)] }).effects.length > 0
  );
}

function replicate(replica: Server): void {
  const source = sourceOf(replica);
  if (source.phase === 'primary' && replica.reaches(source)) {
    replica.data = source.data;
    replica.link = `${source.name} up`;
    if (!isFenced(source)) source.link = '';
    allowElection(replica);
  } else if (replica.link === source.name && allowElection(replica)) {
    replica.link += ' stale';
  }
}

function gossip(server: Server): void {
  for (const other of server.others) {
    if (runs(other) && server.reaches(other) && viewOf(other).epoch > viewOf(server).epoch)
      setView(server, viewOf(other));
  }
  const { primary } = viewOf(server);
  if (
    primary === server ||
    primary.phase !== 'primary' ||
    !server.reaches(primary) ||
    server.link.startsWith(primary.name)
  )
    return;
  if (server.phase === 'rejoins') return;
  server.link =
    server.phase === 'replica' ? `${primary.name}${server.link.slice(4).replace('up', 'eligible')}` : primary.name;
  server.phase = 'replica';
}

function elect(candidate: Server): void {
  const { world } = candidate;
  const { primary, epoch } = viewOf(candidate);
  const voters = world.servers.filter((each) => runs(each) && candidate.reaches(each));
  const isMissed = !candidate.reaches(primary) || primary.phase !== 'primary';
  if (!isMissed || voters.length < 2 || voters.some((each) => viewOf(each).epoch !== epoch)) return;
  const eligible = voters.filter(({ phase, link }) => phase === 'primary' || /eligible|stale/.test(link));
  const ranked = eligible.filter(({ link }) => link.endsWith('eligible'));
  if (!eligible.includes(candidate) || ranked.some(({ data }) => data.length > candidate.data.length)) return;
  // The manual names the limit: the election cannot count a replica that is away or has restarted, or a former primary.
  world.keepOnly(eligible.filter((each) => each === candidate || each.phase === 'replica'));
  world.serveOnly([candidate]);
  candidate.phase = 'primary';
  candidate.link = '';
  const next = Math.max(...world.servers.map((each) => viewOf(each).epoch)) + 1;
  for (const voter of voters) setView(voter, { primary: candidate, epoch: next });
  // A replica can hear from the old primary again before a Sentinel points it to the new one.
  if (primary.phase !== 'primary') voters.forEach(gossip);
}

const takesWrites = (server: Server): boolean =>
  server.phase === 'primary' && !isFenced(server) && (isAlone(server) || replicasOf(server).length > 0);

function write(primary: Server): void {
  if (takesWrites(primary)) primary.world.acknowledge([primary, ...replicasOf(primary)]);
}

/** Runs the rounds of fence.sh behind a closed fence. */
function tendFence(primary: Server): void {
  const followers = replicasOf(primary).map((_, index) => `slave${index}:state=online,lag=0`);
  const writes = ['min-replicas-to-write', 1_000_001, 'min-replicas-max-lag', 1, 'role:master', ...followers];
  if (followers.length === 0) return;
  // It reads no other file, so states that differ only in those share a run.
  const bare = primary.world.copy().servers[primary.ordinal];
  bare.files = primary.files.map((text, path) => (path === '/data/first-epoch' ? text : undefined));
  const { effects } = bare.ask({
    command: ['sh', '/pinned-scripts/fence.sh'],
    answers: { ...answers(primary), 'self.writes': writes.join('\n') },
  });
  if (effects.includes('self config set min-replicas-to-write 1')) primary.link = '';
}

const GIVE_UP_WAITING: Step = {
  label: 'has waited five minutes for its primary',
  kind: 'last resort',
  act(replica) {
    // A primary that is back with its data must not need this.
    const { primary } = viewOf(replica);
    if (primary.data && runs(primary) && replica.reaches(primary)) return;
    if (replica.link === sourceOf(replica).name && allowElection(replica, 0)) replica.link += ' stale';
  },
};

const TURN_LATE: Step = {
  label: 'counts as down, after 25 seconds as a replica',
  act: (server) => (server.link = 'late'),
};

function steps(server: Server): Step[] {
  if (!runs(server)) return [{ label: 'runs start.sh', act: start }];
  const hears: Step = { label: 'hears the other Sentinels', act: gossip };
  if (server.phase === 'rejoins')
    return [{ label: 'asks whether it is still the primary', act: rejoin }, hears, TURN_LATE];
  const wins: Step = { label: 'is elected', act: elect };
  if (isFenced(server)) return [{ label: 'asks whether it may open its fence', act: tendFence }, wins, hears];
  if (server.phase === 'primary') return [{ label: 'takes a write', act: write }, wins, hears];
  return [{ label: 'calls its primary', act: replicate }, wins, hears, GIVE_UP_WAITING];
}

function settle({ servers }: World): void {
  for (const replica of servers.filter(({ link }) => link.endsWith('up'))) {
    const source = sourceOf(replica);
    if (source.phase !== 'primary' || !replica.reaches(source)) replica.link = `${source.name} eligible`;
  }
  for (const primary of servers.filter(({ phase }) => phase === 'primary')) {
    if (!isAlone(primary) && replicasOf(primary).length === 0) primary.link = 'fenced';
  }
}

const MAIN = '\nif [ -e "$DATA/primary" ]; then\n';

export const SENTINEL: Form = {
  name: 'Valkey with Sentinel',
  engine: 'valkey',
  refusals: ['no-successor', 'sentinels-silent', 'last-server-empty'],
  stubs: 'valkey.sh',
  loops: {
    'rejoin.sh': {
      script: 'start.sh',
      before: MAIN,
      call: 'view=$(saved_view | grep " $me ") || true; rejoin "${view%% *}"',
    },
    'fence.sh': {
      script: 'start.sh',
      before: MAIN,
      call: 'set +e; date() { echo "$time"; }; time=0; begin_fence 1; is_closed=yes; for time in 1 4; do tend_fence; done',
    },
    'allow-election.sh': {
      script: 'start.sh',
      before: MAIN,
      call: 'primary_timeout=$1; allow_election "$(cat "$DATA/primary")" 0',
    },
  },
  dataFile: '/data/model-data',
  ignored: /\/(server\.conf|awaits-restore)$/,
  memory: /^\/dev\/shm\/join$/,
  faults: ['scale'],
  answers,
  steps,
  isReady: ({ phase, link }) => (phase === 'primary' && link !== 'fenced') || link.endsWith('up'),
  writers: ({ servers }) => servers.filter(takesWrites).map((primary) => [primary]),
  settle,
  // "Delete the claims of removed servers before they return": two of them are a majority.
  isExposed: ({ servers }) =>
    servers.some((each) => isAlone(each) || (each.data && historyOf(each) !== historyOf(servers[0]))),
  // "No majority is left, and a server stays closed."
  needsJudgement: ({ servers }) =>
    servers.some(({ refusal }) => refusal) && servers.filter(({ data }) => !data).length > 1,
  knownFault: {
    title: 'servers that return with their old PVCs elect no second primary',
    withoutExcuse: { isExposed: undefined },
    faults: ['db-0 loses its pod', 'left alone', 'db-0 is cut off'],
    symptom: /(TWO|BEHIND):/,
  },
  mutants: {
    'a primary that returns waits for its confirmation': {
      edit: ['[ "$decision" != confirmed ]', 'false'],
      faults: ['db-0 is cut off'],
    },
    'no Sentinel counts twice': {
      edit: ['[ "$1" = 127.0.0.1 ] || send_command', 'true || send_command'],
      faults: [
        'db-0 loses its pod',
        'db-1 loses its volume',
        'db-2 loses its pod',
        'db-0 gets a pod with the address that DNS has for db-2',
      ],
    },
    'data of an earlier history win no election': {
      edit: ['[ "$(first_epoch)" != "$former_epoch" ]', 'false'],
      faults: ['db-0 loses its volume', 'left alone', 'db-0 loses its volume'],
    },
    'a new Sentinel begins with the epoch of its primary': {
      edit: ['| save "$DATA/joined-epoch"', ''],
      faults: ['db-0 is cut off', 'db-2 loses its volume', 'db-1 loses its volume'],
    },
    'an empty server hears a voter of each election': {
      edit: ['&& !may_ignore_silent', '&& 0'],
      faults: ['db-0 is cut off', 'db-1 loses its volume', 'db-2 loses its pod'],
    },
    'a former primary resumes if nobody can replace it': {
      edit: ['NF < 3 { next }', 'NF < 3 { next } /s_down/ { is_contested = silent = 1 }'],
      faults: ['all others lose'],
    },
    'a server counts the saved view of its own Sentinel': {
      edit: ['query_views "$(saved_view)"', 'query_views ""'],
      faults: ['db-0 loses its pod', 'all others lose'],
    },
    'an answer names its sender': {
      edit: ['| grep -qxF "$1"; }', '| grep -q .; }'],
      faults: ['db-0 loses its volume', 'db-1 loses its volume', 'db-2 loses its pod', 'DNS has for db-2'],
    },
    'a founder waits until all are new': {
      edit: ['&& waiting == peers', ''],
      faults: ['db-0 loses its volume', 'all others lose'],
    },
    'a server that was left alone begins a history': {
      edit: ['echo "$(($(date +%s) * epochs_per_history))" | save', ':'],
      faults: ['db-0 loses its pod', 'left alone'],
    },
    'a server of an earlier history sets its data aside': {
      edit: ['set_aside "$history"', ':'],
      faults: ['db-0 loses its pod', 'left alone'],
    },
    'a restarted replica sets its data aside before an election': {
      edit: ['set_aside "$(date +%s)"', ':'],
      faults: ['db-1 loses its pod', 'all others lose', 'db-0 loses its volume'],
    },
  },
};
