/** Claims without a volume, and claims that are stuck in Terminating. */
import { readOnlyStep, manualRemedy, rebindStep, retainSteps, withRetry } from './advice';
import type { Cause, CauseRule, Explained, PodContext, Remedy } from './cause';
import { isLate, quoted } from './cause';
import { orNewVolume } from './new-volume';
import { CLUSTER, kubectl, patched } from '../../advice/kubectl';
import { NO_PROVISIONER } from '../../environment/profile';
import { typed } from '../../manifest/api/typed';
import type { ObjectReference } from '../../manifest/api/types';
import { claimSpec, classNameOf, volumeSpec } from '../../manifest/claims';
import { RELEASE } from '../../manifest/guards/names';
import { listsClaim, markersIn } from '../../manifest/guards/recognize';
import { fieldAt, type JsonObject } from '../../manifest/json';
import { annotationsOf, metadataOf, objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { quantityOf, quantityText } from '../../manifest/quantity';
import { eventsAbout } from '../live/events';
import { createdAt, isTerminating, ownersOf, uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isApplied } from '../live/objects';
import { nodeNameOf } from '../live/pod';
import { commonStatus } from '../live/status';
import { claimsOfPod, volumeNameOf } from '../live/storage';
import { linear } from '../../manifest/linear';

const phaseOf = (object: JsonObject): string => commonStatus(object).phase ?? '';
const claimRefOf = (volume: JsonObject): ObjectReference => volumeSpec(volume).claimRef ?? {};

/** By the name of the claim that they are reserved for. Free volumes have an empty one. */
const volumesIn = perObject((live: LiveObjects) =>
  Map.groupBy(
    live.ofKind('PersistentVolume').map(({ raw }) => raw),
    (raw) => claimRefOf(raw).name ?? '',
  ),
);
const volumesFor = ({ live }: PodContext, claim: string): readonly JsonObject[] => volumesIn(live).get(claim) ?? [];

/** Reasons of events by which the binder or a provisioner reports a failure. */
const FAILURES = ['ProvisioningFailed', 'FailedBinding', 'ProvisioningCleanupFailed', 'VolumeMismatch'];
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';
const NO_CLASS = linear(/storageclass\S* "([^"]*)" not found/i);

export const pendingClaimsOf = (context: PodContext): JsonObject[] =>
  claimsOfPod(context).filter((object) => phaseOf(object) === 'Pending' && !isTerminating(object));

export const unbound: CauseRule<PodContext> = (context) =>
  pendingClaimsOf(context)
    .map((claim) => whyUnbound(context, claim))
    .find((cause) => cause !== undefined);

function whyUnbound(context: PodContext, claim: JsonObject): Cause | undefined {
  const { live } = context;
  const { namespace } = context.workload;
  const name = objectName(claim);
  const released = volumesFor(context, name).find((volume) => isReleasedFrom(context, volume, claim));
  if (released !== undefined) return releasedVolume(claim, released);
  if (hasFreeVolume(context, claim)) return undefined;
  const events = eventsAbout(live, { kind: 'PersistentVolumeClaim', name, namespace }, claim);
  const failure = events.find(({ reason }) => FAILURES.includes(reason));
  const awaited = events.find(({ reason }) => reason === 'ExternalProvisioning');
  const className = classNameOf(claim) ?? NO_CLASS.exec(failure?.message ?? '')?.[1];
  const ofClass = className ? ` of the class ${className}` : '';
  const storageClass = live.find('StorageClass', className ?? '');
  const isOld = isLate(context, createdAt(claim));
  const lacksClass =
    NO_CLASS.test(failure?.message ?? '') ||
    (isOld &&
      !!className &&
      storageClass === undefined &&
      live.ofKind('StorageClass').length > 0 &&
      awaited === undefined);
  const event = failure ?? awaited;
  const known = { id: 'claim', stage: 'binding', evidence: event === undefined ? [] : [quoted(event)] } as const;
  const whose = `whose PVC ${name}`;
  if (!className && (event === undefined ? isOld : /no storage class is set/.test(event.message))) {
    const remedy = withoutClass(context, claim);
    return (
      remedy && { ...known, which: `${whose} has no volume: it names no StorageClass, and gets no default`, remedy }
    );
  }
  if (lacksClass) {
    // The class was created after the event.
    if (storageClass !== undefined) return undefined;
    const others = live.ofKind('StorageClass').map((object) => object.name);
    return {
      ...known,
      which: `${whose} names the StorageClass ${className}, which does not exist`,
      why: 'the class of a PVC cannot be changed; the PVC gets its volume as soon as the class is there',
      remedy: manualRemedy(
        `the StorageClass ${className}${others.length === 0 ? '' : ` (there are ${others.join(', ')})`}`,
      ),
    };
  }
  if (isApplied(live, 'StorageClass', className ?? '')) return undefined;
  if (failure !== undefined) {
    const remedy = manualRemedy(
      failure.reason === 'ProvisioningFailed'
        ? `what the provisioner${ofClass} reports here; it retries by itself`
        : `${volumeText(claim)}${ofClass}`,
    );
    return { ...known, which: `${whose} has no volume`, remedy };
  }
  if (awaited === undefined || !isOld) return undefined;
  const provisioner = /provisioner ['"]([^'"]+)['"]/.exec(awaited.message)?.[1] ?? ofClass.trim();
  return {
    ...known,
    which: `${whose} gets no answer from the provisioner ${provisioner}`,
    remedy: manualRemedy(`the storage driver ${provisioner}: install it, or see why its controller does not run`),
  };
}

