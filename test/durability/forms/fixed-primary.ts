import { Texts } from '../files';
import { Mutant, Server, Step, World } from '../model';

export const primaryOf = ({ world }: Server): Server => world.servers[0];
export const openPrimary = ({ servers }: World): Server[][] => (servers[0].phase === 'serves' ? [[servers[0]]] : []);
export const reachesPrimary = (server: Server): boolean =>
  primaryOf(server).phase === 'serves' && server.reaches(primaryOf(server));

/** Only then does a new history change the order of the servers, so forms leave out the others. */
export const leavesWritesBehind = ({ data, others }: Server): boolean =>
  others.some((other) => other.data[0] === data[0] && !data.startsWith(other.data));

export const ABANDONED_REPLICA = ['db-0 returns from a snapshot', 'rm ', 'db-0 loses its volume'];

/** Each round starts the script anew, which closes the primary again. So an override is repeated while it waits. */
export function repeatOverride(primary: Server, closedFile: string): Texts {
  const isOverridden = primary.phase === 'closed' && primary.read(closedFile) === undefined;
  return isOverridden ? { rounds: '1', deleted: closedFile } : {};
}

export const WRITE: Step = { label: 'takes a write', act: (primary) => primary.world.acknowledge([primary]) };

/**
 * The steps of a primary that is not open yet. The manual names one limit: a primary from a snapshot that has seen no
 * newer replica does not wait for a silent one if another has answered at its start, or after a time limit.
 */
export function openingSteps(start: (primary: Server, answers: Texts) => void): Step[] {
  const act = (isTimeUp: boolean) => (primary: Server) => {
    const { world } = primary;
    const answering = primary.others.filter(
      (each) => each.phase === 'serves' && primary.resolve(each.ordinal) === each,
    );
    const hadClients = primary.data.includes('a');
    const mayGoOn =
      hadClients && !primary.hasSeenNewer && (isTimeUp || (primary.phase !== 'closed' && answering.length > 0));
    start(primary, isTimeUp ? { waited: '100' } : {});
    if (primary.phase === 'serves') {
      if (mayGoOn) world.serveOnly([primary, ...answering]);
      primary.hasSeenNewer = false;
    } else if (hadClients && ['primary-behind', 'take-over-waits'].includes(primary.refusal?.id ?? '')) {
      primary.hasSeenNewer = true;
    }
  };
  return [
    { label: 'runs start.sh', act: act(false) },
    { label: 'has waited until its time limit', act: act(true), kind: 'last resort' },
  ];
}

export const hasTwoDatabases = ({ servers }: World): boolean => servers[0].refusal?.id === 'replicas-differ';

/** The guards of shared/fixed-primary.sh and shared/replicas.sh. */
export const SHARED_MUTANTS: { readonly [guard: string]: Mutant } = {
  'a replica with more data keeps the primary closed': {
    edit: ['if [ -n "$ahead" ]; then', 'if false; then'],
    faults: ['db-0 loses its volume'],
  },
  'a new primary waits for each replica': {
    edit: ['if is_new || [ -e "$closed.behind" ]', 'if [ -e "$closed.behind" ]'],
    faults: ['db-1 loses its volume', 'db-2 is cut off', 'db-0 loses its volume'],
  },
  'a primary remembers that it was behind': {
    edit: ['touch "$closed.behind"', ':'],
    faults: ['db-0 returns from a snapshot', 'db-2 loses its pod'],
  },
  'a primary waits if no replica runs': {
    edit: ['touch "$memory/cold-start"', ':'],
    faults: ['db-0 returns from a snapshot', 'all others lose'],
  },
  'a take-over waits for each replica': {
    edit: ['can_choose_donor() {', 'can_choose_donor() { silent='],
    faults: ['db-2 is cut off', 'db-0 loses its volume'],
  },
  'a take-over copies the most recent replica': {
    edit: ['sort | tail -n 1 | sed', 'sort | head -n 1 | sed'],
    faults: ['db-0 loses its volume'],
  },
  'a closed primary lets the replicas start': {
    edit: ['probe_closed() {', 'probe_closed() { [ ! -e "$closed.behind" ] || exit 1'],
    faults: ['db-0 loses its volume', 'all others lose'],
  },
};
