/**
 * Predicts what merging a change does to a running cluster, in five steps: the answers of the API server (apply/), the
 * deletions and retries of the tool that applies (tools/), the cluster that all units leave (live/), the actions of the
 * StatefulSet controller (controller/), and the consequences for data and clients (rules/).
 */
import { markNamesakes } from './namesakes';
import { type Acceptance, applyAcceptances } from './acceptance';
import { definedGroup, type Definitions, definitionsIn, type Schemas, schemasIn } from './apply/custom';
import { buildLiveCluster } from './live';
import { chartDefinitions } from './units/chart-definitions';
import { withMovedObjects } from './units/moves';
import { otherUnitsIn, type Untouched } from './units/other-units';
import { refusedRelease } from './units/refused-release';
import { waitingUnits } from './units/waiting-units';
import { affectedBy, failsRun, type ObjectPlan, type Plan, type SetPlan } from './report';
import { applyUnit, planUnit } from './units/plan-unit';
import { type PlanUnit, type UnitVersion, withUnitName } from './units/unit';
import { TOOL_VERSION } from '../base/version';
import { type ClusterOptions, whereOf } from '../environment/options';
import type { Diagnostic, FailOn } from '../manifest/diagnostic';
import { EXIT, type ReportExitCode } from '../manifest/exit-code';
import { isUnreadable, NOT_RENDERED } from '../manifest/findings';
import { allObjects, type WrittenObject } from '../manifest/objects';
import { EXPLORER } from '../prove/question/explorer';
import { explorationsBy } from '../prove/verdict/explorations';
import { maskRecord } from '../manifest/secrets/in-records';
import { maskerFor } from '../manifest/secrets/known-secrets';

export type { Plan, SetPlan } from './report';

/** The result of `readManifests`. */
export type PlanInput = UnitVersion;

export interface PlanOptions extends ClusterOptions {
  /** Consequences that the user accepts, with the reason. @default - none */
  readonly accept?: readonly Acceptance[];
  /** With `warning`, warnings fail too. @default - warnings do not fail */
  readonly failOn?: FailOn;
  /** CRDs from outside of the compared manifests. @default - only those among the manifests */
  readonly definitions?: Definitions;
}

/** The options of a plan whose units are a part of a repository. */
export interface RepositoryPlanOptions extends PlanOptions {
  /**
   * Finds objects in the parts of the repository that the change does not touch, such as the custom resources of a
   * removed definition, or the claims in a removed Namespace.
   *
   * @default - there are no other objects than the objects of the units
   */
  readonly untouched?: Untouched;
  /** @default - the units are all that has changed */
  readonly account?: FileCoverage;
}

/** The changed files, and the parts of the change that no unit of the plan covers. */
export interface FileCoverage extends Required<Pick<Plan, 'files' | 'notChecked'>> {
  /** Whether the change reaches a release, a chart or another unit whose objects were not read. */
  readonly hasUnopened: boolean;
  /** Whether an object, such as a HelmRelease, declares a unit of the plan, which shows the effects of its change. */
  readonly isFollowed: (object: Pick<WrittenObject, 'kind' | 'name'>) => boolean;
}

export const plan = (before: PlanInput, after: PlanInput, options: PlanOptions = {}, explorer = EXPLORER): Plan =>
  planOfUnits([{ before, after }], options, explorer);

