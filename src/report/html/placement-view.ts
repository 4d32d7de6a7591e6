/** The picture of a lost node or zone: a lane for each place, with its pods. */
import type { LaneState, Moment, RunView } from './view';
import { plural } from '../../base/format';
import type { Placement } from '../../manifest/diagnostic';

const MOST_LANES = 6;
const MOST_NAMED = 4;

const namesOf = (pods: Placement['pods']): string =>
  pods.length > MOST_NAMED ? plural(pods.length, 'pod') : pods.map(({ name }) => name).join(' ');

export function placementView({ lost, pods }: Placement): RunView {
  const all = [...Map.groupBy(pods, ({ place }) => place)].sort(([a], [b]) => Number(b === lost) - Number(a === lost));
  const rest = all.slice(MOST_LANES - 1).flatMap(([, own]) => own);
  const places = all.length > MOST_LANES ? [...all.slice(0, MOST_LANES - 1), ['elsewhere', rest] as const] : all;
  const placed = places.map(([, own]): LaneState => ({ look: 'good', word: namesOf(own) }));
  const left = pods.length - all[0][1].length;
  const start: Moment = {
    actor: 'scheduler',
    words: 'places the pods as the required rules allow',
    changes: [],
    states: placed,
    screens: [],
    otherWays: [],
  };
  const loss: Moment = {
    words: `${lost} is lost`,
    note: `${left} of ${plural(pods.length, 'pod')} ${left === 1 ? 'is' : 'are'} left`,
    changes: [],
    states: placed.map((state, lane) => (lane === 0 ? { look: 'bad', word: 'lost' } : state)),
    screens: [],
    otherWays: [],
  };
  return { title: 'How it happens', lanes: places.map(([name]) => ({ group: 'nodes', name })), moments: [start, loss] };
}
