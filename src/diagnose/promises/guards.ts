/** Whether the API server enforces each guard that a running StatefulSet asks for. */
import { allOf, broken, type Check, holds, type Promiser, unknown } from './check';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { unique } from '../../manifest/grouped';
import {
  CHECK_ANNOTATION,
  GUARDS_SINCE,
  ORDER_GUARD_LABEL,
  POLICIES_RELEASE,
  PROTECTED_CLAIMS,
  PROTECTION_LABEL,
  RELEASE_ANNOTATION,
} from '../../manifest/guards/names';
import { claimPatternsOf, markerNameOf } from '../../manifest/guards/objects';
import {
  bindsProtection,
  entriesIn,
  type GuardBinding,
  isMarker,
  isReleased,
  listsClaim,
  orderBindingsOf,
  protectionBindingsOf,
} from '../../manifest/guards/recognize';
import { labelsOf, withMetadata } from '../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../manifest/objects';
import { claimNames, podSpec } from '../../manifest/workloads';
import { misspeltOrderGuard, misspeltProtection } from '../../prove/rules/guards/spelling';
import type { GuardFinding } from '../../prove/rules/guards/finding';
import { databaseOf } from '../../subject/database';
import {
  type GuardStates,
  hasAdmissionPolicies,
  hasBudgetPolicy,
  isByDefault,
  releasedTemplateOf,
} from '../../subject/guards';
import { namesText } from '../causes/advice';
import { eventsAbout } from '../live/events';
import { listsAll, listsPolicies } from '../live/listing';
import { createdAt, isTerminating } from '../live/metadata';
import { isAboutStaleCopy, isOfOrderGuard } from '../workloads/order-guard';

const INSTALL: Step = {
  commands: ['npx --no cdk8s-stateful explain guards | kubectl apply -f -'],
  cost: 'installs the policies for the whole cluster, and restarts no pod',
};

const UNAVAILABLE = broken(`admission policies need Kubernetes 1.${GUARDS_SINCE}`, [{ words: 'upgrade the cluster' }]);

const ofFinding = ({ reason = '', advice = '' }: GuardFinding): Check => broken(reason, [{ words: advice }]);

function withoutPolicies({ live }: Promiser, bindings: readonly GuardBinding[]): Check {
  const [defect] = bindings.flatMap((each) => each.defect ?? []);
  if (defect !== undefined) return broken(`${kindAndName(defect.object)} refuses nothing: ${defect.reason}`, [INSTALL]);
  if (!listsPolicies(live)) return unknown('the input does not show the admission policies');
  const some = bindings.length > 0 ? 'some of its admission policies are' : 'its admission policies are';
  return broken(`${some} not among the objects of the cluster, or were edited`, [INSTALL]);
}

/** Undefined if the StatefulSet does not ask for it. */
export function orderGuardCheck(set: Promiser): Check | undefined {
  const { live, workload, subject, manifests } = set;
  const { order } = subject.guards;
  if (isIdle(set, 'order')) return undefined;
  if (order === 'off') return misspeltOrderGuard(subject).map(ofFinding)[0] ?? withoutLabel(set);
  if (order === 'unavailable') return UNAVAILABLE;
  if (order === 'no policies') return withoutPolicies(set, orderBindingsOf(manifests.others, subject.manifest));
  if (order === 'unsuitable')
    return broken('its updateStrategy lets the controller delete several pods at once', [
      { words: 'write updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}' },
    ]);
  if (isAboutStaleCopy(eventsAbout(live, workload, workload.object).find(isOfOrderGuard)))
    return broken('the API server has stopped watching StatefulSets (kubernetes#130887)', [
      { words: 'restart the API server' },
    ]);
  const isPresent = hasBudgetPolicy(subject.manifest, manifests, subject.cluster);
  const found = `its admission policies apply to this StatefulSet${isPresent ? '' : `. Update them to ${POLICIES_RELEASE}, so that a drain waits for an update`}`;
  if (!wasAppliedAgain(set)) return holds(found);
  const check = ['annotate', 'statefulset', subject.name, `${CHECK_ANNOTATION}=order-guard`, '--dry-run=server'];
  return {
    ...holds(`${found}. But its PVCs are older, and no object shows whether earlier policies were deleted`),
    steps: [
      {
        commands: [kubectl(subject, check)],
        cost: 'changes nothing. Unless it says that the check has passed, the guard is off until the API server restarts',
      },
    ],
  };
}

