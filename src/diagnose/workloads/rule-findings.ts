/** The findings of the rules of `prove` for the live objects, as far as they can explain why a pod is stuck. */
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { objectName } from '../../manifest/metadata';
import { STATIC_RULES } from '../../prove/rules';
import { checkWorkload, isAboutStart } from '../../prove/verdict/pod-start';
import { workloadPods } from '../../subject/pods';
import { causeOf, contextOf } from '../causes';
import type { ExistingPod } from '../causes/cause';
import { hasReadyTwin } from '../causes/probes';
import { declaredObjects, declaredSet } from '../live/declared';
import { uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady, revisionOfPod } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { type Findings, TROUBLED } from '../report';

const NAMES = [
  'governing-service',
  'dns-policy',
  'peer-names',
  'network-policy',
  'ip-family',
  'variables',
  'members',
  'member-id',
];
const FILES = [
  'volume-ownership',
  'data-path',
  'file-share',
  'shared-claim',
  'claim-mounts',
  'new-volume',
  'shared-memory',
];

/** For each cause: the rules whose errors can explain it, and the rules whose warnings can too. Each is the end of an id. */
const EXPLAINED_BY: {
  readonly [cause: string]: { readonly errors?: readonly string[]; readonly warnings?: readonly string[] };
} = {
  'crash': { errors: [...NAMES, ...FILES], warnings: ['volume-ownership', 'file-share'] },
  'log': { errors: [...NAMES, ...FILES] },
  'init': { errors: NAMES },
  'probe': { errors: [...NAMES, 'readiness-probe'], warnings: ['probe-timeout'] },
  'probe-kill': { errors: NAMES, warnings: ['liveness-probe', 'probe-timeout', 'recovery-time'] },
  'memory': { warnings: ['memory-limit'] },
  'scheduling': { errors: ['anti-affinity', 'volume-reach', 'shared-claim', 'storage-class', 'architecture'] },
  'claim': { errors: ['storage-class', 'pending-claim'] },
  'image': { warnings: ['image-mirror'] },
};

/** A container that fails after its creation may lack anything that the rules know about its start. */
const AT_START = ['crash', 'log', 'init', 'probe', 'container'];

const MAX_FINDINGS = 3;

export function withRuleFindings(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { object, template, observedTemplate } = workload;
  // A description leaves out fields of the spec.
  if (!TROUBLED.includes(found.state) || template === undefined || observedTemplate || uidOf(object!) === '')
    return found;
  const { updateRevision } = setStatus(object);
  const causes = unique(
    workload.pods
      .filter((pod) => !isReady(pod) && (updateRevision ?? revisionOfPod(pod)) === revisionOfPod(pod))
      .flatMap((pod) => causeInTemplate({ ...contextOf(live, workload, objectName(pod), pod), pod }) ?? []),
  ).filter((id) => Object.hasOwn(EXPLAINED_BY, id) || AT_START.includes(id));
  if (causes.length === 0) return found;
  const { why = [] } = found;
  const shown = why.join(' ');
  const added = findingsOf(live, workload)
    .filter((finding) => causes.some((cause) => explains(finding, cause)) && !shown.includes(finding.message))
    .sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'));
  return { ...found, why: [...why, ...unique(added.map(sentenceOf)).slice(0, MAX_FINDINGS)] };
}

/** What keeps every pod from starting explains nothing while a pod of the same template is ready. */
function causeInTemplate(context: ExistingPod): string | undefined {
  const id = causeOf(context)?.id;
  return id !== undefined && AT_START.includes(id) && hasReadyTwin(context) ? undefined : id;
}

function explains(finding: Diagnostic, cause: string): boolean {
  const { rule, severity } = finding;
  // A question asks for objects that the input may only leave out.
  if (severity === 'question') return false;
  const { errors = [], warnings = [] } = EXPLAINED_BY[cause] ?? {};
  const name = rule.slice(rule.indexOf('/') + 1);
  return (
    (AT_START.includes(cause) && isAboutStart(finding)) ||
    warnings.includes(name) ||
    (severity === 'error' && errors.includes(name))
  );
}

function findingsOf(live: LiveObjects, workload: Workload): readonly Diagnostic[] {
  const declared = declaredSet(live, workload);
  if (declared !== undefined) return STATIC_RULES.flatMap(({ check }) => check(declared.subject, declared.manifests));
  const { manifests, cluster } = declaredObjects(live);
  const written = manifests.others.find(({ raw }) => raw === workload.object);
  return written === undefined ? [] : checkWorkload(workloadPods(written, live.kubernetes, cluster), manifests);
}

const sentenceOf = ({ rule, message, reason, advice }: Diagnostic): Sentence =>
  `prove finds (${rule}): ${[message, reason].filter(Boolean).join('; ')}${advice ? `. To correct it: ${advice}` : ''}`;
