import { join } from 'path';

/** The root of the package. This file has to stay in src/cli, because the bundles with its code are in lib/cli. */
export const PACKAGE_FOLDER = join(__dirname, '..', '..');
