import { STALLED_FOLLOWER, STALLED_LEADER } from '../../disasters/stalls';
import { MARIADB } from './target';
import { SCALE_TO_ONE } from '../../disasters/operations';
import { testEngine } from '../../disasters/suite';

testEngine(MARIADB, [STALLED_LEADER, STALLED_FOLLOWER, SCALE_TO_ONE]);
