/** The limits for the size of an object, and its size as `kubectl apply` sends it. */
import { type JsonObject, objectOrEmpty } from './json';
import { annotationsOf } from './metadata';

/** In bytes. */
export const MAX_SIZE = {
  /** All keys and values together: apimachinery, pkg/api/validation/objectmeta.go:TotalAnnotationSizeLimitB. */
  annotations: 256 * 1024,
  /** The values of a ConfigMap or a Secret: core/types.go:MaxSecretSize. */
  data: 1024 * 1024,
  /** etcd's default of `--max-request-bytes`. */
  request: 1536 * 1024,
  /** An argument, or `NAME=VALUE` of a variable: MAX_ARG_STRLEN of Linux, without the closing zero. */
  argument: 128 * 1024 - 1,
} as const;

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export const byteLength = (text: string): number => new TextEncoder().encode(text).length;

/** Go escapes these characters in JSON, with six bytes each. */
export const jsonBytes = (value: unknown): number =>
  byteLength(JSON.stringify(value).replace(/[<>&\u2028\u2029]/g, '\\u0000'));

export const annotationBytes = (raw: JsonObject): number =>
  byteLength(Object.entries(annotationsOf(raw)).flat().join(''));

/** The annotations, with the one in which client-side `kubectl apply` keeps a copy of the object. */
export function appliedAnnotationBytes(raw: JsonObject): number {
  const copy = { ...raw, metadata: { annotations: {}, ...objectOrEmpty(raw.metadata) } };
  return annotationBytes(raw) + LAST_APPLIED.length + jsonBytes(copy) + '\n'.length;
}
