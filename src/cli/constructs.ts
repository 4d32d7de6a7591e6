/**
 * The one place where the command line uses the constructs: `adopt` runs the program that it writes. They are loaded as
 * a user's app loads them, and are in no bundle, because they need the cdk8s that is installed.
 */
import { createRequire } from 'module';
import type { Library } from '../adopt';
import { UsageError } from '../input/usage-error';

export function loadConstructs(): Library {
  const load = createRequire(__filename);
  try {
    return { ...load('cdk8s'), ...load('../index'), kplus: load('../constructs/kplus') };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    throw new UsageError(
      'adopt runs the constructs, and their peer dependencies are missing: npm install cdk8s cdk8s-plus-28 constructs',
    );
  }
}
