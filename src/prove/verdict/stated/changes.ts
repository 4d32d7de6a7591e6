/** The edits of the manifests that can make a stated guarantee true. */
import { admitted } from '../../../admission/admitted';
import { NAMES_WHEN_READY } from '../../../cluster/problem';
import { ORDER_GUARD_LABEL, POLICIES_RELEASE } from '../../../manifest/guards/names';
import { deepMerge, type JsonObject, objectOrEmpty } from '../../../manifest/json';
import { type Manifests, mapLists, type WrittenManifests, type WrittenObject } from '../../../manifest/objects';
import type { Stated } from '../../../manifest/stated';
import { hasReplicasField } from '../../../manifest/workloads';
import { type Subject, subjectOf } from '../../../subject';
import { inConstructWords, isOwnConstruct } from '../../../subject/construct-words';
import { isDatabase, ownEngineOf } from '../../../subject/database';
import { helperPods } from '../../../subject/pod-groups';
import { takesSeveralPods } from '../../../manifest/guards/objects';
import { hasAdmissionPolicies } from '../../../subject/guards';
import { quorumOf } from '../../../subject/readiness';
import { mostEvicted } from '../../question/fewer';
import { ON_LIVE_SET } from '../../question/guarantees/boot';
import { DESCRIPTIONS } from '../../stated';
import type { ChangeName } from '../../stated/description';
import { BY_ZONE } from '../../../cluster/placement';
import type { Cluster } from '../../../environment';
import { immediateClass, waitForConsumerAdvice } from '../../../environment/placement/refused-claim';
import { namesAsked } from '../../../environment/placement/topology';
import { HOSTNAME, ZONE, ZONE_KEYS } from '../../../environment/profile';
import { USUAL_ZONES } from '../../../subject/uneven-spread';

/** A merge patch for an object, in which null removes a field. A new object has no `object`. */
interface Patch {
  readonly object?: WrittenObject;
  readonly fields: JsonObject;
}

export interface ManifestChange {
  /** Two changes of one field do not combine. */
  readonly field: string;
  readonly text: string;
  readonly patches: readonly Patch[];
  /** Present if it changes the description of the cluster. */
  readonly cluster?: Partial<Cluster>;
}

/** Each function returns its changes only if they can change something. */
type Offer = (subject: Subject, pods: number, manifests: Manifests) => ManifestChange[];

const inSpec = (object: WrittenObject, spec: JsonObject): Patch => ({ object, fields: { spec } });

const inPod = ({ manifest }: Subject, spec: object): Patch =>
  inSpec(manifest, { template: { spec: spec as JsonObject } });

/** A pooler follows the required rules of its servers: see constructs/connections/pooler-placement.ts. */
function inPooler(subject: Subject, manifests: Manifests, specFor: (labelSelector: object) => object): Patch[] {
  const pooler = helperPods(subject, manifests).find(({ role }) => role === 'pooler');
  if (pooler === undefined) return [];
  return [inSpec(pooler.written, { template: { spec: specFor({ matchLabels: pooler.labels }) as JsonObject } })];
}

const when = (isOffered: boolean, field: string, text: string, ...patches: Patch[]): ManifestChange[] =>
  isOffered ? [{ field, text, patches }] : [];

function budgetOfOne({ budgets: [first], manifest, name, namespace }: Subject): Patch {
  if (first !== undefined) return inSpec(first, { maxUnavailable: 1, minAvailable: null });
  const spec = { maxUnavailable: 1, selector: objectOrEmpty(manifest.raw.spec).selector };
  return { fields: { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name, namespace }, spec } };
}

function replicasChange(subject: Subject, count: number): ManifestChange {
  const { manifest, scaling, replicas, budgets } = subject;
  const own = scaling === undefined || (hasReplicasField(manifest.raw) && replicas < count);
  // A StatefulDatabase with several servers has that budget by itself.
  const budget = isDatabase(subject) && replicas === 1 && budgets.length === 0 ? [budgetOfOne(subject)] : [];
  const least = scaling?.object.kind === 'ScaledObject' ? 'minReplicaCount' : 'minReplicas';
  const texts = [
    ...(own ? [`replicas: ${count}`] : []),
    ...(scaling ? [`${least}: ${count} in its ${least === 'minReplicas' ? 'autoscaler' : 'ScaledObject'}`] : []),
  ];
  const patches = [
    ...(own ? [inSpec(manifest, { replicas: count })] : []),
    ...(scaling ? [inSpec(scaling.object, { [least]: count })] : []),
  ];
  return { field: 'replicas', text: `write ${texts.join(', and ')}`, patches: [...patches, ...budget] };
}