const isReservedFor = ({ workload }: PodContext, volume: JsonObject, claim: JsonObject): boolean =>
  claimRefOf(volume).name === objectName(claim) && claimRefOf(volume).namespace === workload.namespace;

/** The volume remembers the uid of an earlier claim of this name. */
function isReleasedFrom(context: PodContext, volume: JsonObject, claim: JsonObject): boolean {
  const uid = claimRefOf(volume).uid ?? '';
  const isEarlier = uid !== '' && uidOf(claim) !== '' ? uid !== uidOf(claim) : phaseOf(volume) === 'Released';
  const isKept = volumeSpec(volume).persistentVolumeReclaimPolicy !== 'Delete' || phaseOf(volume) === 'Failed';
  const isFreed = uid === '' && isApplied(context.live, 'PersistentVolume', objectName(volume));
  return isReservedFor(context, volume, claim) && isEarlier && isKept && !isFreed && !isTerminating(volume);
}

const releasedVolume = (claim: JsonObject, volume: JsonObject): Cause => ({
  id: 'released-volume',
  stage: 'binding',
  which: `whose volume ${objectName(volume)} is Released, and still names an earlier PVC ${objectName(claim)}`,
  why: 'the data are there, but a volume is not bound again while its claimRef has the uid of the old PVC',
  evidence: [
    {
      object: `PersistentVolume ${objectName(volume)}`,
      reason: phaseOf(volume),
      message: `claimRef ${objectName(claim)} ${claimRefOf(volume).uid ?? ''}`.trimEnd(),
    },
  ],
  remedy: { steps: [...retainSteps(objectName(volume), volume), rebindStep(objectName(volume))], changes: 'cause' },
});

/** A volume that fits is bound soon (pv_controller.go:syncUnboundClaim), so an earlier failure is out of date. */
export function hasFreeVolume(context: PodContext, claim: JsonObject): boolean {
  const wanted = claimSpec(claim);
  const size = quantityOf(wanted.resources?.requests?.storage).nanos;
  return [...volumesFor(context, objectName(claim)), ...volumesFor(context, '')].some((raw) => {
    const volume = volumeSpec(raw);
    const isNew = isApplied(context.live, 'PersistentVolume', objectName(raw));
    if ((claimRefOf(raw).name ?? '') !== '') {
      return isReservedFor(context, raw, claim) && (isNew || phaseOf(raw) !== 'Released');
    }
    return (
      (isNew || ['Pending', 'Available'].includes(phaseOf(raw))) &&
      wanted.selector === undefined &&
      (volume.storageClassName ?? '') === (classNameOf(claim) ?? '') &&
      quantityOf(volume.capacity?.storage).nanos >= size &&
      (wanted.accessModes ?? []).every((mode) => (volume.accessModes ?? []).includes(mode))
    );
  });
}

export function volumeText(claim: JsonObject): string {
  const spec = claimSpec(claim);
  const size = spec.resources?.requests?.storage;
  return [
    size === undefined ? 'a volume' : `a volume of ${quantityText(quantityOf(size))}`,
    ...(spec.accessModes ?? []),
  ].join(', ');
}

