/**
 * It selects nothing: there is one set of defaults. Leave the property `defaults` out.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/update-the-library.md
 */
export enum Defaults {
  /** The defaults that every database has. */
  V1_7 = '1.7',
}
