/**
 * The API server's defaults for decoded objects, field by field (pkg/apis/{apps,core}/v1/defaults.go and
 * zz_generated.defaults.go), without the fields that it drops while their feature gates are off.
 */
import type { Profile } from './profile';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import type { Fields } from './values';
import { fieldOf, number, object, objectIf, text } from './values';

/**
 * Sets defaults for fields that are missing, empty or zero. Go cannot tell these apart unless the field is a pointer.
 */
export function withDefaults(of: JsonObject, defaults: Fields): JsonObject {
  const filled: Fields = {};
  for (const [name, value] of Object.entries(defaults)) {
    if (of[name] === undefined || of[name] === '' || of[name] === 0) filled[name] = value;
  }
  return { ...of, ...filled };
}

/** Sets defaults for missing fields that are pointers in Go, where an empty value is kept. */
export function withPointerDefaults(of: JsonObject, defaults: Fields): JsonObject {
  return { ...defaults, ...of };
}

export function filledStatefulSet(set: JsonObject, profile: Profile): JsonObject {
  return { ...set, spec: filledStatefulSetSpec(object(set, 'spec'), profile) };
}

function filledStatefulSetSpec(written: JsonObject, profile: Profile): JsonObject {
  const spec = withDefaults(withPointerDefaults(written, { replicas: 1, revisionHistoryLimit: 10 }), {
    podManagementPolicy: 'OrderedReady',
  });
  const retention = withDefaults(object(spec, 'persistentVolumeClaimRetentionPolicy'), {
    whenDeleted: 'Retain',
    whenScaled: 'Retain',
  });
  const templated = withinEach(spec, 'volumeClaimTemplates', (claim) =>
    filledClaim({ kind: 'PersistentVolumeClaim', apiVersion: 'v1', ...claim }),
  );
  const { ordinals, persistentVolumeClaimRetentionPolicy: _, ...kept } = templated;
  return {
    ...kept,
    ...(profile.ordinals && ordinals !== undefined && { ordinals }),
    ...(profile.retentionPolicy && { persistentVolumeClaimRetentionPolicy: retention }),
    updateStrategy: filledStrategy(object(spec, 'updateStrategy'), profile),
    template: filledTemplate(object(spec, 'template'), profile),
  };
}

function filledStrategy(written: JsonObject, { maxUnavailable }: Profile): JsonObject {
  const type = text(written, 'type') || 'RollingUpdate';
  const block = objectIf(written, 'rollingUpdate') ?? (text(written, 'type') === '' ? {} : undefined);
  if (block === undefined) return { ...written, type };
  const filled =
    type === 'RollingUpdate'
      ? withPointerDefaults(block, maxUnavailable ? { partition: 0, maxUnavailable: 1 } : { partition: 0 })
      : block;
  // Without the feature gate, the field is dropped:
  // registry/apps/statefulset/strategy.go:dropStatefulSetDisabledFields.
  const { maxUnavailable: most, ...rest } = filled;
  return { type, rollingUpdate: maxUnavailable && most !== undefined ? filled : rest };
}

/**
 * SetDefaults_Pod, and the changes by the conversion to the internal type
 * (core/v1/conversion.go:Convert_v1_Pod_To_core_Pod).
 */
export function filledPod(pod: JsonObject, profile: Profile): JsonObject {
  let spec = withPointerDefaults(filledPodSpec(object(pod, 'spec'), profile), { enableServiceLinks: true });
  if (number(spec, 'terminationGracePeriodSeconds') < 0) spec = { ...spec, terminationGracePeriodSeconds: 1 };
  for (const name of ['containers', 'initContainers']) {
    spec = withinEach(spec, name, (container) => within(container, 'resources', requestedAsLimited));
    if (spec.hostNetwork === true) {
      spec = withinEach(spec, name, (container) =>
        withinEach(container, 'ports', (port) => withDefaults(port, { hostPort: number(port, 'containerPort') })),
      );
    }
  }
  return { ...withoutInitAnnotations(pod), spec };
}

function requestedAsLimited(resources: JsonObject): JsonObject {
  return resources.limits === undefined
    ? resources
    : { ...resources, requests: { ...object(resources, 'limits'), ...object(resources, 'requests') } };
}

