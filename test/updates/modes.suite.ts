/** Goal: the other modes take the update from the last release while clients write. `engine.suite.ts` has the examples. */
import { otherModesOf } from './modes';
import { updateLibrary } from '../disasters/operations';
import { LAST_RELEASE, releasedLibrary } from '../disasters/released-library';
import { endedAfter } from '../engines/shared/drill';
import { TARGETS } from '../engines/targets';
import { Fixture } from '../fixture/fixture';
import { survives } from '../fixture/judge';

const CASES = TARGETS.flatMap((target) =>
  otherModesOf(target).map((mode) => ({ target, engine: target.descriptor.name, ...mode })),
);

test.concurrent.each(CASES)('$engine, $name', ({ target, name, edit }) =>
  endedAfter(new Fixture(target, edit), async (database) => {
    await database.start({ library: releasedLibrary(LAST_RELEASE) });
    await survives(database, `${name}: the library is updated from ${LAST_RELEASE}`, updateLibrary, {
      cells: [`cdk8s-stateful@${LAST_RELEASE} changed`],
    });
  }),
);
