/**
 * Objects without what the API server adds, and without values that mean the same as none. So `kubectl get`,
 * `helm get manifest` and a synthesized manifest of the same object look alike.
 */
import { serviceSpec } from './fields';
import { typed } from '../../manifest/api/typed';
import type { ServiceSpec } from '../../manifest/api/types';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { parseQuantity, quantityText } from '../../manifest/quantity';
import { linear } from '../../manifest/linear';

const ADDED_METADATA = [
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'managedFields',
  'selfLink',
  'finalizers',
  'ownerReferences',
];
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** By the name of the parent and of the field: pkg/apis/{core,apps}/v1/defaults.go, and the zero values of Go. */
const DEFAULTS: { readonly [parent: string]: { readonly [field: string]: Json } } = (() => {
  const container = {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    stdin: false,
    tty: false,
    workingDir: '',
  };
  const probe = {
    initialDelaySeconds: 0,
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
  };
  const files = { defaultMode: 0o644, optional: false };
  return {
    spec: {
      podManagementPolicy: 'OrderedReady',
      revisionHistoryLimit: 10,
      minReadySeconds: 0,
      restartPolicy: 'Always',
      dnsPolicy: 'ClusterFirst',
      schedulerName: 'default-scheduler',
      terminationGracePeriodSeconds: 30,
      enableServiceLinks: true,
      hostNetwork: false,
      hostIPC: false,
      hostPID: false,
      shareProcessNamespace: false,
      setHostnameAsFQDN: false,
      priorityClassName: '',
      serviceAccountName: 'default',
      volumeMode: 'Filesystem',
      type: 'ClusterIP',
      sessionAffinity: 'None',
      internalTrafficPolicy: 'Cluster',
      externalTrafficPolicy: 'Cluster',
      ipFamilyPolicy: 'SingleStack',
      allocateLoadBalancerNodePorts: true,
      publishNotReadyAddresses: false,
    },
    updateStrategy: { type: 'RollingUpdate' },
    rollingUpdate: { partition: 0, maxUnavailable: 1 },
    ordinals: { start: 0 },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
    volumeClaimTemplates: { apiVersion: 'v1', kind: 'PersistentVolumeClaim' },
    containers: container,
    initContainers: container,
    livenessProbe: probe,
    readinessProbe: probe,
    startupProbe: probe,
    httpGet: { scheme: 'HTTP', path: '/' },
    ports: { protocol: 'TCP' },
    env: { value: '' },
    fieldRef: { apiVersion: 'v1' },
    resourceFieldRef: { divisor: '0' },
    secretKeyRef: { optional: false },
    configMapKeyRef: { optional: false },
    volumeMounts: { readOnly: false, subPath: '', mountPropagation: 'None' },
    persistentVolumeClaim: { readOnly: false },
    emptyDir: { medium: '' },
    hostPath: { type: '' },
    secret: files,
    configMap: files,
    projected: files,
    downwardAPI: files,
    tolerations: { operator: 'Equal' },
    securityContext: {
      fsGroupChangePolicy: 'Always',
      privileged: false,
      readOnlyRootFilesystem: false,
      procMount: 'Default',
    },
  };
})();

/** Fields that mean something although they are empty. */
const MAY_BE_EMPTY = ['emptyDir', 'labelSelector', 'namespaceSelector', 'selector', 'downwardAPI'];
/** Maps whose keys are the user's. */
const MAPS = ['labels', 'annotations', 'matchLabels', 'nodeSelector'];

export function withoutDefaults(raw: JsonObject): JsonObject {
  // Admission has not seen the object yet, so fields of a wrong type have to stay.
  const original = objectOrEmpty(raw.metadata);
  const annotations = without(objectOrEmpty(original.annotations), [LAST_APPLIED]);
  const metadata = prune({ ...without(original, ADDED_METADATA), annotations }, 'metadata');
  const object = { ...without(raw, ['status']), metadata };
  if (raw.kind !== 'StatefulSet' && raw.kind !== 'Deployment' && raw.kind !== 'Service') return object;
  const spec = without(objectOrEmpty(raw.spec), assignedFields(raw));
  return { ...object, spec: prune(spec, 'spec') ?? {} };
}

/** The fields of a Service's spec that the cluster has chosen. */
function assignedFields(service: JsonObject): (keyof ServiceSpec & string)[] {
  // Only a live object has a uid. In a manifest, an address is the choice of its author.
  if (metadataOf(service).uid === undefined) return [];
  const { clusterIP, ipFamilyPolicy } = serviceSpec(service);
  const fields: (keyof ServiceSpec & string)[] = ['clusterIPs', 'healthCheckNodePort'];
  if (clusterIP !== 'None') fields.push('clusterIP');
  if (ipFamilyPolicy === 'SingleStack') fields.push('ipFamilies');
  return fields;
}

export const without = (of: JsonObject, keys: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(of).filter(([key]) => !keys.includes(key)));

function prune(value: Json | undefined, name: string): Json | undefined {
  if (Array.isArray(value)) {
    return value.length === 0 ? undefined : value.map((item) => (isObject(item) ? (prune(item, name) ?? {}) : item));
  }
  if (!isObject(value)) return value ?? undefined;
  const fields = Object.entries(MAPS.includes(name) ? value : withoutImplied(value, name)).flatMap(([key, item]) => {
    const kept = name === 'requests' || name === 'limits' ? quantity(item) : prune(item, key);
    return kept === undefined || (Object.hasOwn(DEFAULTS, name) && DEFAULTS[name][key] === kept) ? [] : [[key, kept]];
  });
  return fields.length > 0 || MAY_BE_EMPTY.includes(name) ? (Object.fromEntries(fields) as JsonObject) : undefined;
}

/** Removes defaults that depend on other fields. */
function withoutImplied(value: JsonObject, name: string): JsonObject {
  if (name === 'volumeClaimTemplates') return without(value, ['status']);
  if (name === 'ports' && value.targetPort === value.port) return without(value, ['targetPort']);
  if (name === 'spec' && value.serviceAccount !== undefined) {
    return {
      ...without(value, ['serviceAccount']),
      serviceAccountName: value.serviceAccountName ?? value.serviceAccount,
    };
  }
  if (value.imagePullPolicy === undefined) return value;
  const { image = '' } = typed(value, 'Container');
  const isLatest = /:latest(?:@|$)/.test(image) || !linear(/:[^/]*$/).test(image);
  return value.imagePullPolicy === (isLatest ? 'Always' : 'IfNotPresent') ? without(value, ['imagePullPolicy']) : value;
}

function quantity(value: Json | undefined): Json | undefined {
  const parsed = typeof value === 'string' || typeof value === 'number' ? parseQuantity(String(value)) : '';
  return typeof parsed === 'string' ? (value ?? undefined) : quantityText(parsed);
}
