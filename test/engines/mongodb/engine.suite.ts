import { STALLED_FOLLOWER, STALLED_LEADER } from '../../disasters/stalls';
import { MONGODB } from './target';
import { testEngine } from '../../disasters/suite';

testEngine(MONGODB, [STALLED_LEADER, STALLED_FOLLOWER]);