const OFFERS: { readonly [name in ChangeName]: Offer } = {
  rolling: ({ problem, manifest }) =>
    when(
      problem.onDelete || takesSeveralPods(manifest.object.spec.updateStrategy),
      'updateStrategy',
      'use the updateStrategy RollingUpdate, without maxUnavailable',
      inSpec(manifest, { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: null } } }),
    ),
  noMinReady: ({ problem, manifest }) =>
    when(problem.minReady, 'minReadySeconds', 'remove minReadySeconds', inSpec(manifest, { minReadySeconds: null })),
  // With more replicas, or fewer after a scale-down, any other budget can allow more.
  budget: (subject) =>
    when(
      subject.budgets.length < 2 && subject.budgets[0]?.object.spec.maxUnavailable !== 1,
      'budget',
      subject.budgets.length === 0
        ? 'add a PodDisruptionBudget with maxUnavailable: 1'
        : `${mostEvicted(subject.problem) > 1 ? 'limit' : 'change'} the PodDisruptionBudget to maxUnavailable: 1`,
      budgetOfOne(subject),
    ),
  guard: (subject) =>
    when(
      subject.guards.order !== 'on' && hasAdmissionPolicies(subject.kubernetes),
      'guards',
      subject.guards.order === 'no policies'
        ? `add GuardPolicies once for the cluster. If they are applied apart from these files, write guardPolicies: ${POLICIES_RELEASE} in the cluster profile`
        : `add guards: { order: true }${isOwnConstruct(subject) ? ', and GuardPolicies once for the cluster' : ' (for YAML, see explain guards)'}`,
      { object: subject.manifest, fields: { metadata: { labels: { [ORDER_GUARD_LABEL]: 'true' } } } },
    ),
  // The engine of a StatefulDatabase chooses this field.
  policy(subject) {
    const podManagementPolicy = subject.parallel ? 'OrderedReady' : 'Parallel';
    const text = `write podManagementPolicy: ${podManagementPolicy} ${ON_LIVE_SET}`;
    return when(
      ownEngineOf(subject) === undefined,
      'podManagementPolicy',
      text,
      inSpec(subject.manifest, { podManagementPolicy }),
    );
  },
  published: ({ problem, services, manifest }) =>
    services
      .filter(({ name }) => name === manifest.object.spec.serviceName)
      .flatMap((service) =>
        when(
          problem.names === NAMES_WHEN_READY,
          'service',
          'write publishNotReadyAddresses: true in its Service',
          inSpec(service, { publishNotReadyAddresses: true }),
        ),
      ),
  retention: ({ problem, manifest }) =>
    (['whenScaled', 'whenDeleted'] as const).flatMap((field) =>
      when(
        problem[`${field}Delete`],
        field,
        `write ${field}: Retain`,
        inSpec(manifest, { persistentVolumeClaimRetentionPolicy: { [field]: 'Retain' } }),
      ),
    ),
  higherPartition({ replicas, autoscales, manifest }, pods) {
    const partition = Math.max(replicas, autoscales?.maxReplicas ?? 0) - pods;
    return when(
      partition > 0,
      'partition',
      `write partition: ${partition}`,
      inSpec(manifest, { updateStrategy: { rollingUpdate: { partition } } }),
    );
  },
  nodesApart(subject, _, manifests) {
    const { selector, template } = subject.manifest.object.spec;
    const terms = template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    const apart = (labelSelector: object, others: readonly object[] = []): object => {
      const requiredDuringSchedulingIgnoredDuringExecution = [...others, { topologyKey: HOSTNAME, labelSelector }];
      return { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution } } };
    };
    return when(
      subject.placement.apart === 0,
      'affinity',
      isOwnConstruct(subject)
        ? 'write antiAffinity: AntiAffinity.REQUIRED'
        : `add a required podAntiAffinity by ${HOSTNAME} that selects these pods`,
      inPod(subject, apart(selector, terms)),
      ...inPooler(subject, manifests, apart),
    );
  },
  zoneSpread(subject, _, manifests) {
    const { selector: labelSelector, template } = subject.manifest.object.spec;
    const others = (template.spec.topologySpreadConstraints ?? []).filter(({ topologyKey }) => topologyKey !== ZONE);
    const zones = subject.cluster.nodes && new Set(subject.cluster.nodes.map(({ labels }) => labels[ZONE])).size;
    // The scheduler counts only the zones that have a node at that moment.
    const least = (zones ?? USUAL_ZONES) >= USUAL_ZONES && namesAsked(template.spec, ZONE_KEYS).length === 0;
    const spread = {
      topologyKey: ZONE,
      maxSkew: 1,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector,
      ...(least && { minDomains: USUAL_ZONES }),
    };
    const domains = least ? `, minDomains: ${USUAL_ZONES}` : '';
    return when(
      !subject.placement.spread.some(({ domain, maxSkew }) => domain === BY_ZONE && maxSkew === 1),
      'topologySpreadConstraints',
      isOwnConstruct(subject)
        ? `write topologySpreadConstraints: [{ topology: Topology.ZONE${domains} }]`
        : `spread these pods by ${ZONE} in topologySpreadConstraints, with maxSkew: 1${domains} and whenUnsatisfiable: DoNotSchedule`,
      inPod(subject, { topologySpreadConstraints: [...others, spread] }),
      ...inPooler(subject, manifests, (ofPooler) => ({
        topologySpreadConstraints: [{ ...spread, labelSelector: ofPooler, matchLabelKeys: ['pod-template-hash'] }],
      })),
    );
  },
  waitForPods(subject) {
    const immediate = immediateClass(subject);
    if (immediate === undefined) return [];
    const storageClasses = subject.cluster.storageClasses.map((each) =>
      each === immediate ? { ...each, volumeBindingMode: 'WaitForFirstConsumer' as const } : each,
    );
    const text = waitForConsumerAdvice(immediate.name);
    return [{ field: 'volumeBindingMode', text, patches: [], cluster: { storageClasses } }];
  },
  // Members that vote stay an odd number.
  moreReplicas(subject, pods) {
    const { replicas, quorum, autoscales, readiness, manifest } = subject;
    const votes =
      quorum !== undefined ||
      quorumOf(
        { ...manifest, object: { ...manifest.object, spec: { ...manifest.object.spec, replicas: 3 } } },
        readiness,
      ) !== undefined;
    return [pods + 1, pods + 2, pods + 3]
      .filter((count) => count > Math.min(replicas, autoscales?.minReplicas ?? replicas))
      .filter((count) => count <= (autoscales?.maxReplicas ?? count) && (!votes || count % 2 === 1))
      .map((count) => replicasChange(subject, count));
  },
};