export function filledTemplate(template: JsonObject, profile: Profile): JsonObject {
  return { ...withoutInitAnnotations(template), spec: filledPodSpec(object(template, 'spec'), profile) };
}

/** The annotations for init containers before Kubernetes 1.8 (api/pod/util.go:DropInitContainerAnnotations). */
const INIT_ANNOTATION = /^pod\.(?:alpha|beta)\.kubernetes\.io\/init-container(?:s|-statuses)$/;

const withoutInitAnnotations = (of: JsonObject): JsonObject =>
  within(of, 'metadata', (metadata) =>
    within(metadata, 'annotations', (annotations) =>
      Object.fromEntries(Object.entries(annotations).filter(([key]) => !INIT_ANNOTATION.test(key))),
    ),
  );

function filledPodSpec(written: JsonObject, profile: Profile): JsonObject {
  let spec = withDefaults(withoutDisabled(written, profile), {
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
  });
  spec = withPointerDefaults(spec, { securityContext: {}, terminationGracePeriodSeconds: 30 });
  spec = withinEach(spec, 'volumes', filledVolume);
  for (const name of ['containers', 'initContainers', 'ephemeralContainers']) {
    spec = withinEach(spec, name, filledContainer);
  }
  // core/v1/conversion.go: the old and the new field get the same value.
  const account = text(spec, 'serviceAccountName') || text(spec, 'serviceAccount');
  return account === '' ? spec : { ...spec, serviceAccountName: account, serviceAccount: account };
}

function filledContainer(written: JsonObject): JsonObject {
  let container = withDefaults(written, {
    imagePullPolicy: isLatest(text(written, 'image')) ? 'Always' : 'IfNotPresent',
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
  });
  container = withinEach(container, 'ports', (port) => withDefaults(port, { protocol: 'TCP' }));
  container = withinEach(container, 'env', (variable) => within(variable, 'valueFrom', filledSource));
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe']) {
    container = within(container, name, filledProbe);
  }
  return within(container, 'lifecycle', (lifecycle) =>
    within(within(lifecycle, 'postStart', filledHandler), 'preStop', filledHandler),
  );
}

/** An image name without tag and digest, as in distribution/reference. */
const REPOSITORY =
  /^(?:(?:[a-zA-Z0-9][-a-zA-Z0-9.]*(?::[0-9]+)?|\[[0-9a-fA-F:]+\](?::[0-9]+)?)\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$/;
/** An optional tag and an optional digest at the end of the image. */
const TAG_AND_DIGEST = /(?::(\w[\w.-]{0,127}))?(@(?:sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}))?$/;
/** The ID of an image, which is not a name. */
const IDENTIFIER = /^[0-9a-f]{64}$/;

/** util/parsers/parsers.go:ParseImageName. An image without tag and digest has the tag latest. */
function isLatest(image: string): boolean {
  const [end, tag, digest] = TAG_AND_DIGEST.exec(image)!;
  if (!REPOSITORY.test(image.slice(0, image.length - end.length)) || IDENTIFIER.test(image)) return false;
  return tag === 'latest' || (tag === undefined && digest === undefined);
}

function filledSource(source: JsonObject): JsonObject {
  const withField = within(source, 'fieldRef', (ref) => withDefaults(ref, { apiVersion: 'v1' }));
  return within(withField, 'resourceFieldRef', (ref) => withDefaults(ref, { divisor: '0' }));
}

function filledProbe(probe: JsonObject): JsonObject {
  const defaults = { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 };
  return within(filledHandler(withDefaults(probe, defaults)), 'grpc', (grpc) =>
    withPointerDefaults(grpc, { service: '' }),
  );
}

function filledHandler(handler: JsonObject): JsonObject {
  return within(handler, 'httpGet', (get) => withDefaults(get, { path: '/', scheme: 'HTTP' }));
}

const VOLUME_META = new Set(['name']);
const MODE = 0o644;