/** The trace of `kubectl delete -f` and a new apply. After that, the API server may not watch (kubernetes#130887). */
function wasAppliedAgain(set: Promiser): boolean {
  const { live, subject, manifests, workload } = set;
  const bindings = orderBindingsOf(manifests.others, subject.manifest).map(
    ({ binding }) => live.find(binding.kind, binding.name) ?? {},
  );
  const applied = Math.min(...[workload.object ?? {}, ...bindings].map(createdAt));
  return claimsInUse(set).some(
    (claim) => createdAt(live.find('PersistentVolumeClaim', claim, workload.namespace) ?? {}) < applied,
  );
}

/** The program of a database asks for a guard also after somebody has removed its label or its marker. */
const isInProgram = ({ subject }: Promiser, guard: keyof GuardStates): boolean =>
  isByDefault(subject.manifest, guard) || databaseOf(subject)?.properties?.get(`guards.${guard}`) === 'true';

/** A guard that nobody has asked for promises nothing in a cluster that shows none of its policies. */
const isIdle = ({ subject, manifests }: Promiser, guard: keyof GuardStates): boolean =>
  isByDefault(subject.manifest, guard) &&
  (guard === 'order'
    ? orderBindingsOf(manifests.others, asGuarded(subject.manifest))
    : protectionBindingsOf(manifests.others, markerFor(subject.manifest))
  ).length === 0;

const asGuarded = (set: WrittenObject): WrittenObject => ({
  ...set,
  raw: withMetadata(set.raw, { labels: { ...labelsOf(set.raw), [ORDER_GUARD_LABEL]: 'true' } }),
});

const markerFor = (set: WrittenObject): WrittenObject => ({
  ...set,
  name: markerNameOf(set.name),
  raw: { metadata: { labels: { [PROTECTION_LABEL]: set.name } } },
});

function withoutLabel(set: Promiser): Check | undefined {
  if (!isInProgram(set, 'order')) return undefined;
  const command = kubectl(set.subject, [
    'label',
    'statefulset',
    set.subject.name,
    `${ORDER_GUARD_LABEL}=true`,
    '--overwrite',
  ]);
  return broken(`the StatefulSet has lost the label ${ORDER_GUARD_LABEL}`, [
    { commands: [command], cost: 'restarts no pod' },
  ]);
}

/** Undefined if the StatefulSet does not ask for it. */
export function protectionCheck(set: Promiser): Check | undefined {
  const { live, subject, manifests } = set;
  const patterns = claimPatternsOf(subject.manifest.raw);
  if (patterns.length === 0 || isIdle(set, 'deletionProtection')) return undefined;
  const markers = live
    .ofKind('ServiceAccount', subject.namespace)
    .filter(isMarker)
    .filter(
      (each) =>
        labelsOf(each.raw)[PROTECTION_LABEL] === subject.name || patterns.some((claim) => listsClaim(each, claim)),
    );
  if (markers.length === 0) return withoutMarker(set);
  if (!hasAdmissionPolicies(subject.kubernetes)) return UNAVAILABLE;
  const kept = markers.filter((marker) => !isReleased(marker));
  const counted = kept.length > 0 ? kept : markers;
  const unbound = counted.find((marker) => !bindsProtection(manifests.others, marker));
  return allOf(
    ...markers.filter((marker) => isNeededAgain(marker, kept, patterns)).map(releasedMarker),
    unlisted(set, markers),
    releasedClaims(set),
    unbound === undefined
      ? holds(`its admission policy is there, the marker lists ${patterns.join(' ')}, and nothing is released`)
      : withoutPolicies(set, protectionBindingsOf(manifests.others, unbound)),
  );
}

