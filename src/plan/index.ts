/**
 * Predicts what merging a change does to running StatefulSets, in three steps: `kubectl apply` and the answers of the
 * API server (apply/), the actions of the controller (run.ts), and the consequences for data and clients
 * (consequences/).
 */
import type { Acceptance } from './acceptance';
import { accepted } from './acceptance';
import { applied, isSet } from './apply';
import { type Definitions, type Schemas, definedGroup, definitionsIn, schemasIn } from './apply/custom';
import { chartDefinitions } from './chart-definitions';
import { templateChanges } from './claim-templates';
import { consequencesOf } from './consequences';
import { refusedObject } from './consequences/refusal';
import { claimNames } from './consequences/rule';
import { isChecked } from './coverage';
import { changesInWords } from './differences';
import { withoutGenerated } from './generated';
import { nameClash, withNameClash } from './namesakes';
import { effectsOn } from './objects';
import type { ObjectChange } from './objects/context';
import { type OtherUnits, otherUnitsIn } from './other-units';
import { stepsForObject } from './recipes/object';
import type { Stages } from './recipes/steps';
import { refusedRelease } from './refused-release';
import type { Consequence, ObjectPlan, Plan, SetPlan } from './report';
import { affectedBy, failsRun } from './report';
import type { Run } from './run';
import { isRollout } from './run';
import type { Read } from './served';
import { served } from './served';
import type { AbsentSet, SetChange, UpdatedSet } from './set-change';
import { setChangeOf } from './set-change';
import { manifestsAfter, manifestsBefore } from './state';
import { storageOf } from './storage';
import { tooManyReplicas } from './too-many-replicas';
import { syncOf } from './tools';
import { unknownForData } from './unknown-for-data';
import { admitted } from '../admission/admitted';
import { revisionName } from '../admission/revision-name';
import { wordsOf } from '../advice/step';
import { TOOL_VERSION } from '../base/version';
import { clusterOf } from '../environment';
import type { Kubernetes } from '../environment/kubernetes';
import { type ClusterOptions, whereOf } from '../environment/options';
import type { ClusterProfile } from '../environment/profile';
import type { Diagnostic } from '../manifest/diagnostic';
import { EXIT, type ReportExitCode } from '../manifest/exit-code';
import { isUnreadable, NOT_RENDERED } from '../manifest/findings';
import { NO_OBJECTS } from '../manifest/nearby';
import type { JsonObject, WrittenManifests, WrittenObject } from '../manifest/objects';
import { isKind } from '../manifest/registered';
import { scales } from '../manifest/scale-target';
import { number, object } from '../manifest/values';
import { EXPLORER } from '../prove/question/explorer';
import type { Explorations } from '../prove/verdict/explorations';
import { explorationsBy } from '../prove/verdict/explorations';

export type { Plan, SetPlan } from './report';

/** The result of `readManifests`. */
export type PlanInput = Read;

export interface PlanOptions extends ClusterOptions {
  /** Consequences that the user accepts, with the reason. @default - none */
  readonly accept?: readonly Acceptance[];
  /** Those in files that belong to no unit. @default - only the units have definitions of custom resources */
  readonly definitions?: Definitions;
}

/** The options of a plan whose units are a part of a repository. */
export interface RepositoryPlanOptions extends PlanOptions {
  /**
   * Finds objects in the parts of the repository that the change does not touch, such as the custom resources of a
   * removed definition, or the claims in a removed Namespace.
   *
   * @default - there are no other objects than those of the units
   */
  readonly untouched?: (kind: string) => readonly WrittenObject[];
  /** @default - the units are all that has changed */
  readonly account?: Account;
}

/** The input's account of the changed files. */
export interface Account extends Required<Pick<Plan, 'files' | 'notChecked'>> {
  /** Whether an object, such as a HelmRelease, declares a unit of the plan, which shows the effects of its change. */
  readonly isFollowed: (object: Pick<WrittenObject, 'kind' | 'name'>) => boolean;
}

/** Objects that are applied together, such as one folder, before and after the change. */
export interface PlanUnit {
  /** Such as the folder. Absent if there is only one unit. */
  readonly name?: string;
  /** Units with different ones do not share objects. Absent if it is not known. */
  readonly cluster?: string;
  readonly old: PlanInput;
  readonly new: PlanInput;
}

export const plan = (old: PlanInput, written: PlanInput, options: PlanOptions = {}, explorer = EXPLORER): Plan =>
  planOfUnits([{ old, new: written }], options, explorer);

