import { Size } from 'cdk8s';
import { MONGODB } from './target';
import { fallsBehind, importsDuringBackup, small, withoutRestarts } from '../../disasters/limits';
import { testBusy } from '../../disasters/suite';
import { MEMBER_TOO_FAR_BEHIND, pattern } from '../../messages';

/** The server shortens its oplog only up to its last checkpoint, which it writes every ten seconds on this volume. */
const PURGE_PERIOD = 30;
const TWO_GIB = small({ props: { storage: Size.gibibytes(2) } });

testBusy(MONGODB, 'a replica set', TWO_GIB, [fallsBehind(300, pattern`${MEMBER_TOO_FAR_BEHIND}`, PURGE_PERIOD)]);

// A dump needs all writes of its time in the oplog, which has 205 MiB.
testBusy(MONGODB, '300 MiB of data', TWO_GIB, [
  importsDuringBackup(100, 300),
  {
    name: 'no volume fills while all data are replaced',
    cause: ({ database }) => withoutRestarts(database, () => database.client.import(300, 300)),
  },
]);
