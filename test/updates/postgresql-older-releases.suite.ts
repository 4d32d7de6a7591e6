import { testOlderReleases } from './update';
import { POSTGRESQL } from '../engines/postgresql/target';

testOlderReleases(POSTGRESQL);