function filledVolume(written: JsonObject): JsonObject {
  let volume = Object.keys(written).every((name) => VOLUME_META.has(name))
    ? ({ ...written, emptyDir: {} } as JsonObject)
    : written;
  volume = within(volume, 'hostPath', (source) => withPointerDefaults(source, { type: '' }));
  for (const name of ['secret', 'configMap', 'downwardAPI']) {
    volume = within(volume, name, (source) => withPointerDefaults(source, { defaultMode: MODE }));
  }
  volume = within(volume, 'downwardAPI', (source) => withinEach(source, 'items', filledSource));
  volume = within(volume, 'projected', (source) =>
    withinEach(withPointerDefaults(source, { defaultMode: MODE }), 'sources', filledProjection),
  );
  volume = within(volume, 'iscsi', (source) => withDefaults(source, { iscsiInterface: 'default' }));
  volume = within(volume, 'rbd', (source) =>
    withDefaults(source, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
  );
  volume = within(volume, 'azureDisk', (source) =>
    withPointerDefaults(source, { cachingMode: 'ReadWrite', kind: 'Shared', fsType: 'ext4', readOnly: false }),
  );
  volume = within(volume, 'scaleIO', (source) =>
    withDefaults(source, { storageMode: 'ThinProvisioned', fsType: 'xfs' }),
  );
  volume = within(volume, 'image', (source) =>
    withDefaults(source, { pullPolicy: isLatest(text(source, 'reference')) ? 'Always' : 'IfNotPresent' }),
  );
  return within(volume, 'ephemeral', (source) =>
    within(source, 'volumeClaimTemplate', (template) => within(template, 'spec', filledClaimSpec)),
  );
}

function filledProjection(projection: JsonObject): JsonObject {
  const withToken = within(projection, 'serviceAccountToken', (token) =>
    withPointerDefaults(token, { expirationSeconds: 3600 }),
  );
  return within(withToken, 'downwardAPI', (source) => withinEach(source, 'items', filledSource));
}

export function filledClaim(claim: JsonObject): JsonObject {
  return {
    ...claim,
    spec: filledClaimSpec(object(claim, 'spec')),
    status: withDefaults(object(claim, 'status'), { phase: 'Pending' }),
  };
}

function filledClaimSpec(spec: JsonObject): JsonObject {
  return withPointerDefaults(spec, { volumeMode: 'Filesystem' });
}

/**
 * Copies the data source between its two fields, for claims that are not part of a StatefulSet. The old field accepts
 * only claims and snapshots, and drops other sources
 * (pkg/api/persistentvolumeclaim/util.go:EnforceDataSourceBackwardsCompatibility, NormalizeDataSources).
 */
export function withSources(claim: JsonObject, { volumeAttributesClass }: Profile): JsonObject {
  const { dataSource, dataSourceRef, volumeAttributesClassName, ...rest } = object(claim, 'spec');
  const attributes =
    volumeAttributesClass && volumeAttributesClassName !== undefined ? { volumeAttributesClassName } : {};
  const source =
    isObject(dataSource) && (dataSourceRef !== undefined || isClaimOrSnapshot(dataSource)) ? dataSource : undefined;
  const reference = isObject(dataSourceRef) ? dataSourceRef : undefined;
  const isLocal = reference !== undefined && text(reference, 'namespace') === '';
  return {
    ...claim,
    spec: {
      ...rest,
      ...attributes,
      dataSource: source ?? (isLocal ? reference : undefined),
      dataSourceRef: reference ?? source,
    },
  };
}

function isClaimOrSnapshot(source: JsonObject): boolean {
  const [group, kind] = [text(source, 'apiGroup'), text(source, 'kind')];
  return (
    (group === '' && kind === 'PersistentVolumeClaim') ||
    (group === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot')
  );
}

export function filledService(service: JsonObject, { externalAddressesHavePolicy }: Profile): JsonObject {
  let spec = withDefaults(object(service, 'spec'), { sessionAffinity: 'None', type: 'ClusterIP' });
  spec = withinEach(spec, 'ports', (port) =>
    withDefaults(withDefaults(port, { protocol: 'TCP' }), { targetPort: number(port, 'port') }),
  );
  const type = text(spec, 'type');
  if (text(spec, 'sessionAffinity') === 'ClientIP') {
    const written = object(object(spec, 'sessionAffinityConfig'), 'clientIP');
    if (fieldOf(written, 'timeoutSeconds') === undefined) {
      spec = { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: 10800 } } };
    }
  } else if (text(spec, 'sessionAffinity') === 'None') {
    spec = { ...spec, sessionAffinityConfig: undefined };
  }
  const isExternal =
    type === 'NodePort' ||
    type === 'LoadBalancer' ||
    (externalAddressesHavePolicy &&
      type === 'ClusterIP' &&
      Array.isArray(spec.externalIPs) &&
      spec.externalIPs.length > 0);
  if (isExternal) spec = withDefaults(spec, { externalTrafficPolicy: 'Cluster' });
  if (type !== 'ExternalName' && ['NodePort', 'LoadBalancer', 'ClusterIP'].includes(type)) {
    spec = withPointerDefaults(spec, { internalTrafficPolicy: 'Cluster' });
  }
  if (type === 'LoadBalancer') spec = withPointerDefaults(spec, { allocateLoadBalancerNodePorts: true });
  return { ...service, spec };
}

