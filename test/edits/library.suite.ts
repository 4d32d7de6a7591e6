/** Goal: PostgreSQL with failover survives an update of this library. For the other databases, that is a disaster: disasters/updates.ts. */
import { EditedDatabase } from './edited-database';
import { subjectOf } from './subjects';
import { releasedLibrary } from '../disasters/released-library';
import { endedAfter } from '../engines/shared/drill';

test.each(['1.1.0', '1.2.0', '1.3.0'] as const)('patroni from %s', (release) =>
  endedAfter(new EditedDatabase(subjectOf('patroni')), async (database) => {
    await database.start(database.synthesize({}, releasedLibrary(release)));
    await database.edit(database.synthesize(), {
      event: `library from ${release}`,
      answer: 'rolls',
      cells: [`cdk8s-stateful@${release} changed`],
    });
  }),
);
