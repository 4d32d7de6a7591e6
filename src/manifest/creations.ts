/** How the constructs tell the checker where a program created them. None of this enters the manifests. */

/** The key of a construct's call stack. The constructs and the checker are separate bundles, so it is a global symbol. */
export const CALL_STACK = Symbol.for('cdk8s-stateful.call-stack');

/** A program can replace the way in which V8 formats a stack. */
export const stackOf = (construct: object): string => String(Reflect.get(construct, CALL_STACK).stack);

/** The checker sets this variable when it runs an app. The app then appends each `Creation` to that file, as a line of JSON. */
export const CREATIONS_FILE = 'CDK8S_STATEFUL_CREATIONS';

export interface Creation {
  /** The path of the construct in its tree. */
  readonly path: string;
  /** As V8 writes it, from the caller of the constructor on. */
  readonly stack: string;
  /** The absolute path of the directory into which its app writes the manifests. */
  readonly outdir: string;
  readonly objects: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[];
}
