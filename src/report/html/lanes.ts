import type { Lane, LaneState } from './view';
import type { ClaimLine, NodeLine, PodState, Snapshot, Timeline } from '../../prove/timeline';
import { linear } from '../../manifest/linear';

/** One lane for each object that exists at any moment of the run, in a fixed order. */
export function lanesOf({ start, steps }: Timeline): Lane[] {
  const all = [start, ...steps.map(({ after }) => after)];
  const named = (group: Lane['group'], of: (snapshot: Snapshot) => readonly { readonly name: string }[]): Lane[] =>
    [...new Set(all.flatMap((snapshot) => of(snapshot).map(({ name }) => name)))]
      .sort(byNumber)
      .map((name) => ({ group, name }));
  return [
    ...named('pods', ({ pods }) => pods),
    ...named('claims', ({ claims }) => claims),
    ...named('nodes', ({ nodes = [] }) => nodes),
  ];
}

/** `web-2` before `web-10`. */
function byNumber(a: string, b: string): number {
  const [[, nameA, numberA], [, nameB, numberB]] = [a, b].map((name) => linear(/^(.*?)(\d*)$/s).exec(name)!);
  return nameA === nameB ? Number(numberA) - Number(numberB) : nameA < nameB ? -1 : 1;
}

/** The state of each lane at a moment. */
export function statesOf(lanes: readonly Lane[], snapshot: Snapshot): LaneState[] {
  const [pods, claims, nodes] = [byName(snapshot.pods), byName(snapshot.claims), byName(snapshot.nodes ?? [])];
  const stateIn: { readonly [group in Lane['group']]: (name: string) => LaneState } = {
    pods: (name) => podState(pods.get(name), processesOf(name, snapshot)),
    claims: (name) => claimState(claims.get(name)),
    nodes: (name) => nodeState(nodes.get(name)),
  };
  return lanes.map(({ group, name }) => stateIn[group](name));
}

const byName = <T extends { readonly name: string }>(all: readonly T[]): ReadonlyMap<string, T> =>
  new Map(all.map((each) => [each.name, each]));

const NONE: LaneState = { look: 'none', word: '' };

/** The number of processes that still run although their pod is gone. */
const processesOf = (name: string, { leftovers }: Snapshot): number =>
  leftovers.filter((left) => left.name === name).length;

function podState(pod: PodState | undefined, leftovers: number): LaneState {
  if (leftovers > 0) {
    return pod?.status === 'Running' ? { look: 'bad', word: 'runs twice' } : { look: 'bad', word: 'runs on' };
  }
  if (pod === undefined) return NONE;
  const { status, ready } = pod;
  const [running, all] = ready.split('/');
  if (status === 'Running')
    return running === all ? { look: 'good', word: 'Ready' } : { look: 'half', word: 'not ready' };
  if (status === 'Terminating' || status === 'Completed') return { look: 'leaving', word: status };
  return { look: status === 'Pending' || status === 'ContainerCreating' ? 'waiting' : 'bad', word: status };
}

function claimState(claim: ClaimLine | undefined): LaneState {
  if (claim === undefined) return NONE;
  const { status, data } = claim;
  if (status === 'Terminating') return { look: 'leaving', word: status };
  if (status !== 'Bound') return { look: 'waiting', word: status };
  return data ? { look: 'good', word: 'data' } : { look: 'half', word: 'empty' };
}

function nodeState(node: NodeLine | undefined): LaneState {
  if (node === undefined) return NONE;
  const { status } = node;
  return status === 'Ready'
    ? { look: 'good', word: status }
    : status.startsWith('NotReady')
      ? { look: 'bad', word: 'NotReady' }
      : { look: 'leaving', word: 'cordoned' };
}

/** Marks the objects that are not as they should be at the moment when a guarantee breaks. */
export const broken = (states: readonly LaneState[]): LaneState[] =>
  states.map((state) => (state.look === 'good' || state.look === 'none' ? state : { ...state, look: 'bad' }));
