/** Names the unit that a change keeps from being rendered. */
import { posix } from 'path';
import type { Group } from './groups';
import { relativePath } from './versions';
import { identify } from '../../manifest/metadata';
import type { RefusedUnit } from '../../plan/units/unit';
import { CHART_FILE } from '../charts/files';
import type { Refusal } from '../units/unit';

export function refusedUnit({ units: [unit], side }: Group, { step, error }: Refusal): RefusedUnit {
  if (unit.declared !== undefined) {
    const { object, release, where } = unit.declared.applier;
    const { kind, name, namespace } = identify(object);
    // An entry of a helmfile is no object.
    return {
      kind: kind || 'Release',
      name: name || release?.name || '',
      namespace: namespace || release?.namespace || 'default',
      where,
      step,
      error,
    };
  }
  const file = unit.kind === 'chart' ? posix.join(unit.folder, CHART_FILE) : side.units.inputsOf(unit)[0];
  const folder = posix.basename(posix.dirname(relativePath(side, file)));
  const name = folder === '.' ? posix.basename(file) : folder;
  return { kind: unit.kind, name, namespace: 'default', where: { file, line: 1, column: 1 }, step, error };
}
