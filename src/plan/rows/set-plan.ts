import { withLimits } from './limits';
import { startOfPods } from './start';
import { unknownForData } from './unknown-for-data';
import { revisionName } from '../../admission/revision-name';
import { unique } from '../../manifest/grouped';
import { metadataOf } from '../../manifest/metadata';
import { templateChanges } from '../changes/claim-templates';
import { describeChanges } from '../changes/generated';
import { runsDatabase } from '../changes/server-change';
import type { SetChange } from '../changes/set-change';
import { isRollout } from '../controller/run';
import type { Consequence, SetPlan } from '../report';
import { setConsequences } from '../rules';
import { ordinalClaims, podNames } from '../rules/details';
import { inOwnWords } from './database/in-own-words';

/** The row of a StatefulSet in a plan. */

/** The part of a plan that the controller's actions decide. */
type RunPlan = Pick<
  SetPlan,
  'rollout' | 'deleted' | 'created' | 'unordered' | 'revisions' | 'claims' | 'end' | 'notReady'
>;

const NO_ACTIONS: RunPlan = {
  rollout: false,
  deleted: [],
  created: [],
  claims: { created: [], deleted: [], left: [] },
  end: 'settled',
  notReady: [],
};

/** @param clash the consequence of two objects with this name, which replaces all others */
export function planSet(change: SetChange, clash: Consequence | undefined): SetPlan {
  const { name, namespace, manifest, applied, differences, surroundings } = change;
  const consequences = clash ? [clash] : withLimits(setConsequences(change), change);
  const row: SetPlan = {
    name,
    namespace,
    where: manifest.at(),
    outcome: applied.outcome,
    accepted: applied.outcome !== 'refused',
    errors: applied.errors,
    warnings: applied.warnings,
    generation: metadataOf(applied.storedAfter).generation ?? 0,
    replicas: {
      old: 'before' in change ? change.before.replicas : 0,
      new: 'after' in change ? change.after.replicas : 0,
    },
    ...planRun(change),
    ...planAfterSteps(change),
    changes: describeChanges(differences, surroundings.results),
    consequences,
    ...unknownForData(applied, consequences),
    ...startOfPods(change, consequences),
    verdicts: 'verdicts' in change ? change.verdicts : [],
    ...(runsDatabase(manifest) && { internal: { isDatabase: true } }),
  };
  return inOwnWords(row, change);
}

/** For a refused change: the pods and claims once the user has made a new set. */
function planAfterSteps(change: SetChange): Pick<SetPlan, 'afterSteps'> {
  if (change.kind !== 'refused' || change.afterSteps?.run === undefined) return {};
  const { deleted, created, claims } = planRun(change.afterSteps);
  // Pods that stay get the claims of added templates.
  const { added } = templateChanges(change.afterSteps.before, change.afterSteps.after);
  const addedClaims = added.flatMap((template) => created.map((pod) => `${template}-${pod}`));
  return {
    afterSteps: { deleted, created, claims: { ...claims, created: unique([...addedClaims, ...claims.created]) } },
  };
}

function planRun(change: SetChange): RunPlan {
  if (change.kind === 'absent' || change.run === undefined) return NO_ACTIONS;
  const { after, run } = change;
  const { storedBefore, storedAfter } = change.applied;
  const { version } = change.surroundings.kubernetes;
  const update = revisionName(version, storedAfter!);
  const current = run.isCurrent || storedBefore === undefined ? update : revisionName(version, storedBefore);
  return {
    rollout: isRollout(after, run),
    deleted: podNames(after, run.deleted),
    created: podNames(after, run.created),
    ...((after.parallel || after.problem.recreates) && { unordered: true }),
    revisions: { current, update },
    claims: {
      created: ordinalClaims(change, run.claimsCreated),
      deleted: ordinalClaims(change, run.claimsDeleted),
      left: ordinalClaims(change, run.claimsLeft),
    },
    end: run.isSettled ? 'settled' : 'stuck',
    notReady: podNames(after, run.notReady),
  };
}
