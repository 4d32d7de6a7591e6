/** The consequences of a change for objects other than StatefulSets. */
import { removedApplier, removedContainer } from './contents';
import type { ObjectChange } from './context';
import { emptied, lostClaims, missingClaims } from './data';
import { foreignClaim } from './foreign-claim';
import { grownClaim } from './grown-claim';
import { cronJob, newJob } from './jobs';
import { configuration, noPodStarts } from './needs';
import { newWorkload } from './new-workload';
import { pinnedVolume } from './pinned-volume';
import { isForced, notApplied, recreated, replacedClaim } from './recreated';
import { releasedVolume } from './released-volume';
import { keptClaim, removed, removedClaim } from './removed';
import { autoscaler, budget, scaling } from './replicas';
import { inPlace, restartsOf, rollout, stuck } from './rollout';
import { lostBackends, lostPods } from './routes';
import { servers } from './servers';
import { unbound } from './unbound';
import type { JsonObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import type { Difference } from '../differences';
import { changesInWords, differencesOf } from '../differences';
import { withoutGenerated } from '../generated';
import { lateMigration } from '../migrations';
import { changedResource, fieldsInWords } from '../operators/changed';
import { createdResource, keptResource, removedResource } from '../operators/new-and-removed';
import { withPreparations } from '../recipes/steps';
import type { Consequence, ObjectPlan } from '../report';
import { HEADLINES } from '../report';
import type { Surroundings } from '../set-change';
import { unknownForData } from '../unknown-for-data';

type Rule = (change: ObjectChange) => Consequence | readonly Consequence[] | undefined;

/** Consequences with the same headline are reported in this order. */
const RULES: readonly Rule[] = [
  replacedClaim,
  lostClaims,
  removedContainer,
  emptied,
  servers,
  lostPods,
  lostBackends,
  missingClaims,
  stuck,
  noPodStarts,
  releasedVolume,
  unbound,
  removed,
  removedApplier,
  removedClaim,
  keptClaim,
  rollout,
  inPlace,
  scaling,
  configuration,
  autoscaler,
  budget,
  removedResource,
  keptResource,
  changedResource,
  createdResource,
  cronJob,
  newJob,
  pinnedVolume,
  foreignClaim,
  grownClaim,
];

type Effects = Pick<ObjectPlan, 'where' | 'changes' | 'consequences' | 'restarts' | 'data'>;

/** The pod template of a CronJob or a Pod, under the path that the words are for. */
function inWorkload(difference: Difference): Difference {
  const [spec, first, ...rest] = difference.path;
  if (spec !== 'spec') return difference;
  if (first === 'jobTemplate') return { ...difference, path: rest };
  return first === 'containers' || first === 'initContainers' || first === 'volumes'
    ? { ...difference, path: ['spec', 'template', 'spec', first, ...rest] }
    : difference;
}

const sorted = (all: readonly Consequence[]): Consequence[] =>
  [...all].sort((a, b) => HEADLINES.indexOf(a.headline) - HEADLINES.indexOf(b.headline));

function changesOf(before: JsonObject, after: JsonObject | undefined, { results }: Surroundings): string[] {
  const { rest, files } = withoutGenerated(differencesOf(before, after).map(inWorkload), results);
  return [...changesInWords(rest), ...files];
}

/** @param refusal the refusal of the object by the API server, if there is one */
export function effectsOn(change: ObjectChange, refusal: Consequence | undefined): Effects {
  const { applied, storage, surroundings } = change;
  const { old, new: written, before, asked, after } = applied;
  const said = RULES.flatMap((rule) => rule(change) ?? []);
  const standing = isForced(change) ? undefined : refusal;
  const migration = lateMigration(applied, surroundings.results);
  const now = [standing, migration, recreated(change), notApplied(change)].flatMap((each) => each ?? []);
  const others = said.length + now.length > 0 ? said : [newWorkload(change) ?? []].flat();
  const found =
    standing === undefined
      ? sorted([...now, ...others])
      : withPreparations([...now, ...sorted(others).map((each) => ({ ...each, afterSteps: true as const }))]);
  const restarts = restartsOf(change);
  const latest = (written ?? old)!;
  const data = isKind(latest, 'PersistentVolumeClaim') ? storage.outcomeOf(applied) : undefined;
  return {
    ...(found.length > 0 && {
      where: latest.at(),
      changes: fieldsInWords(change) ?? (before === undefined ? [] : changesOf(before, asked ?? after, surroundings)),
      consequences: found,
    }),
    ...(restarts !== undefined && restarts !== 'OnDelete' && { restarts }),
    ...(data !== undefined && { data }),
    ...unknownForData(applied, found),
  };
}
