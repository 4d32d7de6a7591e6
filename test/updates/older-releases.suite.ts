import { testOlderReleases } from './update';
import { TARGETS } from '../engines/targets';

describe.each(TARGETS)('$descriptor.name', testOlderReleases);
