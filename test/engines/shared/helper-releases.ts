/** The releases of the helpers in the stand-ins. test/nodes/helpers.suite.ts asks each program. */
import { HELPERS } from '../../../src/images/helpers';

/** By program, the release that users get. */
export const RELEASES_OF_HELPERS: { readonly [program: string]: string } = Object.assign(
  {},
  ...Object.values(HELPERS).map(({ programs }) => programs),
);

/** Only Debian has these programs, and it has another release. */
export const OTHER_RELEASES: { readonly [program: string]: string | undefined } = {
  pgBackRest: '2.60.0',
  PgBouncer: '1.26.1',
};
