import { layoutOf } from '../../../src/cluster/layout';
import { SCENARIOS, problemOf } from '../../../src/prove/question/scenarios';
import { explore } from '../../../src/prove/search/explore';
import { type Run, runTo } from '../../../src/prove/search/run';
import { decodeRun, decoderOf } from '../../../src/prove/timeline/decoder';
import { imagesOf, namesOf } from '../../../src/prove/timeline/names';
import type { Scene } from '../../../src/prove/timeline/scene';
import { subjectIn, web } from '../manifests';

interface Story {
  readonly scene: Scene;
  readonly run: Run;
}

/** The longest run of a set that is created. */
function storyOf(spec: string, replicas: number): Story {
  const subject = subjectIn(web(spec, { replicas }));
  const problem = problemOf(
    subject,
    SCENARIOS.find(({ name }) => name === 'bootstrap')!,
    0,
  );
  const search = explore(problem, [], { maxStates: 10_000, keepEdges: false });
  const scene = {
    subject,
    problem,
    layout: layoutOf(problem),
    names: namesOf(subject, imagesOf(subject, problem.templates, 0)),
  };
  return { scene, run: runTo(search, search.states - 1) };
}

test('decoding two runs alternately gives the same steps as decoding one after the other', () => {
  const stories = [storyOf('', 2), storyOf('podManagementPolicy: Parallel', 3)];
  const alone = stories.map(({ scene, run }) => decodeRun(scene, run).steps);
  const decoders = stories.map(({ scene, run }) => {
    const decoder = decoderOf(scene);
    decoder.start(run.first);
    return decoder;
  });
  const inTurn = stories.map((): unknown[] => []);
  for (let at = 0; at < Math.max(...alone.map(({ length }) => length)); at++) {
    stories.forEach(({ run: { first, steps } }, story) => {
      if (at < steps.length)
        inTurn[story].push(decoders[story].step(steps[at - 1]?.row ?? first, steps[at].label, steps[at].row));
    });
  }
  expect(inTurn).toEqual(alone);
});