function withoutMarker(set: Promiser): Check | undefined {
  const { live, subject, manifests } = set;
  const [misspelt] = misspeltProtection(subject, manifests);
  if (misspelt !== undefined) return ofFinding(misspelt);
  if (!isInProgram(set, 'deletionProtection')) return undefined;
  if (!listsAll(live, 'ServiceAccount')) return unknown('the input does not show the ServiceAccounts');
  return broken(`its marker, the ServiceAccount ${markerNameOf(subject.name)}, does not exist`, [
    { words: 'apply the manifests again' },
  ]);
}

/** A released marker does no harm while another marker lists the same PVCs. */
const isNeededAgain = (marker: WrittenObject, kept: readonly WrittenObject[], patterns: readonly string[]): boolean =>
  isReleased(marker) &&
  (kept.length === 0 ||
    patterns.some((claim) => listsClaim(marker, claim) && !kept.some((each) => listsClaim(each, claim))));

const endOfRelease = (objects: readonly WrittenObject[], resource: string): Step => ({
  first: 'make sure that nobody is deleting these data on purpose',
  commands: [kubectl(objects[0], ['annotate', resource, ...objects.map(({ name }) => name), `${RELEASE_ANNOTATION}-`])],
  cost: 'ends the release',
});

const releasedMarker = (marker: WrittenObject): Check =>
  broken(`the marker ${marker.name} is released, so the PVCs and the namespace can be deleted`, [
    endOfRelease([marker], 'serviceaccount'),
  ]);

const claimsInUse = ({ workload }: Promiser): string[] =>
  unique(workload.pods.flatMap((pod) => claimNames(podSpec(pod))));

function unlisted(set: Promiser, markers: readonly WrittenObject[]): Check | undefined {
  const isListed = (claim: string): boolean => markers.some((marker) => listsClaim(marker, claim));
  const patterns = claimPatternsOf(set.subject.manifest.raw);
  const ofOlderPods = claimsInUse(set).filter(
    (claim) => !patterns.includes(claim) && !patterns.includes(claim.replace(/-\d+$/, '-*')),
  );
  const missing = [...patterns, ...ofOlderPods].filter((claim) => !isListed(claim));
  if (missing.length === 0) return undefined;
  const [marker] = markers;
  const list = `${PROTECTED_CLAIMS}=${[...entriesIn(marker), ...missing].join(' ')}`;
  return broken(`the marker ${marker.name} does not list ${namesText(missing)}`, [
    {
      commands: [kubectl(marker, ['annotate', 'serviceaccount', marker.name, list, '--overwrite'])],
      cost: 'write the same list in the manifests',
    },
  ]);
}

function releasedClaims(set: Promiser): Check | undefined {
  const { live, subject } = set;
  if (releasedTemplateOf(subject.manifest) >= 0)
    return broken(`a volumeClaimTemplate has ${RELEASE_ANNOTATION}, so each new PVC is released`, [
      { words: 'remove the annotation from the template, and from the PVCs that exist' },
    ]);
  if (!listsAll(live, 'PersistentVolumeClaim')) return unknown('the input does not show the PVCs');
  const patterns = claimPatternsOf(subject.manifest.raw);
  const isOwn = (name: string): boolean =>
    patterns.includes(name) || claimsInUse(set).includes(name) || isOfWantedPod(set, name);
  const released = live
    .ofKind('PersistentVolumeClaim', subject.namespace)
    .filter((claim) => isReleased(claim) && !isTerminating(claim.raw) && isOwn(claim.name));
  if (released.length === 0) return undefined;
  const names = namesText(released.map(({ name }) => name));
  return broken(`${names} ${released.length === 1 ? 'is' : 'are'} released, and can be deleted`, [
    endOfRelease(released, 'pvc'),
  ]);
}

function isOfWantedPod({ subject: { claims, name, start, replicas } }: Promiser, claim: string): boolean {
  const [, prefix, ordinal] = /^(.*)-(\d+)$/.exec(claim) ?? [];
  const slot = Number(ordinal) - start;
  return claims.some((template) => `${template.name}-${name}` === prefix) && slot >= 0 && slot < replicas;
}
