/** `upgrade.preserveValues` of a HelmRelease, which is `helm upgrade --reuse-values`. */
import type { Group } from './groups';
import { helmReleaseSpec } from '../../manifest/applier';
import type { Unit } from '../units/unit';

function inlineValues(unit: Unit): readonly string[] {
  if (unit.kind === 'remote') return unit.pointerIn('.').chart?.inline ?? [];
  return unit.kind === 'chart' ? (unit.inline ?? []) : [];
}

/** The new version of a release, with the values of the old one below its own if it asks for that. */
export function withPreservedValues(before: Group | undefined, after: Group): Group {
  const [unit] = after.units;
  if (before === undefined || unit.declared === undefined) return after;
  if (!helmReleaseSpec(unit.declared.applier).upgrade?.preserveValues) return after;
  const inline = [...inlineValues(before.units[0]), ...inlineValues(unit)];
  // Results are kept for each declaration, so this one needs a copy.
  const declared = { ...unit.declared };
  if (unit.kind === 'chart') return { ...after, units: [{ ...unit, declared, inline }] };
  if (unit.kind !== 'remote') return after;
  const pointerIn: typeof unit.pointerIn = (folder, digest) => {
    const pointer = unit.pointerIn(folder, digest);
    return { ...pointer, chart: { values: [], ...pointer.chart, inline } };
  };
  return { ...after, units: [{ ...unit, declared, pointerIn }] };
}
