import { expectIsolation, PLAIN_LAYOUTS, RENDERED_LAYOUTS, ROOTS } from './merge/layouts';
import { inScratchRepository } from '../cli/scratch-repository';

inScratchRepository();

describe.each(Object.entries(ROOTS))('where %s applies the declarations', (_tool, root) => {
  test.each(Object.entries({ ...PLAIN_LAYOUTS, ...RENDERED_LAYOUTS }))(
    'a change in %s reports nothing about other applications',
    (_name, layout) => expectIsolation(layout, root),
  );
});
