/**
 * What a tick knows about each field. A row stands for its fields with all that they contain, unless their struct has
 * rows of its own. test/prove/fields.test.ts compares the table with the API's schema, so that a new field needs a row.
 */
import { BECOMES_READY, type Condition, DRAIN_ENDS, FITS } from './condition';
import * as evictions from './evictions';
import * as namespace from './namespace';
import * as network from './network';
import * as nodes from './nodes';
import * as pods from './pods';
import * as tools from './tools';
import * as volumes from './volumes';

export interface FieldRow {
  readonly fields: readonly string[];
  readonly status: 'modelled' | 'irrelevant' | 'not modelled';
  readonly reason?: string;
  /** Each names the claims that it limits. For all other claims, these fields are modelled or irrelevant. */
  readonly conditions: readonly Condition[];
}

/** The explorer or a rule reads the fields, except for what the conditions name. */
const modelled = (fields: string, ...conditions: Condition[]): FieldRow => ({
  fields: fields.split(' '),
  status: 'modelled',
  conditions,
});
const irrelevant = (fields: string, reason: string): FieldRow => ({
  ...modelled(fields),
  status: 'irrelevant',
  reason,
});
const notModelled = (fields: string, ...conditions: Condition[]): FieldRow => ({
  ...modelled(fields, ...conditions),
  status: 'not modelled',
});
const withoutTicks = (fields: string): FieldRow => ({
  ...notModelled(fields),
  reason:
    'environment/placement names the field, and the ticks for starts, the end of rollouts and drains are left out',
});

const PROGRAM = 'it concerns the program, of which the list says by itself whether it is known to start';
const DRIVER = 'the proof assumes that a storage driver and its server work';
const CLIENTS = 'it routes the traffic of clients, about which no tick speaks';
const PREFERENCE = 'each node that passes the filters is explored, whatever its score';
const REMOVED_SHARES = 'cephfs glusterfs quobyte';