/** A claim without a class takes the one that becomes the default (KEP-3333). Undefined if one has just become so. */
function withoutClass({ live }: PodContext, claim: JsonObject): Remedy | undefined {
  if (classNameOf(claim) === '') return manualRemedy(`${volumeText(claim)}, without a class`);
  const classes = live.ofKind('StorageClass');
  if (classes.some(({ raw }) => annotationsOf(raw)[DEFAULT_CLASS] === 'true')) return undefined;
  const provisioning = classes.filter(({ raw }) => typed(raw, 'StorageClass').provisioner !== NO_PROVISIONER);
  if (provisioning.length !== 1) {
    const names = provisioning.length === 0 ? '' : ` (there are ${provisioning.map(({ name }) => name).join(', ')})`;
    return manualRemedy(`a default StorageClass${names}; or ${volumeText(claim)}, without a class`);
  }
  const command = kubectl(CLUSTER, [
    'annotate',
    'storageclass',
    provisioning[0].name,
    `${DEFAULT_CLASS}=true`,
    '--overwrite',
  ]);
  return {
    steps: [{ commands: [command], cost: 'every PVC of the cluster that names no class gets this one' }],
    changes: 'cause',
  };
}

/**
 * The claim is bound again when a volume of the old name appears, without a claimRef or with the claim's uid in it
 * (pv_controller.go:syncBoundClaim).
 */
export const lostVolume: CauseRule<PodContext> = (context) => {
  const claim = claimsOfPod(context).find((object) => phaseOf(object) === 'Lost');
  if (claim === undefined) return undefined;
  const name = objectName(claim);
  const volume = volumeNameOf(claim);
  const found = context.live.find('PersistentVolume', volume);
  const holder = claimRefOf(found ?? {}).name ?? '';
  const uid = uidOf(claim);
  if (found !== undefined && (holder === '' || (uid !== '' && claimRefOf(found).uid === uid))) return undefined;
  const known = {
    id: 'lost-volume',
    stage: 'binding',
    which: `whose PVC ${name} has lost its volume`,
    evidence: [{ object: `PersistentVolumeClaim ${name}`, reason: 'Lost', message: `volume ${volume}` }],
  } as const;
  if (found === undefined) return { ...known, ...withoutVolume(context, volume) };
  if (holder !== name || uid === '') {
    return {
      ...known,
      why: `${volume} is reserved for ${holder}`,
      remedy: manualRemedy('decide which PVC the data belong to'),
    };
  }
  const step = {
    commands: [patched(CLUSTER, 'pv', volume, { spec: { claimRef: { uid, resourceVersion: null } } })],
    cost: 'the PVC binds to the volume again, with its data',
  };
  const steps = [...retainSteps(volume, found), step];
  return {
    ...known,
    why: `the claimRef of ${volume} lacks the uid of this PVC`,
    remedy: { steps, changes: 'cause' },
  };
};

export const withoutVolume = (context: PodContext, volume: string): Pick<Cause, 'why' | 'remedy'> => ({
  why: 'the PersistentVolume is gone, but its disk may still exist: do not delete the PVC before you know',
  remedy: orNewVolume(
    context,
    `create the PersistentVolume ${volume} again, under that name, for the same disk or one from a backup, ` +
      'with the reclaim policy Retain and without a claimRef; the PVC then binds again',
  ),
});

/** Kubernetes removes this finalizer itself once no pod uses the claim. */
const PROTECTS = 'kubernetes.io/pvc-protection';

