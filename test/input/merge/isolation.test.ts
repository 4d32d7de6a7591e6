import { expectIsolation, PLAIN_LAYOUTS, ROOTS } from './layouts';
import { inScratchRepository } from '../../cli/scratch-repository';

inScratchRepository();

// isolation.suite.ts has all layouts below all roots.
test.each(Object.entries(PLAIN_LAYOUTS))('a change in %s reports nothing about other applications', (_name, layout) =>
  expectIsolation(layout, ROOTS.nothing),
);