/** Throws a RequestError for an acceptance that matches nothing, and for an invalid cluster. */
export function planOfUnits(
  units: readonly PlanUnit[],
  options: RepositoryPlanOptions = {},
  explorer = EXPLORER,
): Plan {
  const { kubernetes, profile, diagnostics } = whereOf(options);
  const explorations = explorationsBy(explorer, () => undefined);
  const otherUnitsOf = otherUnitsIn(units, options.untouched);
  const others = [...units.map((unit) => unit.new), ...units.map((unit) => unit.old)].flatMap(
    ({ manifests }) => manifests.others,
  );
  const definitions = definitionsIn(others, options.definitions);
  const isDefined = (each: WrittenObject): boolean =>
    definitions(definedGroup(each)).some(({ name }) => name === each.name);
  const ofCharts = units.map((unit) => chartDefinitions(unit.old, unit.new, isDefined));
  const schemas = schemasIn(
    definitionsIn(
      ofCharts.flatMap(({ inCluster }) => inCluster),
      definitions,
    ),
  );
  const planned = units.map((unit) =>
    unitPlan(unit, { ...kubernetes, schemas }, profile, explorations, otherUnitsOf(unit)),
  );
  const { files = [], notChecked = [], isFollowed } = options.account ?? {};
  const withUnits = (plans: readonly ObjectPlan[]): ObjectPlan[] =>
    plans.map(({ unchecked, hasSchema, ...rest }, at) => (unchecked && isFollowed?.(rest) ? rest : plans[at]));
  const { sets, objects, unused } = accepted(
    {
      sets: planned.flatMap((each) => each.sets),
      objects: [
        ...withUnits(planned.flatMap((each) => each.objects)),
        ...units.flatMap(({ name, new: written }, at) =>
          [...refusedRelease(written), ...ofCharts[at].rows].map((each) => ({
            ...(name !== undefined && { unit: name }),
            ...each,
          })),
        ),
      ],
    },
    options.accept ?? [],
  );
  const unchecked = objects.filter((each) => each.unchecked).length;
  const unread = planned.flatMap((each) => each.diagnostics);
  return {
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
    diagnostics: [...diagnostics, ...unread, ...unused],
    exitCode: exitCodeOf(
      sets,
      objects,
      unread,
      planned.every(({ isWhole }) => isWhole),
    ),
  };
}

interface UnitPlan extends Pick<Plan, 'sets' | 'objects' | 'diagnostics'> {
  /** False if a set has more ordinals than the model holds. */
  readonly isWhole: boolean;
}

function unitPlan(
  unit: PlanUnit,
  { schemas, ...kubernetes }: Kubernetes & { readonly schemas: Schemas },
  profile: ClusterProfile | undefined,
  explorations: Explorations,
  otherUnits: OtherUnits,
): UnitPlan {
  const { old, new: written, unserved, diagnostics } = served(unit.old, unit.new);
  const appliers = { old: unit.old.applier, new: unit.new.applier };
  const applicationSets = (): readonly WrittenObject[] => otherUnits.after('ApplicationSet');
  const server = { ...kubernetes, unserved, schemas, applier: appliers.new, applicationSets };
  const sync = syncOf(appliers, applied(old, written, server, autoscaled(old, kubernetes)), otherUnits);
  const { results } = sync;
  const [before, after] = [manifestsBefore(results, kubernetes), manifestsAfter(results, kubernetes)];
  const cluster = clusterOf(profile, after);
  const storage = storageOf(sync);
  const surroundings = { kubernetes, cluster, before, after, results, pruned: storage.pruned, sync, otherUnits };
  const oversized = results.filter(isSet).flatMap((each) => tooManyReplicas(each) ?? []);
  const changes = results
    .filter((each) => isSet(each) && tooManyReplicas(each) === undefined)
    .map((each) => setChangeOf(each, surroundings, explorations));
  const inUnit = unit.name === undefined ? {} : { unit: unit.name };
  return {
    sets: changes.map((change) => {
      const clash = nameClash(change.applied, unit.old, unit.new);
      return { ...inUnit, ...setPlan(change, clash ? [clash] : consequencesOf(change)) };
    }),
    objects: results
      .filter((each) => !isSet(each))
      .map((each) => {
        const planned = objectPlan(
          { applied: each, storage, surroundings },
          stepsForObject(each, changes, surroundings),
        );
        const clash = nameClash(each, unit.old, unit.new);
        return { ...inUnit, ...(clash ? withNameClash(planned, each.new!, clash) : planned) };
      }),
    diagnostics: [...diagnostics, ...oversized],
    isWhole: oversized.length === 0 && changes.every((change) => change.kind === 'absent' || change.run !== undefined),
  };
}

