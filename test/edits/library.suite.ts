/** Goal: a running database survives an update of this library from each release, as `plan` says. */
import { EditedDatabase } from './edited-database';
import { SUBJECTS } from './subjects';
import { releasedLibrary } from '../disasters/released-library';
import { endedAfter } from '../engines/shared/drill';

const UPDATES = (['1.0.0', '1.1.0'] as const).flatMap(release => SUBJECTS
  .filter(({ descriptor: { since, modes }, mode }) => (mode ? modes![mode].since! : since) <= release)
  .map(subject => [subject.name, release, subject] as const));

test.each(UPDATES)('%s from %s', (_, release, subject) => endedAfter(new EditedDatabase(subject), async (database) => {
  await database.start(database.synthesize({}, releasedLibrary(release)));
  await database.edit(database.synthesize(), { event: `library from ${release}`, answer: 'rolls', cells: [`cdk8s-stateful@${release} changed`] });
}));