export function changesFor({ id, pods = 0, outage }: Stated, { subject, manifests }: Edited): ManifestChange[] {
  // An outage can take several pods, so more replicas are counted from the present number.
  const least =
    outage === undefined
      ? pods
      : Math.max(pods, Math.min(subject.replicas, subject.autoscales?.minReplicas ?? Infinity));
  return DESCRIPTIONS[id].helpedBy
    .flatMap((name) => OFFERS[name](subject, least, manifests))
    .map((change) => ({ ...change, text: inConstructWords(subject, change.text) }));
}

/** A StatefulSet with the objects around it. */
export interface Edited {
  readonly subject: Subject;
  readonly manifests: Manifests;
}

/** Undefined if the API server would refuse the result. A guard comes with its policies. */
export function withChanges({ subject, manifests }: Edited, changes: readonly ManifestChange[]): Edited | undefined {
  const patches = changes.flatMap((change) => change.patches);
  const patched = (object: WrittenObject): WrittenObject => ({
    ...object,
    raw: patches.reduce((raw, each) => (each.object === object ? deepMerge(raw, each.fields) : raw), object.raw),
  });
  const isPatched = (object: WrittenObject): boolean => patches.some((each) => each.object === object);
  const added = patches
    .filter(({ object }) => object === undefined)
    .slice(0, 1)
    .map(({ fields: raw }) => ({ ...subject.manifest, apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', raw }));
  const written: WrittenManifests = mapLists(manifests, (objects, list) => [
    ...objects.filter(isPatched).map(patched),
    ...(list === 'disruptionBudgets' ? added : []),
  ]);
  const { manifests: edited, refusals } = admitted(written, subject.kubernetes);
  if (refusals.length > 0) return undefined;
  const all = mapLists(manifests, (objects, list) => [
    ...objects.filter((each) => !isPatched(each)),
    ...edited[list],
  ]) as Manifests;
  const policies = { hasGuardPolicies: true, holdsBudgets: true } as const;
  const set = edited.statefulSets[0] ?? subject.manifest;
  const cluster = changes.reduce((sum, change) => ({ ...sum, ...change.cluster }), {
    ...subject.cluster,
    ...(changes.some(({ field }) => field === 'guards') && policies),
  });
  return { subject: subjectOf(set, subject.kubernetes, all, cluster), manifests: all };
}