/** If the manifest leaves `replicas` to an autoscaler, the set runs at least the minimum of that. */
function autoscaled({ autoscalers }: WrittenManifests, kubernetes: Kubernetes) {
  const known = admitted({ ...NO_OBJECTS, autoscalers }, kubernetes).manifests.autoscalers;
  return (set: WrittenObject, kept: JsonObject): JsonObject => {
    const spec = object(kept, 'spec');
    const drives = isKind(set, 'StatefulSet') ? known.find((each) => scales(each, set)) : undefined;
    if (drives === undefined || object(set.raw, 'spec').replicas !== undefined) return kept;
    return { ...kept, spec: { ...spec, replicas: Math.max(number(spec, 'replicas'), drives.object.spec.minReplicas) } };
  };
}

function objectPlan(change: ObjectChange, instead: Stages): ObjectPlan {
  const { old, new: written, outcome, errors, hasSchema } = change.applied;
  const latest = (written ?? old)!;
  const { kind, name, namespace } = latest;
  return {
    kind,
    name,
    namespace,
    outcome,
    errors,
    ...(instead.length > 0 && { instead: instead.flat().map(wordsOf) }),
    ...effectsOn(change, outcome === 'refused' ? refusedObject(errors, instead, change.surroundings.sync) : undefined),
    ...(!isChecked(change) && { unchecked: true, ...(hasSchema && { hasSchema }) }),
  };
}

/** The part of a plan that the controller's actions decide. */
type RunPlan = Pick<
  SetPlan,
  'rollout' | 'deleted' | 'created' | 'unordered' | 'revisions' | 'claims' | 'end' | 'notReady'
>;

const NOTHING: RunPlan = {
  rollout: false,
  deleted: [],
  created: [],
  claims: { created: [], deleted: [], left: [] },
  end: 'settled',
  notReady: [],
};

function setPlan(change: SetChange, consequences: readonly Consequence[]): SetPlan {
  const { rest, files } = withoutGenerated(change.differences, change.surroundings.results);
  const { name, namespace, written, applied: result } = change;
  return {
    name,
    namespace,
    where: written.at(),
    outcome: result.outcome,
    accepted: result.outcome !== 'refused',
    errors: result.errors,
    warnings: result.warnings,
    generation: number(object(result.after ?? {}, 'metadata'), 'generation'),
    replicas: {
      old: 'old' in change ? change.old.replicas : 0,
      new: change.kind === 'absent' ? 0 : change.new.replicas,
    },
    ...(change.kind === 'absent' || change.run === undefined ? NOTHING : ranPlan(change, change.run)),
    ...(change.kind === 'refused' && change.afterSteps !== undefined && laterPlan(change.afterSteps)),
    changes: [...changesInWords(rest), ...files],
    consequences,
    ...unknownForData(result, consequences),
    verdicts: 'verdicts' in change ? change.verdicts : [],
  };
}

function laterPlan(change: UpdatedSet): Pick<SetPlan, 'afterSteps'> {
  if (change.run === undefined) return {};
  const { deleted, created, claims } = ranPlan(change, change.run);
  // Pods that stay get the claims of added templates.
  const { added } = templateChanges(change.old, change.new);
  const more = added.flatMap((template) => created.map((pod) => `${template}-${pod}`));
  const all = [...new Set([...more, ...claims.created])];
  return { afterSteps: { deleted, created, claims: { ...claims, created: all } } };
}

function ranPlan(change: Exclude<SetChange, AbsentSet>, run: Run): RunPlan {
  const {
    name,
    applied: { before, after },
    new: wanted,
    surroundings,
  } = change;
  const { version } = surroundings.kubernetes;
  const pod = (ordinal: number): string => `${name}-${ordinal}`;
  const update = revisionName(version, after!);
  return {
    rollout: isRollout(wanted, run),
    deleted: run.deleted.map(pod),
    created: run.created.map(pod),
    ...((wanted.parallel || wanted.problem.recreates) && { unordered: true }),
    revisions: { current: run.isCurrent || before === undefined ? update : revisionName(version, before), update },
    claims: {
      created: claimNames(change, run.claimsCreated),
      deleted: claimNames(change, run.claimsDeleted),
      left: claimNames(change, run.claimsLeft),
    },
    end: run.isSettled ? 'settled' : 'stuck',
    notReady: run.notReady.map(pod),
  };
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
