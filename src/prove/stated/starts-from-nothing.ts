import { type Description, named } from './description';

export const STARTS_FROM_NOTHING: Description = {
  trials: ({ id }) => ['placement', 'bootstrap', 'restart-all'].map((name) => ({ ...named(name), converges: id })),
  // More pods need more nodes and volumes.
  worseEnd: 'maxReplicas',
  helpedBy: ['published', 'policy'],
};
