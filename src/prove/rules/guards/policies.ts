/** Policies that are missing, that the API server rejects, that are outdated, or that two applications own. */
import { type GuardFinding, ORDER_GUARD, PROTECTION, stateOf, titleOf } from './finding';
import { same } from '../../../manifest/compare';
import { unique } from '../../../manifest/grouped';
import { POLICIES_RELEASE } from '../../../manifest/guards/names';
import { NAMESPACE_LABEL } from '../../../manifest/guards/objects';
import {
  bindsOrderGuard,
  type GuardBinding,
  guardBindingsIn,
  isInForce,
  orderBindingsOf,
  protectionBindingsOf,
} from '../../../manifest/guards/recognize';
import { fieldAt } from '../../../manifest/json';
import { metadataOf } from '../../../manifest/metadata';
import { kindAndName, type Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import type { Subject } from '../../../subject';
import { type GuardState, hasBudgetPolicy, markersOf } from '../../../subject/guards';

const SHARED = 'the construct GuardPolicies or the output of `cdk8s-stateful explain guards`';
const UPDATE_POLICIES =
  'write the policies again with this release, by `cdk8s synth` or `cdk8s-stateful explain guards`, and apply them';
const MOVE_TO_SHARED = `install the policies once for the cluster, with ${SHARED}. In another app than theirs, add installedPolicies: true to guards`;

export function policyFindings(subject: Subject, manifests: Manifests, units: readonly Manifests[]): GuardFinding[] {
  const { guards, manifest } = subject;
  const asks = (state: GuardState): boolean => state !== 'off' && state !== 'unavailable';
  const markers = asks(guards.deletionProtection) ? markersOf(manifest, manifests) : [];
  const ofOrder = asks(guards.order) ? orderBindingsOf(manifests.others, manifest) : [];
  const ofProtection = markers.flatMap((marker) => protectionBindingsOf(manifests.others, marker));

  function missing(guard: string, state: GuardState, bindings: readonly GuardBinding[]): GuardFinding[] {
    const title = titleOf(guard, subject);
    // A cluster profile does not repair the policies that these manifests apply.
    const unreplaced = bindings.filter(({ job }) => !bindings.some((each) => each.job === job && isInForce(each)));
    const defect = defective(title, unreplaced);
    if (defect !== undefined) return [defect];
    if (state !== 'no policies') return [];
    return [(guard === ORDER_GUARD && forAnotherSet(subject, manifests)) || notShown(title)];
  }

  const of1_6 = outdated(
    subject,
    [...ofOrder, ...ofProtection].filter(({ defect }) => defect === undefined),
  );
  return [
    ...missing(ORDER_GUARD, stateOf(subject, 'order'), ofOrder),
    ...missing(PROTECTION, stateOf(subject, 'deletionProtection'), ofProtection),
    ...of1_6,
    ...collisions(subject, [...ofOrder, ...ofProtection], unique([manifests, ...units])),
    ...(of1_6.length > 0 ? [] : withoutBudgetPolicy(subject, manifests)),
  ];
}

function defective(title: string, bindings: readonly GuardBinding[]): GuardFinding | undefined {
  const [defect] = bindings.flatMap((each) => each.defect ?? []);
  if (defect === undefined) return undefined;
  const { object, isRejected, reason } = defect;
  return {
    severity: 'error',
    message: `${title} is not in force`,
    reason: `${isRejected ? 'the API server rejects' : 'nothing is refused by'} ${kindAndName(object)}: ${reason}`,
    advice: 'write that object as `cdk8s-stateful explain guards` or the construct writes it',
    where: object.at('metadata', 'name'),
  };
}

/** The StatefulSet that a binding of one StatefulSet names. Without a namespace, it stands for each namespace. */
function targetOf({ binding: { raw } }: GuardBinding): { readonly name?: string; readonly namespace?: string } {
  const [name, namespace] = [
    ['paramRef', 'name'],
    ['matchResources', 'namespaceSelector', 'matchLabels', NAMESPACE_LABEL],
  ].map((path) => fieldAt(raw.spec, path));
  return { ...(typeof name === 'string' && { name }), ...(typeof namespace === 'string' && { namespace }) };
}

/** Kustomize renames and moves a StatefulSet, and leaves the names within its bindings as they are. */
function forAnotherSet(subject: Subject, { others, statefulSets }: Manifests): GuardFinding | undefined {
  const ownNamespace = metadataOf(subject.manifest.raw).namespace;
  const stray = guardBindingsIn(others).find((each) => {
    const { name, namespace } = targetOf(each);
    if (each.job !== 'deletions' || name === undefined || !subject.name.includes(name)) return false;
    // Without a namespace of its own, the StatefulSet may be applied to the namespace of the binding.
    if (name === subject.name && ownNamespace === undefined) return false;
    return !statefulSets.some((set) => set.name === name && [undefined, set.namespace].includes(namespace));
  });
  if (stray === undefined) return undefined;
  const { name, namespace } = targetOf(stray);
  return {
    severity: 'error',
    message: `${titleOf(ORDER_GUARD, subject)} is not in force`,
    reason:
      `its bindings name the StatefulSet ${name}${namespace ? ` in the namespace ${namespace}` : ''}.` +
      " Kustomize's namespace, namePrefix and nameSuffix do not change a binding",
    advice: MOVE_TO_SHARED,
    where: stray.binding.at('spec', 'paramRef'),
  };
}

const notShown = (title: string): GuardFinding => ({
  severity: 'warning',
  message: `${title} is not known to be enforced`,
  reason:
    'these files do not show whether the cluster has its policies, so the proof is without it. Edited policies do not count',
  advice: `add its policies, with ${SHARED}. If they are applied apart from these files, write guardPolicies: ${POLICIES_RELEASE} in the cluster profile`,
});

function outdated(subject: Subject, bindings: readonly GuardBinding[]): GuardFinding[] {
  const old = bindings.filter(({ isOutdated }) => isOutdated);
  if (old.length === 0) return [];
  const deletions = subject.parallel ? old.find(({ job }) => job === 'deletions') : undefined;
  const holdsUpPods = deletions !== undefined && subject.problem.scalesDownFirst;
  const faults = [
    ...(deletions ? ['from Kubernetes 1.38 on, a scale-down can keep the controller from replacing a pod'] : []),
    ...(subject.parallel && old.some(({ job }) => job === 'status')
      ? ['while a pod of a scale-down stops, a ready pod can be deleted beside a missing pod']
      : []),
    ...(old.some(({ job }) => job === 'watch') ? ['after a deletion of all policies, no update may be accepted'] : []),
    ...(old.some(({ job }) => job === 'protection') ? ['an edit of the marker ends the deletion protection'] : []),
  ];
  return [
    {
      severity: holdsUpPods ? 'error' : 'warning',
      message: `the guards of StatefulSet ${subject.name} have policies of release 1.6.0`,
      reason: faults.join('; ') || 'later releases have corrected them',
      advice: `${UPDATE_POLICIES}. No pod restarts`,
      where: (deletions ?? old[0]).policy.at('metadata', 'name'),
    },
  ];
}

/** The policies of 1.7.0, or a profile that names no release. */
function withoutBudgetPolicy(subject: Subject, manifests: Manifests): GuardFinding[] {
  const { manifest, guards, cluster, replicas, budgets, problem, name } = subject;
  if (guards.order !== 'on' || replicas < 2 || budgets.length === 0 || hasBudgetPolicy(manifest, manifests, cluster))
    return [];
  const isShown = bindsOrderGuard(manifests.others, manifest);
  if (problem.minReady && !isShown) return [];
  const steps = [
    UPDATE_POLICIES,
    ...(isShown ? [] : [`write guardPolicies: ${POLICIES_RELEASE} in the cluster profile`]),
    ...(problem.minReady ? ['update the library of the application, or remove minReadySeconds'] : []),
  ];
  return [
    {
      severity: 'warning',
      message: `the order guard of StatefulSet ${name} ${isShown ? 'has' : 'may have'} the policies of release 1.7.0`,
      reason: problem.minReady
        ? 'they need minReadySeconds beside a drain, and with that field an update can resume up to 17 minutes late'
        : 'they do not let a drain wait for an update, so both can stop a pod in the same moment',
      advice: `${steps.join('. Then ')}. No pod restarts`,
    },
  ];
}

const bindingsByName = perObject(({ others }: Manifests) =>
  Map.groupBy(guardBindingsIn(others), ({ binding }) => binding.name),
);

/** The policies of a StatefulSet without a namespace have only its name in theirs. */
function collisions(subject: Subject, bindings: readonly GuardBinding[], units: readonly Manifests[]): GuardFinding[] {
  const own = bindings.find((each) =>
    each.job === 'deletions'
      ? targetOf(each).name && !targetOf(each).namespace
      : each.binding.name === `${subject.name}.deletion-protection`,
  );
  if (own === undefined) return [];
  const namesakes = units
    .flatMap((unit) => bindingsByName(unit).get(own.binding.name) ?? [])
    .filter(({ binding }) => binding !== own.binding);
  const different = namesakes.find(({ binding }) => !same(binding.raw.spec, own.binding.raw.spec));
  const other = different ?? namesakes[0];
  if (other === undefined) return [];
  const { file, line } = other.binding.at('metadata', 'name');
  return [
    {
      severity: different ? 'error' : 'warning',
      message: `the policies of StatefulSet ${subject.name} have names that collide: ${file}:${line} also has the binding ${own.binding.name}`,
      reason: different
        ? 'in one cluster, the application that is applied last switches off the order guard of the other application'
        : 'in one cluster, Helm refuses the second application, and the removal of one application can end the guards of the other',
      advice: MOVE_TO_SHARED,
      where: own.binding.at('metadata', 'name'),
    },
  ];
}
