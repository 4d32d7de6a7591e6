/**
 * Defaults of workloads other than StatefulSets, and of objects without a namespace:
 * pkg/apis/{apps,batch,core,storage}/v1/defaults.go, and the fields that strategies set in new objects.
 */
import { filledTemplate, withDefaults, withPointerDefaults } from './fill';
import type { Profile } from './profile';
import type { JsonObject } from '../manifest/json';
import { object, objectIf, pairs, text, texts } from './values';

type Fill = (of: JsonObject, profile: Profile) => JsonObject;

/** Fills the spec and its pod template. */
const filledWorkload =
  (fill: (spec: JsonObject) => JsonObject): Fill =>
  (of, profile) => {
    const spec = object(of, 'spec');
    return { ...of, spec: { ...fill(spec), template: filledTemplate(object(spec, 'template'), profile) } };
  };

/** Drops `scheduling`, whose gate WorkloadWithDeployment is off. */
export const filledDeployment = filledWorkload(({ scheduling: _, ...spec }) => ({
  ...withPointerDefaults(spec, { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 }),
  strategy: filledStrategy(object(spec, 'strategy'), { maxUnavailable: '25%', maxSurge: '25%' }),
}));

export const filledReplicaSet = filledWorkload((spec) => withPointerDefaults(spec, { replicas: 1 }));

export const filledDaemonSet = filledWorkload((spec) => ({
  ...withPointerDefaults(spec, { revisionHistoryLimit: 10 }),
  updateStrategy: filledStrategy(object(spec, 'updateStrategy'), { maxUnavailable: 1, maxSurge: 0 }),
}));

function filledStrategy(
  written: JsonObject,
  defaults: { readonly maxUnavailable: string | number; readonly maxSurge: string | number },
): JsonObject {
  const type = text(written, 'type') || 'RollingUpdate';
  const rollingUpdate = withPointerDefaults(object(written, 'rollingUpdate'), { ...defaults });
  return type === 'RollingUpdate' ? { ...written, type, rollingUpdate } : { ...written, type };
}

export const filledCronJob: Fill = (of, profile) => {
  const spec = object(of, 'spec');
  const limits = { suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 };
  const [job, metadata] = [object(spec, 'jobTemplate'), object(of, 'metadata')];
  const template = filledTemplate(object(object(job, 'spec'), 'template'), profile);
  return {
    ...of,
    metadata,
    spec: {
      ...withDefaults(withPointerDefaults(spec, limits), { concurrencyPolicy: 'Allow' }),
      jobTemplate: { ...job, spec: { ...object(job, 'spec'), template } },
    },
  };
};

export function filledJob(of: JsonObject, profile: Profile, old?: JsonObject): JsonObject {
  const [metadata, written] = [object(of, 'metadata'), object(of, 'spec')];
  const isParallel = written.completions !== undefined || written.parallelism !== undefined;
  const spec = withPointerDefaults(written, {
    ...(!isParallel && { completions: 1 }),
    parallelism: 1,
    backoffLimit: written.backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    ...(profile.podReplacementPolicy && {
      podReplacementPolicy: written.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
    }),
  });
  const filled = { ...of, spec: { ...spec, template: filledTemplate(object(written, 'template'), profile) } };
  const job = old === undefined && spec.manualSelector !== true ? withSelector(filled) : filled;
  const labels = objectIf(object(object(object(job, 'spec'), 'template'), 'metadata'), 'labels');
  // Defaults are set again when the stored object is read, so these are the generated labels, too.
  return pairs(metadata, 'labels').length > 0 || labels === undefined
    ? job
    : { ...job, metadata: { ...metadata, labels } };
}

/** The UID in the selectors of new Jobs. Any one is fine, because each Job is only compared with itself. */
const UID = '00000000-0000-0000-0000-000000000000';

/** registry/batch/job/strategy.go:generateSelector. */
function withSelector(job: JsonObject): JsonObject {
  const spec = object(job, 'spec');
  const [template, selector] = [object(spec, 'template'), object(spec, 'selector')];
  const metadata = object(template, 'metadata');
  const name = text(object(job, 'metadata'), 'name');
  const uid = text(object(job, 'metadata'), 'uid') || UID;
  const labels = {
    'job-name': name,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'batch.kubernetes.io/controller-uid': uid,
    ...object(metadata, 'labels'),
  };
  const matchLabels = { 'batch.kubernetes.io/controller-uid': uid, ...object(selector, 'matchLabels') };
  return {
    ...job,
    spec: {
      ...spec,
      selector: { ...selector, matchLabels },
      template: { ...template, metadata: { ...metadata, labels } },
    },
  };
}

export function filledPersistentVolume(of: JsonObject): JsonObject {
  const written = object(of, 'spec');
  const spec = withPointerDefaults(written, { volumeMode: 'Filesystem' });
  const hostPath = objectIf(written, 'hostPath');
  return {
    ...of,
    spec: {
      ...withDefaults(spec, { persistentVolumeReclaimPolicy: 'Retain' }),
      ...(hostPath !== undefined && { hostPath: withPointerDefaults(hostPath, { type: '' }) }),
    },
    status: withDefaults(object(of, 'status'), { phase: 'Pending' }),
  };
}

export const filledStorageClass = (of: JsonObject): JsonObject =>
  withPointerDefaults(of, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' });

/** With the label and the finalizer that every Namespace has. */
export function filledNamespace(of: JsonObject): JsonObject {
  const [metadata, spec] = [object(of, 'metadata'), object(of, 'spec')];
  const name = text(metadata, 'name');
  const finalizers = [...new Set([...texts(spec, 'finalizers'), 'kubernetes'])];
  return {
    ...of,
    metadata: { ...metadata, labels: { ...object(metadata, 'labels'), 'kubernetes.io/metadata.name': name } },
    spec: { ...spec, finalizers },
  };
}
