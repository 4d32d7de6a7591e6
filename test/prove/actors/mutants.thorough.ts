import { MUTANTS } from './mutants';
import { STORIES, outcomeOf } from './stories';
import { programWith } from '../../../conformance/mutants/program';

/** Goal: if one rule of an actor is broken, the outcome of a story changes. */
const SOUND = new Map(STORIES.map((story) => [story.title, outcomeOf(story)]));

test.each(MUTANTS)('a story detects the mutant: %s', (rule, { file, right, wrong }) => {
  const broken: typeof import('./stories') = programWith('test/prove/actors/stories.ts', {
    rule,
    file: `src/${file}`,
    right,
    wrong,
  });
  const differs = broken.STORIES.find((story) => {
    try {
      return broken.outcomeOf(story) !== SOUND.get(story.title);
    } catch {
      return true;
    }
  });
  expect(differs?.title).toBeDefined();
});
