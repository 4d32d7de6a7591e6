/**
 * From 1.38, validation that is generated from the tags `+k8s:beta` of k8s.io/api replaces some hand-written checks
 * (apiserver, registry/rest/validate.go). It refuses the same objects, but its errors come last, and have other words.
 */
import type { FieldError } from './field';

type Rewrite = (error: FieldError) => FieldError | undefined;

const required: Rewrite = (error) => (error.reason === 'FieldValueRequired' ? { ...error, detail: '' } : undefined);
const immutable: Rewrite = (error) =>
  error.mistake?.kind === 'immutable' ? { ...error, value: { json: 'null', go: '' } } : undefined;

/** The checks in the order of their fields. One without a kind applies to all. */
const CHECKS: readonly (readonly [field: RegExp, rewrite: Rewrite, kind?: string])[] = [
  [/^metadata\.uid$/, immutable],
  [/^metadata\.ownerReferences\[/, required],
  [/^spec\.selector$/, required, 'StatefulSet'],
  [/^spec\.selector$/, immutable, 'StatefulSet'],
  [/\.tolerations\[\d+\]\.key$/, (error) => error],
  [/^spec\.(volumeClaimTemplates|serviceName|podManagementPolicy)$/, immutable, 'StatefulSet'],
];

export function withDeclarativeErrors(kind: string, errors: readonly FieldError[]): FieldError[] {
  const replaced = new Map<FieldError, FieldError>();
  for (const [field, rewrite, only = kind] of CHECKS) {
    for (const error of errors) {
      const rewritten = only === kind && field.test(error.field) ? rewrite(error) : undefined;
      if (rewritten !== undefined) replaced.set(error, rewritten);
    }
  }
  return [...errors.filter((error) => !replaced.has(error)), ...replaced.values()];
}
