import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** One row of the manual's table of drivers. */
export interface DriverResult {
  readonly client: string;
  readonly version: string;
  /** The options of `connect`. */
  readonly form: string;
  readonly plain: boolean;
  readonly encrypted: boolean;
  /** Whether it works with the certificate that the database issues, and refuses another CA. */
  readonly byDefault: boolean;
  readonly checksAuthority: boolean;
  readonly checksName: boolean;
  readonly hasTimeLimit: boolean;
}

const FILE = join(__dirname, 'results.json');

/** The last run, by the image of the server. */
export const driverResults = (): { readonly [server: string]: readonly DriverResult[] } =>
  JSON.parse(readFileSync(FILE, 'utf8'));

export function recordDrivers(server: string, results: readonly DriverResult[]): void {
  writeFileSync(FILE, `${JSON.stringify({ ...driverResults(), [server]: results }, undefined, 2)}\n`);
}