/** Drops fields of pods whose feature gates are off: pkg/api/pod/util.go:dropDisabledFields. */
function withoutDisabled(written: JsonObject, profile: Profile): JsonObject {
  const { hostUsers, hostnameOverride, resources, podNetwork, ...rest } = written;
  let spec: JsonObject = {
    ...rest,
    ...(podNetwork !== undefined && podNetwork !== 'Default' && { podNetwork }),
    ...(profile.hostUsers && hostUsers !== undefined && { hostUsers }),
    ...(profile.hostnameOverride && hostnameOverride !== undefined && { hostnameOverride }),
    ...(profile.podLevelResources && resources !== undefined && { resources }),
  };
  // The gate ImageVolume is off before 1.35.
  if (profile.minor < 35 && Array.isArray(spec.volumes)) {
    spec = {
      ...spec,
      volumes: spec.volumes.filter((volume) => !isObject(volume as Json) || (volume as JsonObject).image === undefined),
    };
  }
  for (const name of ['containers', 'initContainers', 'ephemeralContainers']) {
    spec = withinEach(spec, name, (container) => withoutDisabledOfContainer(container, name, profile));
  }
  return spec;
}

/** Drops sidecars before 1.29, restart rules before 1.35, resize policies before 1.33, and options of cgroups. */
function withoutDisabledOfContainer(container: JsonObject, kind: string, profile: Profile): JsonObject {
  const { minor, procMount, recursiveReadOnly, containerRestartRules } = profile;
  const {
    restartPolicy,
    resizePolicy,
    restartPolicyRules,
    hostCgroupNamespace: _host,
    ...rest
  } = within(container, 'securityContext', ({ cgroupOptions: _, ...context }) => context);
  const isSidecar = kind === 'initContainers' && restartPolicy === 'Always';
  const keepsRestart = minor === 28 ? kind !== 'initContainers' : minor !== 34 || isSidecar;
  const kept = {
    ...rest,
    ...(keepsRestart && restartPolicy !== undefined && { restartPolicy }),
    ...(minor >= 33 && resizePolicy !== undefined && { resizePolicy }),
    ...(containerRestartRules && restartPolicyRules !== undefined && { restartPolicyRules }),
  };
  const mounted = recursiveReadOnly
    ? kept
    : withinEach(kept, 'volumeMounts', ({ recursiveReadOnly: _, ...mount }) => mount);
  return procMount ? mounted : within(mounted, 'securityContext', withDefaultProcMount);
}

/** With the gate off, any procMount that is set becomes the default (dropDisabledProcMountField). */
function withDefaultProcMount(context: JsonObject): JsonObject {
  return context.procMount === undefined ? context : { ...context, procMount: 'Default' };
}

type Change = (of: JsonObject) => JsonObject;

/** Changes a field if it is an object. */
function within(of: JsonObject, name: string, change: Change): JsonObject {
  const value = of[name];
  return isObject(value) ? { ...of, [name]: change(value) } : of;
}

/** Changes the items of a field that is a list. */
function withinEach(of: JsonObject, name: string, change: Change): JsonObject {
  const value = of[name];
  return Array.isArray(value)
    ? { ...of, [name]: value.map((item) => (isObject(item as Json) ? change(item as JsonObject) : item)) }
    : of;
}
