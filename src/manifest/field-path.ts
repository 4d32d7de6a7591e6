/** Turns the field of an API server's message into a path in the manifest. */
import { linear } from './linear';

/** The steps of `spec.containers[0].resources.limits[example.com/gpu]`. */
export function fieldSteps(field: string): string[] {
  return [...field.matchAll(linear(/\[([^\]]*)\]|[^.[\]]+/g))].map(([step, bracketed]) => bracketed ?? step);
}

/**
 * The same for a field of a StatefulSet. The server leaves out `metadata` in messages about the labels of the template,
 * and it counts the volumes after those that stand for the claim templates
 * (apps/validation/validation.go:ValidatePodTemplateSpecForStatefulSet).
 */
export function setFieldSteps(field: string, claimTemplates: readonly string[]): string[] {
  const steps = fieldSteps(field.replace(/^spec\.template\.(?=labels|annotations)/, 'spec.template.metadata.'));
  if (!field.startsWith('spec.template.spec.volumes[')) return steps;
  const claims = new Set(claimTemplates).size;
  const index = Number(steps[4]);
  if (index < claims) return ['spec', 'volumeClaimTemplates', String(index)];
  return [...steps.slice(0, 4), String(index - claims), ...steps.slice(5)];
}
