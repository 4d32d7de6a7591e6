import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { testLastRelease } from './update';
import { TARGETS } from '../engines/targets';

const others = TARGETS.filter(({ descriptor }) => !existsSync(join(__dirname, `${descriptor.name}.suite.ts`)));
describe.each(others)('$descriptor.name', testLastRelease);
