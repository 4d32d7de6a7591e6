import { Size } from 'cdk8s';
import { MONGODB } from './target';
import { fallsBehind, importsDuringBackup, small } from '../../disasters/limits';
import { testBusy } from '../../disasters/suite';

/** The server shortens its oplog only up to its last checkpoint, which it writes once in a minute. */
const CHECKPOINT_PERIOD = 65;

testBusy(MONGODB, 'a replica set', small({ props: { storage: Size.gibibytes(2) } }), [
  fallsBehind(300, /too far behind to catch up/, CHECKPOINT_PERIOD),
]);

// The writes of the last minutes need several times the room of the data: see "Limits" on the engine's page.
testBusy(MONGODB, 'a larger volume', small({ props: { storage: Size.gibibytes(8) } }), [importsDuringBackup(300, 300)]);