/** A claim that a running pod uses is in deleted-claims.ts. */
export const keptClaim: CauseRule<PodContext> = (context): Cause | undefined => {
  const { live, pod } = context;
  const { namespace } = context.workload;
  const claim = claimsOfPod(context).find(isTerminating);
  const finalizers = (metadataOf(claim).finalizers ?? []).filter((each) => each !== PROTECTS).join(', ');
  if (claim === undefined || finalizers === '' || nodeNameOf(pod ?? {}) !== '') return undefined;
  const name = objectName(claim);
  const volume = volumeNameOf(claim);
  const known = {
    id: 'claim-finalizer',
    stage: 'old claim',
    which: `whose old PVC ${name} is stuck in Terminating`,
    evidence: [{ object: `PersistentVolumeClaim ${name}`, reason: 'metadata.finalizers', message: finalizers }],
  } as const;
  const copy = copyInProgress(context, claim);
  if (copy !== undefined) {
    return {
      ...known,
      why: `a ${copy} of this PVC is not finished, and may become the only copy of its data: leave the finalizer`,
      remedy: manualRemedy(
        `wait for the ${copy}, whose status says if it fails. Only if nobody needs it, delete it; its controller then lets the PVC go`,
      ),
    };
  }
  // The patch deletes the claim. `kubectl wait --for=delete` could find the new one of that name, and wait in vain.
  const steps = [
    ...(volume === '' ? [] : retainSteps(volume, live.find('PersistentVolume', volume))),
    {
      first: `make sure that the controller that set ${finalizers} has finished, or is gone`,
      commands: [patched({ namespace }, 'pvc', name, { metadata: { finalizers: null } })],
      cost: `${context.name} gets an empty volume${volume === '' ? '' : `; the old data stay in ${volume}`}`,
    },
  ];
  return {
    ...known,
    why: `the finalizer ${finalizers} blocks its deletion, and the new pod needs a new PVC of that name`,
    remedy: { steps, changes: 'cause' },
  };
};

/** The finalizers of CSI's snapshot controller and provisioner, while they read a PVC. */
const BEING_COPIED = {
  VolumeSnapshot: 'snapshot.storage.kubernetes.io/pvc-as-source-protection',
  clone: 'provisioner.storage.kubernetes.io/cloning-protection',
};

/** A finalizer is left over only if the input has the snapshots of the PVC, and all are ready. */
function copyInProgress({ live, workload }: PodContext, claim: JsonObject): string | undefined {
  const [copy] =
    Object.entries(BEING_COPIED).find(([, finalizer]) => metadataOf(claim).finalizers?.includes(finalizer)) ?? [];
  const snapshots = live
    .ofKind(copy ?? '', workload.namespace)
    .filter(({ raw }) => fieldAt(raw.spec, ['source', 'persistentVolumeClaimName']) === objectName(claim));
  return snapshots.length > 0 && snapshots.every(({ raw }) => fieldAt(raw.status, ['readyToUse']) === true)
    ? undefined
    : copy;
}

/** With `whenScaled: Delete`, the PVC of a removed pod waits for the garbage collector, which deletion protection refuses. */
export const protectedOldClaim: CauseRule<PodContext> = (context) => {
  const { live, workload, name: podName } = context;
  const markers = markersIn(live.manifests.others).get(workload.namespace) ?? [];
  const isKept = (claim: JsonObject): boolean =>
    ownersOf(claim).some(({ kind, name }) => kind === 'Pod' && name === podName) &&
    !isTerminating(claim) &&
    markers.some((marker) => listsClaim(marker, objectName(claim)));
  const kept = claimsOfPod(context).filter(isKept);
  if (kept.length === 0) return undefined;
  const names = kept.map(objectName);
  const deletion = {
    first: `make sure that nobody needs the data that ${podName} had before the scale-down`,
    commands: [
      kubectl(workload, ['annotate', 'pvc', ...names, RELEASE]),
      kubectl(workload, ['delete', 'pvc', ...names, '--ignore-not-found']),
    ],
    cost: `deletes these data, as whenScaled: Delete asks; ${podName} gets an empty volume`,
  };
  return {
    id: 'protected-claim',
    stage: 'creation',
    which: `whose old PVC ${names.join(', ')} is kept by deletion protection`,
    why: 'whenScaled: Delete gave the PVC to the removed pod, and the controller waits for its deletion, which the API server refuses. To avoid that, write whenScaled: Retain',
    evidence: [
      { object: `PersistentVolumeClaim ${names[0]}`, reason: 'metadata.ownerReferences', message: `Pod/${podName}` },
    ],
    remedy: withRetry(context, { steps: [deletion], changes: 'cause' }),
  };
};

/** For a pod of which only the scheduler says that it waits for a claim. */
export const unexplainedClaim = ({ workload, claims }: PodContext): Explained => ({
  id: 'claim',
  stage: 'binding',
  which: `whose PVC ${claims.length === 1 ? `${claims[0]} ` : ''}has no volume`,
  why: 'the events of the PVC say why',
  look: readOnlyStep(kubectl(workload, ['describe', 'pvc', ...claims])),
});
