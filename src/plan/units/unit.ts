import type { Applier } from '../../manifest/applier';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import type { RemovedObject, RepeatedObject } from '../../manifest/read';
import type { ObjectPlan, SetPlan } from '../report';

/** One version of the objects that are applied together, as they were read. */
export interface UnitVersion {
  readonly manifests: WrittenManifests;
  readonly diagnostics: readonly Diagnostic[];
  readonly removed?: readonly RemovedObject[];
  readonly repeated?: readonly RepeatedObject[];
  /** For a release of Helm: the definitions in the folder `crds` of its chart. */
  readonly crds?: readonly WrittenObject[];
  /** Absent if the tool is not known, and on the side that lacks the unit. */
  readonly applier?: Applier;
  /** Present if the new version cannot be rendered. The manifests are then those that stay. */
  readonly refused?: RefusedUnit;
  readonly waiting?: readonly WaitingUnit[];
}

/** The name and place come from the Kustomization, release or Application, or else from the folder. */
export interface RefusedUnit extends Required<Pick<ObjectPlan, 'kind' | 'name' | 'namespace' | 'where'>> {
  /** The step that fails: a chart with its values, the substitution of Flux, or any other. */
  readonly step: 'chart' | 'substitution' | 'build';
  readonly error: Sentence;
}

/** A Kustomization of Flux that names an object which no unit has. */
export interface WaitingUnit extends Omit<RefusedUnit, 'step' | 'error'> {
  readonly field: 'dependsOn' | 'substituteFrom';
  /** Such as `Secret flux-system/settings`. */
  readonly missing: string;
}

/** Objects that are applied together, such as one folder, before and after the change. */
export interface PlanUnit {
  /** Such as the folder. Absent if there is only one unit. */
  readonly name?: string;
  /** Units with different ones do not share objects. Absent if it is not known. */
  readonly cluster?: string;
  readonly before: UnitVersion;
  readonly after: UnitVersion;
  /** The identities of the objects in `before` that another unit has applied so far (moves.ts). */
  readonly received?: ReadonlySet<string>;
}

export const withUnitName = <Row extends SetPlan | ObjectPlan>(row: Row, { name }: PlanUnit): Row =>
  name === undefined ? row : { unit: name, ...row };