export const FIELDS: { readonly [struct: string]: readonly FieldRow[] } = {
  ObjectMeta: [
    modelled('name namespace labels'),
    modelled('annotations', tools.deletedSet, tools.deletedBudget, tools.deletedClaims),
    notModelled('finalizers', pods.finalizers),
    notModelled('ownerReferences', pods.claimOwners),
    notModelled('resourceVersion', volumes.versionedTemplates),
    irrelevant(
      'generateName selfLink uid generation creationTimestamp deletionTimestamp deletionGracePeriodSeconds managedFields',
      'the API server or the controller sets it',
    ),
  ],
  StatefulSetSpec: [
    modelled(
      'replicas selector template volumeClaimTemplates serviceName podManagementPolicy updateStrategy revisionHistoryLimit minReadySeconds persistentVolumeClaimRetentionPolicy ordinals',
    ),
  ],
  StatefulSetUpdateStrategy: [modelled('type rollingUpdate')],
  RollingUpdateStatefulSetStrategy: [modelled('partition maxUnavailable')],
  StatefulSetPersistentVolumeClaimRetentionPolicy: [modelled('whenDeleted whenScaled', volumes.releasedVolumes)],
  StatefulSetOrdinals: [modelled('start', network.absentPeers)],
  PodSpec: [
    modelled(
      'volumes initContainers containers terminationGracePeriodSeconds nodeSelector hostNetwork hostAliases dnsConfig resources',
    ),
    modelled(
      'serviceAccountName serviceAccount imagePullSecrets priorityClassName enableServiceLinks hostname subdomain setHostnameAsFQDN',
    ),
    modelled('affinity', nodes.takenNodes),
    modelled('tolerations', pods.cordon),
    modelled('topologySpreadConstraints', nodes.unevenVolumes),
    modelled('dnsPolicy', pods.ownResolvers),
    modelled('securityContext', pods.nodeSecurity),
    withoutTicks('nodeName schedulerName runtimeClassName schedulingGates resourceClaims'),
    notModelled('readinessGates', pods.readinessGates),
    notModelled('priority preemptionPolicy', pods.priority, pods.preemptionPolicy),
    notModelled('overhead', pods.overhead),
    notModelled('os', pods.operatingSystem),
    notModelled('hostUsers', pods.userNamespaces),
    notModelled('hostnameOverride', pods.harmless('hostnameOverride', ['identity/stable'])),
    notModelled('schedulingGroup', pods.harmless('schedulingGroup', FITS)),
    notModelled('evictionResponders', pods.harmless('evictionResponders', DRAIN_ENDS)),
    notModelled(
      'podNetwork',
      pods.harmless('podNetwork', ['network/governing-service', 'network/peers', ...BECOMES_READY]),
    ),
    irrelevant(
      'ephemeralContainers restartPolicy activeDeadlineSeconds',
      'the API server allows a StatefulSet only the default',
    ),
    irrelevant('automountServiceAccountToken hostPID hostIPC shareProcessNamespace', PROGRAM),
  ],
  Container: [
    modelled('name ports volumeMounts volumeDevices livenessProbe readinessProbe startupProbe lifecycle'),
    modelled('image command args envFrom env', network.advertisedAddresses, network.oldAddresses),
    modelled('resources', nodes.takenRoom),
    modelled('securityContext', pods.nodeSecurity),
    notModelled('imagePullPolicy', pods.localImages),
    notModelled('restartPolicy restartPolicyRules', pods.stoppedContainers),
    irrelevant('resizePolicy', 'the controller replaces pods, and resizes none'),
    irrelevant(
      'workingDir terminationMessagePath terminationMessagePolicy hostCgroupNamespace stdin stdinOnce tty',
      PROGRAM,
    ),
  ],
  Volume: [
    modelled('name emptyDir secret configMap projected'),
    withoutTicks('persistentVolumeClaim ephemeral'),
    notModelled('hostPath', pods.hostPaths),
    notModelled(pods.DISKS.join(' '), pods.sharedDisks),
    notModelled(`gitRepo ${REMOVED_SHARES}`, volumes.pluginsOfVolumes),
    irrelevant('csi nfs azureFile flexVolume', DRIVER),
    irrelevant('downwardAPI image', PROGRAM),
  ],
  Affinity: [modelled('nodeAffinity podAntiAffinity'), withoutTicks('podAffinity')],
  NodeAffinity: [
    modelled('requiredDuringSchedulingIgnoredDuringExecution'),
    irrelevant('preferredDuringSchedulingIgnoredDuringExecution', PREFERENCE),
  ],
  PodAntiAffinity: [
    modelled('requiredDuringSchedulingIgnoredDuringExecution'),
    irrelevant('preferredDuringSchedulingIgnoredDuringExecution', PREFERENCE),
  ],
  PodAffinityTerm: [
    modelled('labelSelector namespaces topologyKey namespaceSelector matchLabelKeys mismatchLabelKeys'),
  ],
  Toleration: [modelled('key operator value effect'), withoutTicks('tolerationSeconds')],
  TopologySpreadConstraint: [
    modelled(
      'maxSkew topologyKey whenUnsatisfiable labelSelector minDomains nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys',
    ),
  ],
  PersistentVolumeClaimSpec: [
    modelled('accessModes selector resources volumeMode'),
    modelled('storageClassName', volumes.takenVolumes),
    withoutTicks('volumeName dataSource dataSourceRef volumeAttributesClassName'),
  ],
  PersistentVolumeSpec: [
    modelled('capacity accessModes persistentVolumeReclaimPolicy storageClassName volumeMode nodeAffinity'),
    withoutTicks('claimRef'),
    notModelled('volumeAttributesClassName', volumes.attributesClasses),
    notModelled(
      `csi nfs azureFile flexVolume local ${REMOVED_SHARES} ${pods.DISKS.join(' ')}`,
      volumes.sameStorage,
      volumes.pluginsOfVolumes,
    ),
    notModelled('hostPath', volumes.sameStorage, volumes.hostPathVolumes),
    irrelevant('mountOptions', DRIVER),
  ],
  StorageClass: [
    modelled('kind apiVersion metadata reclaimPolicy volumeBindingMode'),
    modelled('provisioner', volumes.pluginsOfVolumes),
    modelled('allowedTopologies', volumes.classTopologies),
    irrelevant('parameters mountOptions', DRIVER),
    irrelevant('allowVolumeExpansion', 'no tick speaks of growing a volume'),
  ],
  NodeSpec: [
    modelled('unschedulable taints'),
    irrelevant('podCIDR podCIDRs providerID externalID configSource', 'the scheduler does not read it'),
  ],
  PodDisruptionBudgetSpec: [
    modelled('minAvailable maxUnavailable', evictions.furtherDrains),
    modelled('selector', evictions.singlePodBudgets, evictions.countedStrangers),
    modelled('unhealthyPodEvictionPolicy'),
  ],
  HorizontalPodAutoscalerSpec: [
    modelled('scaleTargetRef'),
    modelled('minReplicas', evictions.drainsAtMinimum, evictions.updatesAtMinimum),
    modelled('maxReplicas', evictions.updatesAtMaximum, nodes.roomAtMaximum),
    irrelevant('metrics behavior', 'the autoscaler may scale at any time'),
  ],
  ResourceQuotaSpec: [
    modelled('hard scopes scopeSelector', namespace.sharedQuota, namespace.firstRevision, namespace.nextRevision),
  ],
  LimitRangeItem: [modelled('type max min default defaultRequest maxLimitRequestRatio', namespace.otherLimits)],
  ServiceSpec: [
    modelled('ports selector clusterIP clusterIPs type externalName ipFamilies ipFamilyPolicy'),
    modelled('publishNotReadyAddresses', namespace.readyPeers),
    irrelevant(
      'externalIPs sessionAffinity sessionAffinityConfig internalTrafficPolicy externalTrafficPolicy trafficDistribution',
      CLIENTS,
    ),
    irrelevant(
      'loadBalancerIP loadBalancerSourceRanges loadBalancerClass healthCheckNodePort allocateLoadBalancerNodePorts',
      CLIENTS,
    ),
  ],
  NetworkPolicySpec: [modelled('podSelector policyTypes ingress egress', network.pluginPolicies)],
  NetworkPolicyPort: [modelled('protocol port endPort')],
  NetworkPolicyPeer: [
    modelled('podSelector namespaceSelector'),
    irrelevant('ipBlock', 'the proof assumes that a block of addresses has the addresses that its author means'),
  ],
};