/** Throws a RequestError for an acceptance that matches nothing, and for an invalid cluster. */
export function planOfUnits(
  given: readonly PlanUnit[],
  options: RepositoryPlanOptions = {},
  explorer = EXPLORER,
): Plan {
  const units = withMovedObjects(given);
  const { kubernetes, profile, diagnostics } = whereOf(options);
  const { files = [], notChecked = [], hasUnopened = false, isFollowed } = options.account ?? {};
  const explorations = explorationsBy(explorer, () => undefined);
  const { untouched = () => [] } = options;
  const otherUnitsOf = otherUnitsIn(units, untouched);
  const { schemas, releaseRows } = planReleases(units, options.definitions);
  const appliedUnits = units.map((unit) =>
    applyUnit(unit, { kubernetes, schemas, profile, explorations, otherUnits: otherUnitsOf(unit) }),
  );
  const liveClusterOf = buildLiveCluster(appliedUnits, untouched);
  const unitPlans = appliedUnits.map((applied) => planUnit(applied, liveClusterOf(applied.unit)));

  const setRows = unitPlans.flatMap((unit) => unit.sets);
  const objectRows = unitPlans
    .flatMap((unit) => unit.objects)
    .map((row) => (row.unchecked && isFollowed?.(row) ? asChecked(row) : row));
  const rows = { sets: markNamesakes(setRows), objects: markNamesakes([...objectRows, ...releaseRows]) };
  const { sets, objects, unused } = applyAcceptances(rows, options.accept ?? [], options.failOn === 'warning');

  const unchecked = objects.filter((row) => row.unchecked).length;
  const inputDiagnostics = unitPlans.flatMap((unit) => unit.diagnostics);
  const isOpened = !hasUnopened && !objects.some((row) => row.unchecked && row.internal?.appliesOthers);
  const isWhole = isOpened && unitPlans.every((unit) => unit.isWhole);
  const report: Plan = {
    formatVersion: '1.0',
    tool: { name: 'cdk8s-stateful', version: TOOL_VERSION },
    kubernetes: kubernetes.version,
    featureGates: kubernetes.changed,
    accepted: [...sets, ...objects].every(({ outcome }) => outcome !== 'refused'),
    sets,
    objects,
    coverage: { checked: sets.length + objects.length - unchecked, unchecked },
    ...(files.length > 0 && { files }),
    ...(notChecked.length > 0 && { notChecked }),
    diagnostics: [...diagnostics, ...inputDiagnostics, ...unused],
    exitCode: exitCodeOf(sets, objects, inputDiagnostics, isWhole),
  };
  const read = given.flatMap(({ before, after }) => [before, after]).flatMap(({ manifests }) => allObjects(manifests));
  return maskRecord(report, maskerFor(read));
}

const asChecked = ({ unchecked: _unchecked, hasSchema: _hasSchema, ...row }: ObjectPlan): ObjectPlan => row;

/**
 * The part of the plan that comes before any object is applied: charts refuse values, and install CRDs. The schemas are
 * the schemas of the CRDs that the cluster has by then.
 */
function planReleases(
  units: readonly PlanUnit[],
  outsideUnits: Definitions | undefined,
): { readonly schemas: Schemas; readonly releaseRows: readonly ObjectPlan[] } {
  const versions = [...units.map(({ after }) => after), ...units.map(({ before }) => before)];
  const objects = versions.flatMap(({ manifests }) => manifests.others);
  const definitions = definitionsIn(objects, outsideUnits);
  const isInManifests = (crd: WrittenObject) => definitions(definedGroup(crd)).some(({ name }) => name === crd.name);

  const chartCrds: WrittenObject[] = [];
  const releaseRows: ObjectPlan[] = [];
  for (const unit of units) {
    const { inCluster, rows } = chartDefinitions(unit, isInManifests);
    chartCrds.push(...inCluster);
    for (const row of [...refusedRelease(unit.after), ...waitingUnits(unit.after), ...rows])
      releaseRows.push(withUnitName(row, unit));
  }
  return { schemas: schemasIn(definitionsIn(chartCrds, definitions)), releaseRows };
}

function exitCodeOf(
  sets: readonly SetPlan[],
  objects: readonly ObjectPlan[],
  diagnostics: readonly Diagnostic[],
  isWhole: boolean,
): ReportExitCode {
  if (diagnostics.some(isUnreadable)) return EXIT.unreadable;
  if (affectedBy({ sets, objects }).some(({ consequences }) => consequences.some(failsRun))) return EXIT.failed;
  const isBounded = sets.some(({ verdicts }) => verdicts.some(({ verdict }) => verdict === 'BOUNDED'));
  const isLeftOut = diagnostics.some(({ rule }) => rule === NOT_RENDERED);
  return isWhole && !isBounded && !isLeftOut ? EXIT.passed : EXIT.inconclusive;
}
