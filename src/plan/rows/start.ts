/** Whether the next pods of a workload start. The old ones are taken to run. */
import { repositoryOf, versionOf } from '../../images/reference';
import { claimNames, declaredReplicas } from '../../manifest/workloads';
import { podOf } from '../../prove/rules/pods';
import { judgeStart } from '../../prove/verdict/pod-start';
import type { Pods } from '../../subject/pods';
import { type Difference, differencesOf, isOnlyFormatting } from '../changes/differences';
import { podChangeOf } from '../changes/pod-change';
import type { Surroundings } from '../changes/surroundings';
import type { Consequence, SetPlan } from '../report';
import type { Change } from '../rules/rule';
import { claimNamed } from '../storage/mounts';

const STOPPING: readonly Consequence['rule'][] = [
  'start',
  'stuck',
  'missing-configuration',
  'engine-version',
  'platform',
];

export function startOfPods(change: Change, consequences: readonly Consequence[]): Pick<SetPlan, 'start'> {
  const pods = podChangeOf(change);
  if (pods === undefined || declaredReplicas(pods.after.manifest.raw) === 0) return {};
  const obstacles = consequences.filter(({ rule }) => STOPPING.includes(rule));
  if (obstacles.some(({ fails }) => fails)) return { start: 'cannot start' };
  const isConfigured = consequences.some(({ rule, internal }) => rule === 'configuration' && !internal?.isKnown);
  const { before, after } = pods;
  if (before === undefined || obstacles.length > 0 || isConfigured) return { start: 'not known' };

  const differences = differencesOf(before.manifest.object.spec.template, after.manifest.object.spec.template);
  const addsPods = (declaredReplicas(after.manifest.raw) ?? 0) > (declaredReplicas(before.manifest.raw) ?? 0);
  if (differences.length === 0 && !addsPods) return {};
  if (hasUnknownClaim(after, change.surroundings)) return { start: 'not known' };
  const inSpec = differences.filter((difference) => difference.path[0] === 'spec' && !isOnlyFormatting(difference));
  if (inSpec.length === 0) return { start: 'starts' };
  if (!inSpec.every(isPatchRelease)) return { start: 'not known' };
  return { start: judgeStart(after, change.surroundings.after, pods.newFindings).verdict };
}

/** Another pod may hold a claim whose access mode no manifest shows. */
const hasUnknownClaim = (pods: Pods, { storage }: Surroundings): boolean =>
  claimNames(podOf(pods)).some((name) => claimNamed(storage.after.claims, pods.namespace, name) === undefined);

/** Whether only the last number of an image's version changes. */
function isPatchRelease({ path, before, after }: Difference): boolean {
  if (path.at(-1) !== 'image' || typeof before !== 'string' || typeof after !== 'string') return false;
  const series = (image: string) => versionOf(image)?.slice(0, -1).join('.');
  return repositoryOf(before) === repositoryOf(after) && Boolean(series(before)) && series(before) === series(after);
}
