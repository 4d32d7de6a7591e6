/** The one judgement of the pods of any workload: they start, they cannot start, or that is not known. */
import { volumeReach } from '../rules/volume-reach';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import type { Pods } from '../../subject/pods';
import { OBSTACLES, STATIC_RULES } from '../rules';
import { imageTag } from '../rules/image-tag';
import { members } from '../rules/members';
import { nameLength } from '../rules/name-length';
import { podOf } from '../rules/pods';
import { quota } from '../rules/quota';
import { serversOf } from '../rules/servers';
import { sharedClaim } from '../rules/shared-claim';

export interface StartJudgement {
  /** `starts`: each container runs a known server through its known entry, and meets all known preconditions. */
  readonly verdict: 'starts' | 'cannot start' | 'not known';
  /** Whether a finding says that they cannot start, or may not. */
  readonly isDoubted: boolean;
  /** The servers that the rules have checked, and the containers with any other program. */
  readonly servers: readonly string[];
  readonly unknown: readonly string[];
}

const START_RULES = new Set(STATIC_RULES.filter(({ aboutStart }) => aboutStart).map(({ id }) => id));

/** Rules whose errors stop a pod, and whose warnings are about something else. */
const STOPPING_RULES = new Set(
  [...OBSTACLES, imageTag, members, quota, sharedClaim, nameLength, volumeReach].map(({ id }) => id),
);

export const isAboutStart = ({ rule, severity }: Diagnostic): boolean =>
  START_RULES.has(rule) || (severity === 'error' && STOPPING_RULES.has(rule));

const DATA_RULES = new Set(STATIC_RULES.filter(({ aboutData }) => aboutData).map(({ id }) => id));

export const isAboutData = ({ rule }: Diagnostic): boolean => DATA_RULES.has(rule);

/** The findings for a workload that is no StatefulSet. */
export const checkWorkload = (workload: Pods, manifests: Manifests): Diagnostic[] =>
  STATIC_RULES.flatMap((rule) => rule.checkWorkload?.(workload, manifests) ?? []);

export function judgeStart(workload: Pods, manifests: Manifests, allFindings: readonly Diagnostic[]): StartJudgement {
  const findings = allFindings.filter(isAboutStart);
  const known = serversOf(workload, manifests).filter(({ facts, start }) => facts !== undefined && start !== 'script');
  const others = allContainers(podOf(workload)).filter((each) => !known.some(({ container }) => container === each));
  const grounds = {
    isDoubted: findings.length > 0,
    servers: known.map(({ engine }) => engine.name),
    unknown: others.map(({ name }) => name),
  };
  if (findings.some(({ severity }) => severity === 'error')) return { verdict: 'cannot start', ...grounds };
  return { verdict: others.length + findings.length === 0 ? 'starts' : 'not known', ...grounds };
}
