// Generated from admitted-structs.ts and read-structs.ts by `npm run generate -- types`. Do not edit.
import type { Checked, Json, JsonObject } from '../json';

export type NumberOrString = number | string;
export type StringMap = { readonly [key: string]: string };
export type ResourceList = { readonly [name: string]: NumberOrString };

export type AWSElasticBlockStoreVolumeSource = Checked & {
  readonly volumeID: string;
  readonly fsType?: string;
  readonly partition?: number;
  readonly readOnly?: boolean;
};

export type Affinity = Checked & {
  readonly nodeAffinity?: NodeAffinity;
  readonly podAffinity?: PodAffinity;
  readonly podAntiAffinity?: PodAntiAffinity;
};

export type AppArmorProfile = Checked & {
  readonly type: string;
  readonly localhostProfile?: string;
};

export type AzureDiskVolumeSource = Checked & {
  readonly diskName: string;
  readonly diskURI: string;
  readonly cachingMode?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly kind?: string;
};

export type AzureFilePersistentVolumeSource = Checked & {
  readonly secretName: string;
  readonly shareName: string;
  readonly readOnly?: boolean;
  readonly secretNamespace?: string;
};

export type AzureFileVolumeSource = Checked & {
  readonly secretName: string;
  readonly shareName: string;
  readonly readOnly?: boolean;
};

export type CSIPersistentVolumeSource = Checked & {
  readonly driver: string;
  readonly volumeHandle: string;
  readonly readOnly?: boolean;
  readonly fsType?: string;
  readonly volumeAttributes?: StringMap;
  readonly controllerPublishSecretRef?: SecretReference;
  readonly nodeStageSecretRef?: SecretReference;
  readonly nodePublishSecretRef?: SecretReference;
  readonly controllerExpandSecretRef?: SecretReference;
  readonly nodeExpandSecretRef?: SecretReference;
};

export type CSIVolumeSource = Checked & {
  readonly driver: string;
  readonly readOnly?: boolean;
  readonly fsType?: string;
  readonly volumeAttributes?: StringMap;
  readonly nodePublishSecretRef?: LocalObjectReference;
};

export type Capabilities = Checked & {
  readonly add?: string[];
  readonly drop?: string[];
};

export type CephFSPersistentVolumeSource = Checked & {
  readonly monitors: string[];
  readonly path?: string;
  readonly user?: string;
  readonly secretFile?: string;
  readonly secretRef?: SecretReference;
  readonly readOnly?: boolean;
};

export type CephFSVolumeSource = Checked & {
  readonly monitors: string[];
  readonly path?: string;
  readonly user?: string;
  readonly secretFile?: string;
  readonly secretRef?: LocalObjectReference;
  readonly readOnly?: boolean;
};

export type CgroupOptions = Checked & {
  readonly mountMode?: string;
};

export type CinderPersistentVolumeSource = Checked & {
  readonly volumeID: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly secretRef?: SecretReference;
};

export type CinderVolumeSource = Checked & {
  readonly volumeID: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly secretRef?: LocalObjectReference;
};

export type ClientIPConfig = Checked & {
  readonly timeoutSeconds?: number;
};

export type ClusterTrustBundleProjection = Checked & {
  readonly name?: string;
  readonly signerName?: string;
  readonly labelSelector?: LabelSelector;
  readonly optional?: boolean;
  readonly path: string;
  readonly user?: number;
};

export type Condition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly observedGeneration?: number;
  readonly lastTransitionTime?: string;
  readonly reason: string;
  readonly message: string;
};

export type ConfigMapEnvSource = Checked & {
  readonly name?: string;
  readonly optional?: boolean;
};

export type ConfigMapKeySelector = Checked & {
  readonly name?: string;
  readonly key: string;
  readonly optional?: boolean;
};

export type ConfigMapProjection = Checked & {
  readonly name?: string;
  readonly items?: KeyToPath[];
  readonly optional?: boolean;
};

export type ConfigMapVolumeSource = Checked & {
  readonly name?: string;
  readonly items?: KeyToPath[];
  readonly defaultMode?: number;
  readonly optional?: boolean;
  readonly defaultUser?: number;
};

export type Container = Checked & {
  readonly name: string;
  readonly image?: string;
  readonly command?: string[];
  readonly args?: string[];
  readonly workingDir?: string;
  readonly ports?: ContainerPort[];
  readonly envFrom?: EnvFromSource[];
  readonly env?: EnvVar[];
  readonly resources?: ResourceRequirements;
  readonly resizePolicy?: ContainerResizePolicy[];
  readonly restartPolicy?: string;
  readonly restartPolicyRules?: ContainerRestartRule[];
  readonly volumeMounts?: VolumeMount[];
  readonly volumeDevices?: VolumeDevice[];
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly startupProbe?: Probe;
  readonly lifecycle?: Lifecycle;
  readonly terminationMessagePath?: string;
  readonly terminationMessagePolicy?: string;
  readonly imagePullPolicy?: string;
  readonly securityContext?: SecurityContext;
  readonly hostCgroupNamespace?: boolean;
  readonly stdin?: boolean;
  readonly stdinOnce?: boolean;
  readonly tty?: boolean;
};

export type ContainerExtendedResourceRequest = Checked & {
  readonly containerName: string;
  readonly resourceName: string;
  readonly requestName: string;
};

export type ContainerPort = Checked & {
  readonly name?: string;
  readonly hostPort?: number;
  readonly containerPort: number;
  readonly protocol?: string;
  readonly hostIP?: string;
};

export type ContainerResizePolicy = Checked & {
  readonly resourceName: string;
  readonly restartPolicy: string;
};

export type ContainerRestartRule = Checked & {
  readonly action?: string;
  readonly exitCodes?: ContainerRestartRuleOnExitCodes;
};

export type ContainerRestartRuleOnExitCodes = Checked & {
  readonly operator?: string;
  readonly values?: number[];
};

export type ContainerState = Checked & {
  readonly waiting?: ContainerStateWaiting;
  readonly running?: ContainerStateRunning;
  readonly terminated?: ContainerStateTerminated;
};

export type ContainerStateRunning = Checked & {
  readonly startedAt?: string;
};

export type ContainerStateTerminated = Checked & {
  readonly exitCode?: number;
  readonly signal?: number;
  readonly reason?: string;
  readonly message?: string;
  readonly startedAt?: string;
  readonly finishedAt?: string;
  readonly containerID?: string;
};

export type ContainerStateWaiting = Checked & {
  readonly reason?: string;
  readonly message?: string;
};

export type ContainerStatus = Checked & {
  readonly name: string;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
  readonly ready?: boolean;
  readonly restartCount?: number;
  readonly image?: string;
  readonly imageID?: string;
  readonly containerID?: string;
  readonly started?: boolean;
  readonly allocatedResources?: ResourceList;
  readonly resources?: ResourceRequirements;
  readonly volumeMounts?: VolumeMountStatus[];
  readonly user?: ContainerUser;
  readonly allocatedResourcesStatus?: ResourceStatus[];
  readonly stopSignal?: string;
};

export type ContainerUser = Checked & {
  readonly linux?: LinuxContainerUser;
};

export type CronJob = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: CronJobSpec;
  readonly status?: CronJobStatus;
};

export type CronJobSpec = Checked & {
  readonly schedule: string;
  readonly timeZone?: string;
  readonly startingDeadlineSeconds?: number;
  readonly concurrencyPolicy?: string;
  readonly suspend?: boolean;
  readonly jobTemplate: JobTemplateSpec;
  readonly successfulJobsHistoryLimit?: number;
  readonly failedJobsHistoryLimit?: number;
};

export type CronJobStatus = Checked & {
  readonly active?: ObjectReference[];
  readonly lastScheduleTime?: string;
  readonly lastSuccessfulTime?: string;
};

export type DaemonSet = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: DaemonSetSpec;
  readonly status?: DaemonSetStatus;
};

export type DaemonSetCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type DaemonSetSpec = Checked & {
  readonly selector?: LabelSelector;
  readonly template: PodTemplateSpec;
  readonly updateStrategy?: DaemonSetUpdateStrategy;
  readonly minReadySeconds?: number;
  readonly revisionHistoryLimit?: number;
};

export type DaemonSetStatus = Checked & {
  readonly currentNumberScheduled?: number;
  readonly numberMisscheduled?: number;
  readonly desiredNumberScheduled?: number;
  readonly numberReady?: number;
  readonly observedGeneration?: number;
  readonly updatedNumberScheduled?: number;
  readonly numberAvailable?: number;
  readonly numberUnavailable?: number;
  readonly collisionCount?: number;
  readonly conditions?: DaemonSetCondition[];
};

export type DaemonSetUpdateStrategy = Checked & {
  readonly type?: string;
  readonly rollingUpdate?: RollingUpdateDaemonSet;
};

export type Deployment = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: DeploymentSpec;
  readonly status?: DeploymentStatus;
};

export type DeploymentCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastUpdateTime?: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type DeploymentSchedulingConfiguration = Checked & {
  readonly schedulingPolicy?: WorkloadPodGroupSchedulingPolicy;
  readonly schedulingConstraints?: WorkloadPodGroupSchedulingConstraints;
  readonly disruptionMode?: WorkloadPodGroupDisruptionMode;
  readonly resourceClaims?: WorkloadPodGroupResourceClaim[];
};

export type DeploymentSpec = Checked & {
  readonly replicas?: number;
  readonly selector?: LabelSelector;
  readonly template: PodTemplateSpec;
  readonly strategy?: DeploymentStrategy;
  readonly minReadySeconds?: number;
  readonly revisionHistoryLimit?: number;
  readonly paused?: boolean;
  readonly progressDeadlineSeconds?: number;
  readonly scheduling?: DeploymentSchedulingConfiguration;
};

export type DeploymentStatus = Checked & {
  readonly observedGeneration?: number;
  readonly replicas?: number;
  readonly updatedReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly unavailableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly conditions?: DeploymentCondition[];
  readonly collisionCount?: number;
};

export type DeploymentStrategy = Checked & {
  readonly type?: string;
  readonly rollingUpdate?: RollingUpdateDeployment;
};

export type DownwardAPIProjection = Checked & {
  readonly items?: DownwardAPIVolumeFile[];
};

export type DownwardAPIVolumeFile = Checked & {
  readonly path: string;
  readonly fieldRef?: ObjectFieldSelector;
  readonly resourceFieldRef?: ResourceFieldSelector;
  readonly mode?: number;
  readonly user?: number;
};

export type DownwardAPIVolumeSource = Checked & {
  readonly items?: DownwardAPIVolumeFile[];
  readonly defaultMode?: number;
  readonly defaultUser?: number;
};

export type EmptyDirVolumeSource = Checked & {
  readonly medium?: string;
  readonly sizeLimit?: NumberOrString;
  readonly mode?: number;
};

export type EnvFromSource = Checked & {
  readonly prefix?: string;
  readonly configMapRef?: ConfigMapEnvSource;
  readonly secretRef?: SecretEnvSource;
};

export type EnvVar = Checked & {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: EnvVarSource;
};

export type EnvVarSource = Checked & {
  readonly fieldRef?: ObjectFieldSelector;
  readonly resourceFieldRef?: ResourceFieldSelector;
  readonly configMapKeyRef?: ConfigMapKeySelector;
  readonly secretKeyRef?: SecretKeySelector;
  readonly fileKeyRef?: FileKeySelector;
};

export type EphemeralContainer = Checked & {
  readonly name: string;
  readonly image?: string;
  readonly command?: string[];
  readonly args?: string[];
  readonly workingDir?: string;
  readonly ports?: ContainerPort[];
  readonly envFrom?: EnvFromSource[];
  readonly env?: EnvVar[];
  readonly resources?: ResourceRequirements;
  readonly resizePolicy?: ContainerResizePolicy[];
  readonly restartPolicy?: string;
  readonly restartPolicyRules?: ContainerRestartRule[];
  readonly volumeMounts?: VolumeMount[];
  readonly volumeDevices?: VolumeDevice[];
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly startupProbe?: Probe;
  readonly lifecycle?: Lifecycle;
  readonly terminationMessagePath?: string;
  readonly terminationMessagePolicy?: string;
  readonly imagePullPolicy?: string;
  readonly securityContext?: SecurityContext;
  readonly hostCgroupNamespace?: boolean;
  readonly stdin?: boolean;
  readonly stdinOnce?: boolean;
  readonly tty?: boolean;
  readonly targetContainerName?: string;
};

export type EphemeralVolumeSource = Checked & {
  readonly volumeClaimTemplate?: PersistentVolumeClaimTemplate;
};

export type EvictionResponder = Checked & {
  readonly name: string;
  readonly priority?: number;
};

export type ExecAction = Checked & {
  readonly command?: string[];
};

export type ExtraNodeAllocatableResource = Checked & {
  readonly containerName: string;
  readonly requests?: ResourceList;
  readonly limits?: ResourceList;
};

export type FCVolumeSource = Checked & {
  readonly targetWWNs?: string[];
  readonly lun?: number;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly wwids?: string[];
};

export type FileKeySelector = Checked & {
  readonly volumeName: string;
  readonly path: string;
  readonly key: string;
  readonly optional?: boolean;
};

export type FlexPersistentVolumeSource = Checked & {
  readonly driver: string;
  readonly fsType?: string;
  readonly secretRef?: SecretReference;
  readonly readOnly?: boolean;
  readonly options?: StringMap;
};

export type FlexVolumeSource = Checked & {
  readonly driver: string;
  readonly fsType?: string;
  readonly secretRef?: LocalObjectReference;
  readonly readOnly?: boolean;
  readonly options?: StringMap;
};

export type FlockerVolumeSource = Checked & {
  readonly datasetName?: string;
  readonly datasetUUID?: string;
};

export type GCEPersistentDiskVolumeSource = Checked & {
  readonly pdName: string;
  readonly fsType?: string;
  readonly partition?: number;
  readonly readOnly?: boolean;
};

export type GRPCAction = Checked & {
  readonly port: number;
  readonly service?: string;
  readonly mode?: string;
};

export type GitRepoVolumeSource = Checked & {
  readonly repository: string;
  readonly revision?: string;
  readonly directory?: string;
};

export type GlusterfsPersistentVolumeSource = Checked & {
  readonly endpoints: string;
  readonly path: string;
  readonly readOnly?: boolean;
  readonly endpointsNamespace?: string;
};

export type GlusterfsVolumeSource = Checked & {
  readonly endpoints: string;
  readonly path: string;
  readonly readOnly?: boolean;
};

export type HTTPGetAction = Checked & {
  readonly path?: string;
  readonly port: NumberOrString;
  readonly host?: string;
  readonly scheme?: string;
  readonly httpHeaders?: HTTPHeader[];
  readonly protocol?: string;
};

export type HTTPHeader = Checked & {
  readonly name: string;
  readonly value: string;
};

export type HostAlias = Checked & {
  readonly ip: string;
  readonly hostnames?: string[];
};

export type HostIP = Checked & {
  readonly ip: string;
};

export type HostPathVolumeSource = Checked & {
  readonly path: string;
  readonly type?: string;
};

export type ISCSIPersistentVolumeSource = Checked & {
  readonly targetPortal: string;
  readonly iqn: string;
  readonly lun: number;
  readonly iscsiInterface?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly portals?: string[];
  readonly chapAuthDiscovery?: boolean;
  readonly chapAuthSession?: boolean;
  readonly secretRef?: SecretReference;
  readonly initiatorName?: string;
};

export type ISCSIVolumeSource = Checked & {
  readonly targetPortal: string;
  readonly iqn: string;
  readonly lun: number;
  readonly iscsiInterface?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly portals?: string[];
  readonly chapAuthDiscovery?: boolean;
  readonly chapAuthSession?: boolean;
  readonly secretRef?: LocalObjectReference;
  readonly initiatorName?: string;
};

export type ImageVolumeSource = Checked & {
  readonly reference?: string;
  readonly pullPolicy?: string;
};

export type ImageVolumeStatus = Checked & {
  readonly imageRef?: string;
};

export type Job = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: JobSpec;
  readonly status?: JobStatus;
};

export type JobCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastProbeTime?: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type JobSchedulingConfiguration = Checked & {
  readonly schedulingPolicy?: WorkloadPodGroupSchedulingPolicy;
  readonly schedulingConstraints?: WorkloadPodGroupSchedulingConstraints;
  readonly disruptionMode?: WorkloadPodGroupDisruptionMode;
  readonly resourceClaims?: WorkloadPodGroupResourceClaim[];
};

export type JobSpec = Checked & {
  readonly parallelism?: number;
  readonly completions?: number;
  readonly activeDeadlineSeconds?: number;
  readonly podFailurePolicy?: PodFailurePolicy;
  readonly successPolicy?: SuccessPolicy;
  readonly backoffLimit?: number;
  readonly backoffLimitPerIndex?: number;
  readonly maxFailedIndexes?: number;
  readonly selector?: LabelSelector;
  readonly manualSelector?: boolean;
  readonly template: PodTemplateSpec;
  readonly ttlSecondsAfterFinished?: number;
  readonly completionMode?: string;
  readonly suspend?: boolean;
  readonly podReplacementPolicy?: string;
  readonly managedBy?: string;
  readonly scheduling?: JobSchedulingConfiguration;
};

export type JobStatus = Checked & {
  readonly conditions?: JobCondition[];
  readonly startTime?: string;
  readonly completionTime?: string;
  readonly active?: number;
  readonly succeeded?: number;
  readonly failed?: number;
  readonly terminating?: number;
  readonly completedIndexes?: string;
  readonly failedIndexes?: string;
  readonly uncountedTerminatedPods?: UncountedTerminatedPods;
  readonly ready?: number;
};

export type JobTemplateSpec = Checked & {
  readonly metadata?: ObjectMeta;
  readonly spec?: JobSpec;
};

export type KeyToPath = Checked & {
  readonly key: string;
  readonly path: string;
  readonly mode?: number;
  readonly user?: number;
};

export type LabelSelector = Checked & {
  readonly matchLabels?: StringMap;
  readonly matchExpressions?: LabelSelectorRequirement[];
};

export type LabelSelectorRequirement = Checked & {
  readonly key: string;
  readonly operator: string;
  readonly values?: string[];
};

export type Lifecycle = Checked & {
  readonly postStart?: LifecycleHandler;
  readonly preStop?: LifecycleHandler;
  readonly stopSignal?: string;
};

export type LifecycleHandler = Checked & {
  readonly exec?: ExecAction;
  readonly httpGet?: HTTPGetAction;
  readonly tcpSocket?: TCPSocketAction;
  readonly sleep?: SleepAction;
};

export type LinuxContainerUser = Checked & {
  readonly uid: number;
  readonly gid: number;
  readonly supplementalGroups?: number[];
};

export type LoadBalancerIngress = Checked & {
  readonly ip?: string;
  readonly hostname?: string;
  readonly ipMode?: string;
  readonly ports?: PortStatus[];
};

export type LoadBalancerStatus = Checked & {
  readonly ingress?: LoadBalancerIngress[];
};

export type LocalObjectReference = Checked & {
  readonly name?: string;
};

export type LocalVolumeSource = Checked & {
  readonly path: string;
  readonly fsType?: string;
};

export type ManagedFieldsEntry = Checked & {
  readonly manager?: string;
  readonly operation?: string;
  readonly apiVersion?: string;
  readonly time?: string;
  readonly fieldsType?: string;
  readonly fieldsV1?: Json;
  readonly subresource?: string;
};

export type ModifyVolumeStatus = Checked & {
  readonly targetVolumeAttributesClassName?: string;
  readonly status?: string;
};

export type NFSVolumeSource = Checked & {
  readonly server: string;
  readonly path: string;
  readonly readOnly?: boolean;
};

export type Namespace = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: NamespaceSpec;
  readonly status?: NamespaceStatus;
};

export type NamespaceCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type NamespaceSpec = Checked & {
  readonly finalizers?: string[];
};

export type NamespaceStatus = Checked & {
  readonly phase?: string;
  readonly conditions?: NamespaceCondition[];
};

export type NodeAffinity = Checked & {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
  readonly preferredDuringSchedulingIgnoredDuringExecution?: PreferredSchedulingTerm[];
};

export type NodeAllocatableMappedResources = Checked & {
  readonly name: string;
  readonly quantity?: NumberOrString;
};

export type NodeAllocatableOverheadResources = Checked & {
  readonly name: string;
  readonly perPod?: NumberOrString;
  readonly perContainer?: NumberOrString;
};

export type NodeAllocatableResourceClaimStatus = Checked & {
  readonly resourceClaimName?: string;
  readonly containers?: string[];
  readonly mapping?: NodeAllocatableMappedResources[];
  readonly overhead?: NodeAllocatableOverheadResources[];
  readonly resources?: ResourceList;
};

export type NodeSelector = Checked & {
  readonly nodeSelectorTerms: NodeSelectorTerm[];
};

export type NodeSelectorRequirement = Checked & {
  readonly key: string;
  readonly operator: string;
  readonly values?: string[];
};

export type NodeSelectorTerm = Checked & {
  readonly matchExpressions?: NodeSelectorRequirement[];
  readonly matchFields?: NodeSelectorRequirement[];
};

export type ObjectFieldSelector = Checked & {
  readonly apiVersion?: string;
  readonly fieldPath: string;
};

export type ObjectMeta = Checked & {
  readonly name?: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly selfLink?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: StringMap;
  readonly annotations?: StringMap;
  readonly ownerReferences?: OwnerReference[];
  readonly finalizers?: string[];
  readonly managedFields?: ManagedFieldsEntry[];
};

export type ObjectReference = Checked & {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly uid?: string;
  readonly apiVersion?: string;
  readonly resourceVersion?: string;
  readonly fieldPath?: string;
};

export type OwnerReference = Checked & {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
};

export type PersistentVolume = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: PersistentVolumeSpec;
  readonly status?: PersistentVolumeStatus;
};

export type PersistentVolumeClaim = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: PersistentVolumeClaimSpec;
  readonly status?: PersistentVolumeClaimStatus;
};

export type PersistentVolumeClaimCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastProbeTime?: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type PersistentVolumeClaimSpec = Checked & {
  readonly accessModes?: string[];
  readonly selector?: LabelSelector;
  readonly resources?: VolumeResourceRequirements;
  readonly volumeName?: string;
  readonly storageClassName?: string;
  readonly volumeMode?: string;
  readonly dataSource?: TypedLocalObjectReference;
  readonly dataSourceRef?: TypedObjectReference;
  readonly volumeAttributesClassName?: string;
};

export type PersistentVolumeClaimStatus = Checked & {
  readonly phase?: string;
  readonly accessModes?: string[];
  readonly capacity?: ResourceList;
  readonly conditions?: PersistentVolumeClaimCondition[];
  readonly allocatedResources?: ResourceList;
  readonly allocatedResourceStatuses?: StringMap;
  readonly currentVolumeAttributesClassName?: string;
  readonly modifyVolumeStatus?: ModifyVolumeStatus;
  readonly healthStatus?: VolumeHealthStatus;
};

export type PersistentVolumeClaimTemplate = Checked & {
  readonly metadata?: ObjectMeta;
  readonly spec: PersistentVolumeClaimSpec;
};

export type PersistentVolumeClaimVolumeSource = Checked & {
  readonly claimName: string;
  readonly readOnly?: boolean;
};

export type PersistentVolumeSpec = Checked & {
  readonly capacity?: ResourceList;
  readonly gcePersistentDisk?: GCEPersistentDiskVolumeSource;
  readonly awsElasticBlockStore?: AWSElasticBlockStoreVolumeSource;
  readonly hostPath?: HostPathVolumeSource;
  readonly glusterfs?: GlusterfsPersistentVolumeSource;
  readonly nfs?: NFSVolumeSource;
  readonly rbd?: RBDPersistentVolumeSource;
  readonly iscsi?: ISCSIPersistentVolumeSource;
  readonly cinder?: CinderPersistentVolumeSource;
  readonly cephfs?: CephFSPersistentVolumeSource;
  readonly fc?: FCVolumeSource;
  readonly flocker?: FlockerVolumeSource;
  readonly flexVolume?: FlexPersistentVolumeSource;
  readonly azureFile?: AzureFilePersistentVolumeSource;
  readonly vsphereVolume?: VsphereVirtualDiskVolumeSource;
  readonly quobyte?: QuobyteVolumeSource;
  readonly azureDisk?: AzureDiskVolumeSource;
  readonly photonPersistentDisk?: PhotonPersistentDiskVolumeSource;
  readonly portworxVolume?: PortworxVolumeSource;
  readonly scaleIO?: ScaleIOPersistentVolumeSource;
  readonly local?: LocalVolumeSource;
  readonly storageos?: StorageOSPersistentVolumeSource;
  readonly csi?: CSIPersistentVolumeSource;
  readonly accessModes?: string[];
  readonly claimRef?: ObjectReference;
  readonly persistentVolumeReclaimPolicy?: string;
  readonly storageClassName?: string;
  readonly mountOptions?: string[];
  readonly volumeMode?: string;
  readonly nodeAffinity?: VolumeNodeAffinity;
  readonly volumeAttributesClassName?: string;
};

export type PersistentVolumeStatus = Checked & {
  readonly phase?: string;
  readonly message?: string;
  readonly reason?: string;
  readonly lastPhaseTransitionTime?: string;
};

export type PhotonPersistentDiskVolumeSource = Checked & {
  readonly pdID: string;
  readonly fsType?: string;
};

export type Pod = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: PodSpec;
  readonly status?: PodStatus;
};

export type PodAffinity = Checked & {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[];
  readonly preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[];
};

export type PodAffinityTerm = Checked & {
  readonly labelSelector?: LabelSelector;
  readonly namespaces?: string[];
  readonly topologyKey: string;
  readonly namespaceSelector?: LabelSelector;
  readonly matchLabelKeys?: string[];
  readonly mismatchLabelKeys?: string[];
};

export type PodAntiAffinity = Checked & {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[];
  readonly preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[];
};

export type PodCertificateProjection = Checked & {
  readonly signerName?: string;
  readonly keyType?: string;
  readonly maxExpirationSeconds?: number;
  readonly credentialBundlePath?: string;
  readonly keyPath?: string;
  readonly certificateChainPath?: string;
  readonly userAnnotations?: StringMap;
  readonly user?: number;
};

export type PodCondition = Checked & {
  readonly type: string;
  readonly observedGeneration?: number;
  readonly status: string;
  readonly lastProbeTime?: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type PodDNSConfig = Checked & {
  readonly nameservers?: string[];
  readonly searches?: string[];
  readonly options?: PodDNSConfigOption[];
};

export type PodDNSConfigOption = Checked & {
  readonly name?: string;
  readonly value?: string;
};

export type PodDisruptionBudget = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: PodDisruptionBudgetSpec;
  readonly status?: PodDisruptionBudgetStatus;
};

export type PodDisruptionBudgetSpec = Checked & {
  readonly minAvailable?: NumberOrString;
  readonly selector?: LabelSelector;
  readonly maxUnavailable?: NumberOrString;
  readonly unhealthyPodEvictionPolicy?: string;
};

export type PodDisruptionBudgetStatus = Checked & {
  readonly observedGeneration?: number;
  readonly disruptedPods?: StringMap;
  readonly disruptionsAllowed?: number;
  readonly currentHealthy?: number;
  readonly desiredHealthy?: number;
  readonly expectedPods?: number;
  readonly conditions?: Condition[];
};

export type PodExtendedResourceClaimStatus = Checked & {
  readonly requestMappings?: ContainerExtendedResourceRequest[];
  readonly resourceClaimName?: string;
};

export type PodFailurePolicy = Checked & {
  readonly rules: PodFailurePolicyRule[];
};

export type PodFailurePolicyOnExitCodesRequirement = Checked & {
  readonly containerName?: string;
  readonly operator: string;
  readonly values: number[];
};

export type PodFailurePolicyOnPodConditionsPattern = Checked & {
  readonly type: string;
  readonly status: string;
};

export type PodFailurePolicyRule = Checked & {
  readonly action: string;
  readonly onExitCodes?: PodFailurePolicyOnExitCodesRequirement;
  readonly onPodConditions?: PodFailurePolicyOnPodConditionsPattern[];
  readonly name?: string;
};

export type PodIP = Checked & {
  readonly ip: string;
};

export type PodOS = Checked & {
  readonly name: string;
};

export type PodReadinessGate = Checked & {
  readonly conditionType: string;
};

export type PodResourceClaim = Checked & {
  readonly name: string;
  readonly resourceClaimName?: string;
  readonly resourceClaimTemplateName?: string;
};

export type PodResourceClaimStatus = Checked & {
  readonly name: string;
  readonly resourceClaimName?: string;
};

export type PodSchedulingGate = Checked & {
  readonly name: string;
};

export type PodSchedulingGroup = Checked & {
  readonly podGroupName?: string;
};

export type PodSecurityContext = Checked & {
  readonly seLinuxOptions?: SELinuxOptions;
  readonly windowsOptions?: WindowsSecurityContextOptions;
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly runAsNonRoot?: boolean;
  readonly supplementalGroups?: number[];
  readonly supplementalGroupsPolicy?: string;
  readonly fsGroup?: number;
  readonly sysctls?: Sysctl[];
  readonly fsGroupChangePolicy?: string;
  readonly seccompProfile?: SeccompProfile;
  readonly appArmorProfile?: AppArmorProfile;
  readonly seLinuxChangePolicy?: string;
};

export type PodSpec = Checked & {
  readonly volumes?: Volume[];
  readonly initContainers?: Container[];
  readonly containers: Container[];
  readonly ephemeralContainers?: EphemeralContainer[];
  readonly restartPolicy?: string;
  readonly terminationGracePeriodSeconds?: number;
  readonly activeDeadlineSeconds?: number;
  readonly dnsPolicy?: string;
  readonly nodeSelector?: StringMap;
  readonly serviceAccountName?: string;
  readonly serviceAccount?: string;
  readonly automountServiceAccountToken?: boolean;
  readonly nodeName?: string;
  readonly hostNetwork?: boolean;
  readonly hostPID?: boolean;
  readonly hostIPC?: boolean;
  readonly shareProcessNamespace?: boolean;
  readonly securityContext?: PodSecurityContext;
  readonly imagePullSecrets?: LocalObjectReference[];
  readonly hostname?: string;
  readonly subdomain?: string;
  readonly affinity?: Affinity;
  readonly schedulerName?: string;
  readonly tolerations?: Toleration[];
  readonly hostAliases?: HostAlias[];
  readonly priorityClassName?: string;
  readonly priority?: number;
  readonly dnsConfig?: PodDNSConfig;
  readonly readinessGates?: PodReadinessGate[];
  readonly runtimeClassName?: string;
  readonly enableServiceLinks?: boolean;
  readonly preemptionPolicy?: string;
  readonly overhead?: ResourceList;
  readonly topologySpreadConstraints?: TopologySpreadConstraint[];
  readonly setHostnameAsFQDN?: boolean;
  readonly os?: PodOS;
  readonly hostUsers?: boolean;
  readonly schedulingGates?: PodSchedulingGate[];
  readonly resourceClaims?: PodResourceClaim[];
  readonly resources?: ResourceRequirements;
  readonly hostnameOverride?: string;
  readonly schedulingGroup?: PodSchedulingGroup;
  readonly evictionResponders?: EvictionResponder[];
  readonly podNetwork?: string;
};

export type PodStatus = Checked & {
  readonly observedGeneration?: number;
  readonly phase?: string;
  readonly conditions?: PodCondition[];
  readonly message?: string;
  readonly reason?: string;
  readonly nominatedNodeName?: string;
  readonly hostIP?: string;
  readonly hostIPs?: HostIP[];
  readonly podIP?: string;
  readonly podIPs?: PodIP[];
  readonly startTime?: string;
  readonly initContainerStatuses?: ContainerStatus[];
  readonly containerStatuses?: ContainerStatus[];
  readonly qosClass?: string;
  readonly ephemeralContainerStatuses?: ContainerStatus[];
  readonly resize?: string;
  readonly resourceClaimStatuses?: PodResourceClaimStatus[];
  readonly extendedResourceClaimStatus?: PodExtendedResourceClaimStatus;
  readonly allocatedResources?: ResourceList;
  readonly resources?: ResourceRequirements;
  readonly extraNodeAllocatableResources?: ExtraNodeAllocatableResource[];
  readonly volumeStatuses?: PodVolumeStatus[];
  readonly nodeAllocatableResourceClaimStatuses?: NodeAllocatableResourceClaimStatus[];
  readonly volumeHealth?: PodVolumeHealth[];
};

export type PodTemplateSpec = Checked & {
  readonly metadata?: ObjectMeta;
  readonly spec?: PodSpec;
};

export type PodVolumeHealth = Checked & {
  readonly name: string;
  readonly healthConditions?: VolumeHealthCondition[];
  readonly lastTransitionTime?: string;
};

export type PodVolumeStatus = Checked & {
  readonly name: string;
  readonly healthStatus?: VolumeHealthStatus;
  readonly hostPhase?: string;
};

export type PortStatus = Checked & {
  readonly port?: number;
  readonly protocol?: string;
  readonly error?: string;
};

export type PortworxVolumeSource = Checked & {
  readonly volumeID: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
};

export type PreferredSchedulingTerm = Checked & {
  readonly weight: number;
  readonly preference: NodeSelectorTerm;
};

export type Probe = Checked & {
  readonly exec?: ExecAction;
  readonly httpGet?: HTTPGetAction;
  readonly tcpSocket?: TCPSocketAction;
  readonly grpc?: GRPCAction;
  readonly initialDelaySeconds?: number;
  readonly timeoutSeconds?: number;
  readonly periodSeconds?: number;
  readonly successThreshold?: number;
  readonly failureThreshold?: number;
  readonly terminationGracePeriodSeconds?: number;
};

export type ProjectedVolumeSource = Checked & {
  readonly sources: VolumeProjection[];
  readonly defaultMode?: number;
  readonly defaultUser?: number;
};

export type QuobyteVolumeSource = Checked & {
  readonly registry: string;
  readonly volume: string;
  readonly readOnly?: boolean;
  readonly user?: string;
  readonly group?: string;
  readonly tenant?: string;
};

export type RBDPersistentVolumeSource = Checked & {
  readonly monitors: string[];
  readonly image: string;
  readonly fsType?: string;
  readonly pool?: string;
  readonly user?: string;
  readonly keyring?: string;
  readonly secretRef?: SecretReference;
  readonly readOnly?: boolean;
};

export type RBDVolumeSource = Checked & {
  readonly monitors: string[];
  readonly image: string;
  readonly fsType?: string;
  readonly pool?: string;
  readonly user?: string;
  readonly keyring?: string;
  readonly secretRef?: LocalObjectReference;
  readonly readOnly?: boolean;
};

export type ReplicaSet = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ReplicaSetSpec;
  readonly status?: ReplicaSetStatus;
};

export type ReplicaSetCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type ReplicaSetSpec = Checked & {
  readonly replicas?: number;
  readonly minReadySeconds?: number;
  readonly selector?: LabelSelector;
  readonly template?: PodTemplateSpec;
};

export type ReplicaSetStatus = Checked & {
  readonly replicas?: number;
  readonly fullyLabeledReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly observedGeneration?: number;
  readonly conditions?: ReplicaSetCondition[];
};

export type ResourceClaim = Checked & {
  readonly name: string;
  readonly request?: string;
};

export type ResourceFieldSelector = Checked & {
  readonly containerName?: string;
  readonly resource: string;
  readonly divisor?: NumberOrString;
};

export type ResourceHealth = Checked & {
  readonly resourceID: string;
  readonly health?: string;
  readonly message?: string;
};

export type ResourceRequirements = Checked & {
  readonly limits?: ResourceList;
  readonly requests?: ResourceList;
  readonly claims?: ResourceClaim[];
};

export type ResourceStatus = Checked & {
  readonly name: string;
  readonly resources?: ResourceHealth[];
};

export type RollingUpdateDaemonSet = Checked & {
  readonly maxUnavailable?: NumberOrString;
  readonly maxSurge?: NumberOrString;
};

export type RollingUpdateDeployment = Checked & {
  readonly maxUnavailable?: NumberOrString;
  readonly maxSurge?: NumberOrString;
};

export type RollingUpdateStatefulSetStrategy = Checked & {
  readonly partition?: number;
  readonly maxUnavailable?: NumberOrString;
};

export type SELinuxOptions = Checked & {
  readonly user?: string;
  readonly role?: string;
  readonly type?: string;
  readonly level?: string;
};

export type ScaleIOPersistentVolumeSource = Checked & {
  readonly gateway: string;
  readonly system: string;
  readonly secretRef?: SecretReference;
  readonly sslEnabled?: boolean;
  readonly protectionDomain?: string;
  readonly storagePool?: string;
  readonly storageMode?: string;
  readonly volumeName?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
};

export type ScaleIOVolumeSource = Checked & {
  readonly gateway: string;
  readonly system: string;
  readonly secretRef?: LocalObjectReference;
  readonly sslEnabled?: boolean;
  readonly protectionDomain?: string;
  readonly storagePool?: string;
  readonly storageMode?: string;
  readonly volumeName?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
};

export type SeccompProfile = Checked & {
  readonly type: string;
  readonly localhostProfile?: string;
  readonly oci?: SecurityProfileOCI;
};

export type SecretEnvSource = Checked & {
  readonly name?: string;
  readonly optional?: boolean;
};

export type SecretKeySelector = Checked & {
  readonly name?: string;
  readonly key: string;
  readonly optional?: boolean;
};

export type SecretProjection = Checked & {
  readonly name?: string;
  readonly items?: KeyToPath[];
  readonly optional?: boolean;
};

export type SecretReference = Checked & {
  readonly name?: string;
  readonly namespace?: string;
};

export type SecretVolumeSource = Checked & {
  readonly secretName?: string;
  readonly items?: KeyToPath[];
  readonly defaultMode?: number;
  readonly optional?: boolean;
  readonly defaultUser?: number;
};

export type SecurityContext = Checked & {
  readonly capabilities?: Capabilities;
  readonly privileged?: boolean;
  readonly seLinuxOptions?: SELinuxOptions;
  readonly windowsOptions?: WindowsSecurityContextOptions;
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly runAsNonRoot?: boolean;
  readonly readOnlyRootFilesystem?: boolean;
  readonly allowPrivilegeEscalation?: boolean;
  readonly procMount?: string;
  readonly seccompProfile?: SeccompProfile;
  readonly appArmorProfile?: AppArmorProfile;
  readonly cgroupOptions?: CgroupOptions;
};

export type SecurityProfileOCI = Checked & {
  readonly ref: string;
  readonly baseProfile?: SecurityProfileOCIBase;
};

export type SecurityProfileOCIBase = Checked & {
  readonly type: string;
  readonly localhostProfile?: string;
};

export type Service = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ServiceSpec;
  readonly status?: ServiceStatus;
};

export type ServiceAccountTokenProjection = Checked & {
  readonly audience?: string;
  readonly expirationSeconds?: number;
  readonly path: string;
  readonly user?: number;
};

export type ServicePort = Checked & {
  readonly name?: string;
  readonly protocol?: string;
  readonly appProtocol?: string;
  readonly port: number;
  readonly targetPort?: NumberOrString;
  readonly nodePort?: number;
};

export type ServiceSpec = Checked & {
  readonly ports?: ServicePort[];
  readonly selector?: StringMap;
  readonly clusterIP?: string;
  readonly clusterIPs?: string[];
  readonly type?: string;
  readonly externalIPs?: string[];
  readonly sessionAffinity?: string;
  readonly loadBalancerIP?: string;
  readonly loadBalancerSourceRanges?: string[];
  readonly externalName?: string;
  readonly externalTrafficPolicy?: string;
  readonly healthCheckNodePort?: number;
  readonly publishNotReadyAddresses?: boolean;
  readonly sessionAffinityConfig?: SessionAffinityConfig;
  readonly ipFamilies?: string[];
  readonly ipFamilyPolicy?: string;
  readonly allocateLoadBalancerNodePorts?: boolean;
  readonly loadBalancerClass?: string;
  readonly internalTrafficPolicy?: string;
  readonly trafficDistribution?: string;
};

export type ServiceStatus = Checked & {
  readonly loadBalancer?: LoadBalancerStatus;
  readonly conditions?: Condition[];
};

export type SessionAffinityConfig = Checked & {
  readonly clientIP?: ClientIPConfig;
};

export type SleepAction = Checked & {
  readonly seconds: number;
};

export type StatefulSet = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: StatefulSetSpec;
  readonly status?: StatefulSetStatus;
};

export type StatefulSetCondition = Checked & {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
};

export type StatefulSetOrdinals = Checked & {
  readonly start?: number;
};

export type StatefulSetPersistentVolumeClaimRetentionPolicy = Checked & {
  readonly whenDeleted?: string;
  readonly whenScaled?: string;
};

export type StatefulSetSpec = Checked & {
  readonly replicas?: number;
  readonly selector?: LabelSelector;
  readonly template: PodTemplateSpec;
  readonly volumeClaimTemplates?: PersistentVolumeClaim[];
  readonly serviceName?: string;
  readonly podManagementPolicy?: string;
  readonly updateStrategy?: StatefulSetUpdateStrategy;
  readonly revisionHistoryLimit?: number;
  readonly minReadySeconds?: number;
  readonly persistentVolumeClaimRetentionPolicy?: StatefulSetPersistentVolumeClaimRetentionPolicy;
  readonly ordinals?: StatefulSetOrdinals;
};

export type StatefulSetStatus = Checked & {
  readonly observedGeneration?: number;
  readonly replicas?: number;
  readonly readyReplicas?: number;
  readonly currentReplicas?: number;
  readonly updatedReplicas?: number;
  readonly currentRevision?: string;
  readonly updateRevision?: string;
  readonly collisionCount?: number;
  readonly conditions?: StatefulSetCondition[];
  readonly availableReplicas?: number;
};

export type StatefulSetUpdateStrategy = Checked & {
  readonly type?: string;
  readonly rollingUpdate?: RollingUpdateStatefulSetStrategy;
};

export type StorageClass = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly provisioner: string;
  readonly parameters?: StringMap;
  readonly reclaimPolicy?: string;
  readonly mountOptions?: string[];
  readonly allowVolumeExpansion?: boolean;
  readonly volumeBindingMode?: string;
  readonly allowedTopologies?: TopologySelectorTerm[];
};

export type StorageOSPersistentVolumeSource = Checked & {
  readonly volumeName?: string;
  readonly volumeNamespace?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly secretRef?: ObjectReference;
};

export type StorageOSVolumeSource = Checked & {
  readonly volumeName?: string;
  readonly volumeNamespace?: string;
  readonly fsType?: string;
  readonly readOnly?: boolean;
  readonly secretRef?: LocalObjectReference;
};

export type SuccessPolicy = Checked & {
  readonly rules: SuccessPolicyRule[];
};

export type SuccessPolicyRule = Checked & {
  readonly succeededIndexes?: string;
  readonly succeededCount?: number;
};

export type Sysctl = Checked & {
  readonly name: string;
  readonly value: string;
};

export type TCPSocketAction = Checked & {
  readonly port: NumberOrString;
  readonly host?: string;
};

export type Toleration = Checked & {
  readonly key?: string;
  readonly operator?: string;
  readonly value?: string;
  readonly effect?: string;
  readonly tolerationSeconds?: number;
};

export type TopologyConstraint = Checked & {
  readonly key: string;
};

export type TopologySelectorLabelRequirement = Checked & {
  readonly key: string;
  readonly values: string[];
};

export type TopologySelectorTerm = Checked & {
  readonly matchLabelExpressions?: TopologySelectorLabelRequirement[];
};

export type TopologySpreadConstraint = Checked & {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly whenUnsatisfiable: string;
  readonly labelSelector?: LabelSelector;
  readonly minDomains?: number;
  readonly nodeAffinityPolicy?: string;
  readonly nodeTaintsPolicy?: string;
  readonly matchLabelKeys?: string[];
};

export type TypedLocalObjectReference = Checked & {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
};

export type TypedObjectReference = Checked & {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
};

export type UncountedTerminatedPods = Checked & {
  readonly succeeded?: string[];
  readonly failed?: string[];
};

export type Volume = Checked & {
  readonly name: string;
  readonly hostPath?: HostPathVolumeSource;
  readonly emptyDir?: EmptyDirVolumeSource;
  readonly gcePersistentDisk?: GCEPersistentDiskVolumeSource;
  readonly awsElasticBlockStore?: AWSElasticBlockStoreVolumeSource;
  readonly gitRepo?: GitRepoVolumeSource;
  readonly secret?: SecretVolumeSource;
  readonly nfs?: NFSVolumeSource;
  readonly iscsi?: ISCSIVolumeSource;
  readonly glusterfs?: GlusterfsVolumeSource;
  readonly persistentVolumeClaim?: PersistentVolumeClaimVolumeSource;
  readonly rbd?: RBDVolumeSource;
  readonly flexVolume?: FlexVolumeSource;
  readonly cinder?: CinderVolumeSource;
  readonly cephfs?: CephFSVolumeSource;
  readonly flocker?: FlockerVolumeSource;
  readonly downwardAPI?: DownwardAPIVolumeSource;
  readonly fc?: FCVolumeSource;
  readonly azureFile?: AzureFileVolumeSource;
  readonly configMap?: ConfigMapVolumeSource;
  readonly vsphereVolume?: VsphereVirtualDiskVolumeSource;
  readonly quobyte?: QuobyteVolumeSource;
  readonly azureDisk?: AzureDiskVolumeSource;
  readonly photonPersistentDisk?: PhotonPersistentDiskVolumeSource;
  readonly projected?: ProjectedVolumeSource;
  readonly portworxVolume?: PortworxVolumeSource;
  readonly scaleIO?: ScaleIOVolumeSource;
  readonly storageos?: StorageOSVolumeSource;
  readonly csi?: CSIVolumeSource;
  readonly ephemeral?: EphemeralVolumeSource;
  readonly image?: ImageVolumeSource;
};

export type VolumeDevice = Checked & {
  readonly name: string;
  readonly devicePath: string;
};

export type VolumeHealthCondition = Checked & {
  readonly status: string;
  readonly reason: string;
  readonly message?: string;
};

export type VolumeHealthStatus = Checked & {
  readonly healthConditions?: VolumeHealthCondition[];
  readonly lastTransitionTime?: string;
};

export type VolumeMount = Checked & {
  readonly name: string;
  readonly readOnly?: boolean;
  readonly recursiveReadOnly?: string;
  readonly mountPath: string;
  readonly subPath?: string;
  readonly mountPropagation?: string;
  readonly subPathExpr?: string;
  readonly bindMountOptions?: string[];
};

export type VolumeMountStatus = Checked & {
  readonly name: string;
  readonly mountPath?: string;
  readonly readOnly?: boolean;
  readonly recursiveReadOnly?: string;
  readonly volumeStatus?: VolumeStatus;
};

export type VolumeNodeAffinity = Checked & {
  readonly required?: NodeSelector;
};

export type VolumeProjection = Checked & {
  readonly secret?: SecretProjection;
  readonly downwardAPI?: DownwardAPIProjection;
  readonly configMap?: ConfigMapProjection;
  readonly serviceAccountToken?: ServiceAccountTokenProjection;
  readonly clusterTrustBundle?: ClusterTrustBundleProjection;
  readonly podCertificate?: PodCertificateProjection;
};

export type VolumeResourceRequirements = Checked & {
  readonly limits?: ResourceList;
  readonly requests?: ResourceList;
};

export type VolumeStatus = Checked & {
  readonly image?: ImageVolumeStatus;
};

export type VsphereVirtualDiskVolumeSource = Checked & {
  readonly volumePath: string;
  readonly fsType?: string;
  readonly storagePolicyName?: string;
  readonly storagePolicyID?: string;
};

export type WeightedPodAffinityTerm = Checked & {
  readonly weight: number;
  readonly podAffinityTerm: PodAffinityTerm;
};

export type WindowsSecurityContextOptions = Checked & {
  readonly gmsaCredentialSpecName?: string;
  readonly gmsaCredentialSpec?: string;
  readonly runAsUserName?: string;
  readonly hostProcess?: boolean;
};

export type WorkloadPodGroupAllDisruptionMode = Checked & {
};

export type WorkloadPodGroupBasicSchedulingPolicy = Checked & {
};

export type WorkloadPodGroupDisruptionMode = Checked & {
  readonly single?: WorkloadPodGroupSingleDisruptionMode;
  readonly all?: WorkloadPodGroupAllDisruptionMode;
};

export type WorkloadPodGroupGangSchedulingPolicy = Checked & {
  readonly minCount?: number;
};

export type WorkloadPodGroupResourceClaim = Checked & {
  readonly name: string;
  readonly resourceClaimName?: string;
  readonly resourceClaimTemplateName?: string;
};

export type WorkloadPodGroupSchedulingConstraints = Checked & {
  readonly topology?: TopologyConstraint[];
};

export type WorkloadPodGroupSchedulingPolicy = Checked & {
  readonly basic?: WorkloadPodGroupBasicSchedulingPolicy;
  readonly gang?: WorkloadPodGroupGangSchedulingPolicy;
};

export type WorkloadPodGroupSingleDisruptionMode = Checked & {
};

export type AggregationRule = Checked & {
  readonly clusterRoleSelectors?: LabelSelector[];
};

export type ClusterRole = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly rules?: PolicyRule[];
  readonly aggregationRule?: AggregationRule;
};

export type ClusterRoleBinding = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly subjects?: Subject[];
  readonly roleRef: RoleRef;
};

export type ConfigMap = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly immutable?: boolean;
  readonly data?: StringMap;
  readonly binaryData?: StringMap;
};

export type ContainerResourceMetricSource = Checked & {
  readonly name: string;
  readonly target: MetricTarget;
  readonly container: string;
};

export type CrossVersionObjectReference = Checked & {
  readonly kind: string;
  readonly name: string;
  readonly apiVersion?: string;
};

export type ExternalMetricSource = Checked & {
  readonly metric: MetricIdentifier;
  readonly target: MetricTarget;
};

export type HPAScalingPolicy = Checked & {
  readonly type: string;
  readonly value: number;
  readonly periodSeconds: number;
};

export type HPAScalingRules = Checked & {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy?: string;
  readonly policies?: HPAScalingPolicy[];
  readonly tolerance?: NumberOrString;
};

export type HTTPIngressPath = Checked & {
  readonly path?: string;
  readonly pathType?: string;
  readonly backend: IngressBackend;
};

export type HTTPIngressRuleValue = Checked & {
  readonly paths: HTTPIngressPath[];
};

export type HorizontalPodAutoscaler = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: HorizontalPodAutoscalerSpec;
  readonly status?: Json;
};

export type HorizontalPodAutoscalerBehavior = Checked & {
  readonly scaleUp?: HPAScalingRules;
  readonly scaleDown?: HPAScalingRules;
};

export type HorizontalPodAutoscalerSpec = Checked & {
  readonly scaleTargetRef: CrossVersionObjectReference;
  readonly minReplicas?: number;
  readonly maxReplicas: number;
  readonly metrics?: MetricSpec[];
  readonly behavior?: HorizontalPodAutoscalerBehavior;
};

export type Ingress = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: IngressSpec;
  readonly status?: Json;
};

export type IngressBackend = Checked & {
  readonly service?: IngressServiceBackend;
  readonly resource?: TypedLocalObjectReference;
};

export type IngressRule = Checked & {
  readonly host?: string;
  readonly http?: HTTPIngressRuleValue;
};

export type IngressServiceBackend = Checked & {
  readonly name: string;
  readonly port?: ServiceBackendPort;
};

export type IngressSpec = Checked & {
  readonly ingressClassName?: string;
  readonly defaultBackend?: IngressBackend;
  readonly tls?: IngressTLS[];
  readonly rules?: IngressRule[];
};

export type IngressTLS = Checked & {
  readonly hosts?: string[];
  readonly secretName?: string;
};

export type MetricIdentifier = Checked & {
  readonly name: string;
  readonly selector?: LabelSelector;
};

export type MetricSpec = Checked & {
  readonly type: string;
  readonly object?: ObjectMetricSource;
  readonly pods?: PodsMetricSource;
  readonly resource?: ResourceMetricSource;
  readonly containerResource?: ContainerResourceMetricSource;
  readonly external?: ExternalMetricSource;
};

export type MetricTarget = Checked & {
  readonly type: string;
  readonly value?: NumberOrString;
  readonly averageValue?: NumberOrString;
  readonly averageUtilization?: number;
};

export type ObjectMetricSource = Checked & {
  readonly describedObject: CrossVersionObjectReference;
  readonly target: MetricTarget;
  readonly metric: MetricIdentifier;
};

export type PodsMetricSource = Checked & {
  readonly metric: MetricIdentifier;
  readonly target: MetricTarget;
};

export type PolicyRule = Checked & {
  readonly verbs: string[];
  readonly apiGroups?: string[];
  readonly resources?: string[];
  readonly resourceNames?: string[];
  readonly nonResourceURLs?: string[];
};

export type ResourceMetricSource = Checked & {
  readonly name: string;
  readonly target: MetricTarget;
};

export type Role = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly rules?: PolicyRule[];
};

export type RoleBinding = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly subjects?: Subject[];
  readonly roleRef: RoleRef;
};

export type RoleRef = Checked & {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
};

export type Secret = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly immutable?: boolean;
  readonly data?: StringMap;
  readonly stringData?: StringMap;
  readonly type?: string;
};

export type ServiceAccount = Checked & {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: ObjectMeta;
  readonly secrets?: ObjectReference[];
  readonly imagePullSecrets?: LocalObjectReference[];
  readonly automountServiceAccountToken?: boolean;
};

export type ServiceBackendPort = Checked & {
  readonly name?: string;
  readonly number?: number;
};

export type Subject = Checked & {
  readonly kind: string;
  readonly apiGroup?: string;
  readonly name: string;
  readonly namespace?: string;
};

export type KubernetesObject = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly sops?: Json;
};

export type AnyStatus = Checked & {
  readonly phase?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly status?: string;
  readonly conditions?: AnyCondition[];
};

export type AnyCondition = Checked & {
  readonly type?: string;
  readonly status?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
  readonly lastHeartbeatTime?: string;
};

export type ConfigKeys = Checked & {
  readonly data?: JsonObject;
  readonly stringData?: JsonObject;
};

export type KubernetesList = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly items?: JsonObject[];
};

export type Workload = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: WorkloadSpec;
  readonly status?: WorkloadStatus;
};

export type WorkloadSpec = Checked & {
  readonly replicas?: number;
  readonly selector?: LabelSelector;
  readonly template?: PodTemplateSpec;
  readonly jobTemplate?: JobTemplateSpec;
  readonly minReadySeconds?: number;
};

export type WorkloadStatus = Checked & {
  readonly observedGeneration?: number;
  readonly replicas?: number;
  readonly readyReplicas?: number;
  readonly updatedReplicas?: number;
  readonly availableReplicas?: number;
  readonly conditions?: Condition[];
};

export type ControllerRevision = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly data?: JsonObject;
  readonly revision?: number;
};

export type CustomResourceDefinition = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: CustomResourceDefinitionSpec;
};

export type CustomResourceDefinitionSpec = Checked & {
  readonly group: string;
  readonly names: CustomResourceDefinitionNames;
  readonly versions?: CustomResourceDefinitionVersion[];
};

export type CustomResourceDefinitionNames = Checked & {
  readonly kind: string;
};

export type CustomResourceDefinitionVersion = Checked & {
  readonly name: string;
  readonly served?: boolean;
  readonly storage?: boolean;
  readonly schema?: CustomResourceValidation;
};

export type CustomResourceValidation = Checked & {
  readonly openAPIV3Schema?: JsonObject;
};

export type Event = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly involvedObject?: ObjectReference;
  readonly regarding?: ObjectReference;
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly note?: string;
  readonly count?: number;
  readonly series?: EventSeries;
  readonly eventTime?: string;
  readonly lastTimestamp?: string;
  readonly deprecatedLastTimestamp?: string;
};

export type EventSeries = Checked & {
  readonly count?: number;
  readonly lastObservedTime?: string;
};

export type LimitRange = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: LimitRangeSpec;
};

export type LimitRangeSpec = Checked & {
  readonly limits?: LimitRangeItem[];
};

export type LimitRangeItem = Checked & {
  readonly type: string;
  readonly max?: ResourceList;
  readonly min?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
};

export type NetworkPolicy = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: NetworkPolicySpec;
};

export type NetworkPolicySpec = Checked & {
  readonly podSelector?: LabelSelector;
  readonly policyTypes?: string[];
  readonly ingress?: NetworkPolicyRule[];
  readonly egress?: NetworkPolicyRule[];
};

export type NetworkPolicyRule = Checked & {
  readonly ports?: NetworkPolicyPort[];
  readonly from?: NetworkPolicyPeer[];
  readonly to?: NetworkPolicyPeer[];
};

export type NetworkPolicyPort = Checked & {
  readonly protocol?: string;
  readonly port?: NumberOrString;
  readonly endPort?: number;
};

export type NetworkPolicyPeer = Checked & {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: IPBlock;
};

export type IPBlock = Checked & {
  readonly cidr: string;
  readonly except?: string[];
};

export type Node = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: NodeSpec;
  readonly status?: NodeStatus;
};

export type NodeSpec = Checked & {
  readonly unschedulable?: boolean;
  readonly taints?: Taint[];
};

export type NodeStatus = Checked & {
  readonly capacity?: ResourceList;
  readonly allocatable?: ResourceList;
  readonly conditions?: Condition[];
  readonly nodeInfo?: NodeSystemInfo;
  readonly volumesAttached?: AttachedVolume[];
};

export type NodeSystemInfo = Checked & {
  readonly kubeletVersion?: string;
  readonly containerRuntimeVersion?: string;
};

export type AttachedVolume = Checked & {
  readonly name: string;
};

export type Taint = Checked & {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
};

export type ReplicationController = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ReplicationControllerSpec;
};

export type ReplicationControllerSpec = Checked & {
  readonly selector?: StringMap;
};

export type ResourceQuota = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ResourceQuotaSpec;
  readonly status?: ResourceQuotaStatus;
};

export type ResourceQuotaSpec = Checked & {
  readonly hard?: ResourceList;
  readonly scopes?: string[];
  readonly scopeSelector?: ScopeSelector;
};

export type ResourceQuotaStatus = Checked & {
  readonly hard?: ResourceList;
  readonly used?: ResourceList;
};

export type ScopeSelector = Checked & {
  readonly matchExpressions?: JsonObject[];
};

export type VolumeAttachment = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: VolumeAttachmentSpec;
  readonly status?: VolumeAttachmentStatus;
};

export type VolumeAttachmentSpec = Checked & {
  readonly nodeName: string;
  readonly source: VolumeAttachmentSource;
};

export type VolumeAttachmentSource = Checked & {
  readonly persistentVolumeName?: string;
};

export type VolumeAttachmentStatus = Checked & {
  readonly attached?: boolean;
  readonly detachError?: VolumeError;
};

export type VolumeError = Checked & {
  readonly message?: string;
};

export type Certificate = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: CertificateSpec;
};

export type CertificateSpec = Checked & {
  readonly secretName?: string;
};

export type ExternalSecret = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ExternalSecretSpec;
};

export type ExternalSecretSpec = Checked & {
  readonly target?: ExternalSecretTarget;
  readonly data?: ExternalSecretData[];
  readonly dataFrom?: JsonObject[];
};

export type ExternalSecretData = Checked & {
  readonly secretKey: string;
};

export type ExternalSecretTarget = Checked & {
  readonly name?: string;
  readonly creationPolicy?: string;
  readonly template?: ExternalSecretTemplate;
};

export type ExternalSecretTemplate = Checked & {
  readonly data?: JsonObject;
  readonly templateFrom?: JsonObject[];
  readonly mergePolicy?: string;
};

export type SealedSecret = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: SealedSecretSpec;
};

export type SealedSecretSpec = Checked & {
  readonly encryptedData?: JsonObject;
  readonly template?: Secret;
  readonly data?: Json;
};

export type VaultStaticSecret = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: VaultStaticSecretSpec;
};

export type VaultStaticSecretSpec = Checked & {
  readonly destination?: LocalObjectReference;
};

export type ScaledObject = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ScaledObjectSpec;
};

export type ScaledObjectSpec = Checked & {
  readonly scaleTargetRef?: CrossVersionObjectReference;
  readonly idleReplicaCount?: number;
  readonly minReplicaCount?: number;
  readonly maxReplicaCount?: number;
};

export type SecurityContextConstraints = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly users?: string[];
  readonly groups?: string[];
};

export type VerticalPodAutoscaler = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: VerticalPodAutoscalerSpec;
};

export type VerticalPodAutoscalerSpec = Checked & {
  readonly targetRef?: CrossVersionObjectReference;
  readonly updatePolicy?: PodUpdatePolicy;
};

export type PodUpdatePolicy = Checked & {
  readonly updateMode?: string;
  readonly minReplicas?: number;
};

export type FluxReference = Checked & {
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
};

export type FluxKustomization = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: FluxKustomizationSpec;
};

export type FluxKustomizationSpec = Checked & {
  readonly path?: string;
  readonly sourceRef?: FluxReference;
  readonly targetNamespace?: string;
  readonly postBuild?: FluxPostBuild;
  readonly namePrefix?: Json;
  readonly nameSuffix?: Json;
  readonly patches?: Json;
  readonly images?: Json;
  readonly components?: Json;
  readonly patchesStrategicMerge?: JsonObject[];
  readonly patchesJson6902?: FluxPatch[];
  readonly suspend?: boolean;
  readonly prune?: boolean;
  readonly force?: boolean;
  readonly deletionPolicy?: string;
  readonly commonMetadata?: FluxCommonMetadata;
  readonly ignoreMissingComponents?: boolean;
  readonly dependsOn?: FluxReference[];
};

export type FluxCommonMetadata = Checked & {
  readonly labels?: JsonObject;
  readonly annotations?: JsonObject;
};

export type FluxPostBuild = Checked & {
  readonly substitute?: StringMap;
  readonly substituteFrom?: FluxValuesReference[];
  readonly substituteStrategy?: string;
};

export type FluxValuesReference = Checked & {
  readonly kind: string;
  readonly name: string;
  readonly optional?: boolean;
  readonly valuesKey?: string;
  readonly targetPath?: string;
  readonly literal?: boolean;
};

export type FluxPatch = Checked & {
  readonly patch?: Json;
  readonly target?: Json;
  readonly options?: Json;
};

export type FluxSource = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: FluxSourceSpec;
};

export type FluxSourceSpec = Checked & {
  readonly url?: string;
  readonly ref?: FluxRevision;
  readonly insecure?: boolean;
};

export type FluxRevision = Checked & {
  readonly branch?: string;
  readonly tag?: string;
  readonly semver?: string;
  readonly name?: string;
  readonly commit?: string;
  readonly digest?: string;
  readonly semverFilter?: string;
};

export type HelmChart = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: HelmChartSpec;
};

export type HelmChartSpec = Checked & {
  readonly chart?: string;
  readonly version?: string;
  readonly sourceRef?: FluxReference;
  readonly valuesFiles?: string[];
  readonly ignoreMissingValuesFiles?: boolean;
};

export type HelmRelease = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: HelmReleaseSpec;
};

export type HelmReleaseSpec = Checked & {
  readonly chart?: HelmChart;
  readonly chartRef?: FluxReference;
  readonly releaseName?: string;
  readonly targetNamespace?: string;
  readonly storageNamespace?: string;
  readonly values?: JsonObject;
  readonly valuesFrom?: FluxValuesReference[];
  readonly postRenderers?: HelmPostRenderer[];
  readonly install?: HelmAction;
  readonly upgrade?: HelmAction;
  readonly suspend?: boolean;
};

export type HelmPostRenderer = Checked & {
  readonly kustomize?: HelmKustomize;
};

export type HelmKustomize = Checked & {
  readonly images?: Json;
  readonly patches?: FluxPatch[];
  readonly patchesStrategicMerge?: JsonObject[];
  readonly patchesJson6902?: FluxPatch[];
};

export type HelmAction = Checked & {
  readonly disableHooks?: boolean;
  readonly disableSchemaValidation?: boolean;
  readonly disableWait?: boolean;
  readonly chartNameChangeStrategy?: string;
  readonly crds?: string;
  readonly skipCRDs?: boolean;
  readonly disableTakeOwnership?: boolean;
  readonly strategy?: HelmStrategy;
  readonly remediation?: HelmRemediation;
  readonly preserveValues?: boolean;
  readonly force?: boolean;
  readonly serverSideApply?: Json;
};

export type HelmStrategy = Checked & {
  readonly name?: string;
};

export type HelmRemediation = Checked & {
  readonly retries?: NumberOrString;
  readonly remediateLastFailure?: boolean;
  readonly strategy?: string;
};

export type Application = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ApplicationSpec;
};

export type ApplicationSpec = Checked & {
  readonly source?: ArgoSource;
  readonly sources?: ArgoSource[];
  readonly destination?: ArgoDestination;
  readonly syncPolicy?: ArgoSyncPolicy;
  readonly project?: string;
  readonly sourceHydrator?: ArgoHydrator;
};

export type ArgoHydrator = Checked & {
  readonly drySource?: ArgoSource;
};

export type IgnoreRule = Checked & {
  readonly kind?: string;
  readonly target?: KustomizeTarget;
  readonly paths?: string[];
  readonly jsonPointers?: string[];
  readonly jqPathExpressions?: string[];
  readonly managedFieldsManagers?: string[];
};

export type ArgoDestination = Checked & {
  readonly name?: string;
  readonly server?: string;
  readonly namespace?: string;
};

export type ArgoSyncPolicy = Checked & {
  readonly automated?: ArgoAutomatedSync;
  readonly syncOptions?: string[];
};

export type ArgoAutomatedSync = Checked & {
  readonly enabled?: boolean;
  readonly prune?: boolean;
};

export type ArgoSource = Checked & {
  readonly repoURL?: string;
  readonly targetRevision?: string;
  readonly path?: string;
  readonly chart?: string;
  readonly ref?: string;
  readonly directory?: ArgoDirectory;
  readonly kustomize?: ArgoKustomize;
  readonly helm?: ArgoHelm;
  readonly plugin?: JsonObject;
};

export type ArgoDirectory = Checked & {
  readonly recurse?: boolean;
  readonly include?: string;
  readonly exclude?: string;
};

export type ArgoKustomize = Checked & {
  readonly namePrefix?: Json;
  readonly nameSuffix?: Json;
  readonly namespace?: Json;
  readonly patches?: Json;
  readonly components?: Json;
  readonly commonAnnotations?: Json;
  readonly commonLabels?: JsonObject;
  readonly labelWithoutSelector?: boolean;
  readonly labelIncludeTemplates?: boolean;
  readonly images?: string[];
  readonly replicas?: ArgoReplicas[];
  readonly ignoreMissingComponents?: boolean;
};

export type ArgoReplicas = Checked & {
  readonly name: string;
  readonly count?: Json;
};

export type ArgoHelm = Checked & {
  readonly releaseName?: string;
  readonly values?: string;
  readonly valuesObject?: JsonObject;
  readonly valueFiles?: string[];
  readonly ignoreMissingValueFiles?: boolean;
  readonly parameters?: ArgoHelmParameter[];
  readonly fileParameters?: ArgoFileParameter[];
  readonly skipCrds?: boolean;
  readonly skipSchemaValidation?: boolean;
  readonly namespace?: string;
  readonly kubeVersion?: string;
  readonly apiVersions?: string[];
};

export type ArgoHelmParameter = Checked & {
  readonly name: string;
  readonly value?: Json;
  readonly forceString?: boolean;
};

export type ArgoFileParameter = Checked & {
  readonly path: string;
};

export type ApplicationSet = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
  readonly spec?: ApplicationSetSpec;
};

export type ApplicationSetSpec = Checked & {
  readonly generators?: JsonObject[];
  readonly goTemplate?: boolean;
  readonly template?: JsonObject;
  readonly templatePatch?: string;
  readonly syncPolicy?: ApplicationSetSyncPolicy;
  readonly ignoreApplicationDifferences?: JsonObject[];
};

export type ApplicationSetSyncPolicy = Checked & {
  readonly applicationsSync?: string;
  readonly preserveResourcesOnDeletion?: boolean;
};

export type ArgoGenerator = Checked & {
  readonly selector?: LabelSelector;
  readonly list?: ArgoListGenerator;
  readonly git?: ArgoGitGenerator;
  readonly matrix?: ArgoMatrixGenerator;
};

export type ArgoListGenerator = Checked & {
  readonly elements?: JsonObject[];
  readonly elementsYaml?: string;
  readonly template?: JsonObject;
};

export type ArgoGitGenerator = Checked & {
  readonly repoURL?: string;
  readonly revision?: string;
  readonly files?: ArgoGitPath[];
  readonly directories?: ArgoGitPath[];
  readonly pathParamPrefix?: string;
  readonly values?: JsonObject;
  readonly template?: JsonObject;
};

export type ArgoGitPath = Checked & {
  readonly path: string;
  readonly exclude?: boolean;
};

export type ArgoMatrixGenerator = Checked & {
  readonly generators?: JsonObject[];
  readonly template?: JsonObject;
};

export type KustomizationFile = Checked & {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly namePrefix?: Json;
  readonly nameSuffix?: Json;
  readonly resources?: string[];
  readonly bases?: string[];
  readonly components?: string[];
  readonly generators?: string[];
  readonly transformers?: string[];
  readonly validators?: string[];
  readonly patchesStrategicMerge?: string[];
  readonly configurations?: string[];
  readonly crds?: string[];
  readonly patches?: KustomizePatch[];
  readonly patchesJson6902?: KustomizePatch[];
  readonly replacements?: KustomizeReplacement[];
  readonly openapi?: KustomizePatch;
  readonly configMapGenerator?: KustomizeGenerator[];
  readonly secretGenerator?: KustomizeGenerator[];
  readonly replicas?: KustomizeTarget[];
  readonly images?: KustomizeTarget[];
  readonly vars?: KustomizeVariable[];
  readonly commonAnnotations?: JsonObject;
  readonly helmGlobals?: KustomizeChart;
  readonly helmCharts?: KustomizeChart[];
  readonly helmChartInflationGenerator?: KustomizeOldChart[];
  readonly buildMetadata?: Json;
};

export type KustomizePatch = Checked & {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: Json;
};

export type KustomizeReplacement = Checked & {
  readonly path?: string;
  readonly source?: KustomizeTarget;
};

export type KustomizeTarget = Checked & {
  readonly kind?: string;
  readonly name?: string;
};

export type KustomizeVariable = Checked & {
  readonly objref?: KustomizeTarget;
};

export type KustomizeGenerator = Checked & {
  readonly name?: string;
  readonly behavior?: string;
  readonly files?: string[];
  readonly envs?: string[];
  readonly env?: string;
};

export type KustomizePlugin = Checked & {
  readonly path?: string;
  readonly paths?: string[];
  readonly targetFilePath?: string;
  readonly replacements?: KustomizeReplacement[];
};

export type KustomizeChart = Checked & {
  readonly name?: string;
  readonly version?: string;
  readonly repo?: string;
  readonly chartHome?: string;
  readonly releaseName?: string;
  readonly namespace?: string;
  readonly valuesFile?: string;
  readonly additionalValuesFiles?: string[];
  readonly valuesInline?: JsonObject;
  readonly valuesMerge?: string;
  readonly includeCRDs?: boolean;
  readonly skipHooks?: boolean;
  readonly kubeVersion?: string;
  readonly apiVersions?: string[];
};

export type KustomizeOldChart = Checked & {
  readonly chartName?: string;
  readonly chartVersion?: string;
  readonly chartRepoUrl?: string;
  readonly releaseNamespace?: string;
  readonly values?: string;
  readonly valuesLocal?: JsonObject;
};

export type ChartFile = Checked & {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly dependencies?: ChartDependency[];
};

export type ChartIndex = Checked & {
  readonly entries?: JsonObject;
};

export type ChartIndexEntry = Checked & {
  readonly version?: string;
  readonly urls?: string[];
};

export type ChartDependency = Checked & {
  readonly name: string;
  readonly version?: string;
  readonly repository?: string;
  readonly alias?: string;
};

export type Helmfile = Checked & {
  readonly namespace?: string;
  readonly bases?: string[];
  readonly helmfiles?: Json[];
  readonly values?: Json[];
  readonly environments?: { readonly [key: string]: HelmfileEnvironment };
  readonly templates?: { readonly [key: string]: JsonObject };
  readonly helmDefaults?: JsonObject;
  readonly releases?: JsonObject[];
  readonly repositories?: HelmfileRepository[];
  readonly missingFileHandler?: string;
};

export type HelmfileEnvironment = Checked & {
  readonly values?: Json[];
};

export type HelmfileInclude = Checked & {
  readonly path: string;
  readonly values?: Json[];
};

export type HelmfileRepository = Checked & {
  readonly name: string;
  readonly url: string;
  readonly oci?: boolean;
  readonly plainHttp?: boolean;
};

export type HelmfileRelease = Checked & {
  readonly name?: string;
  readonly namespace?: string;
  readonly chart?: string;
  readonly version?: string;
  readonly labels?: JsonObject;
  readonly condition?: string;
  readonly inherit?: HelmfileInheritance[];
  readonly values?: Json[];
  readonly secrets?: string[];
  readonly set?: HelmfileValue[];
  readonly setString?: HelmfileValue[];
  readonly installedTemplate?: Json;
  readonly valuesTemplate?: Json[];
  readonly setTemplate?: JsonObject[];
  readonly strategicMergePatches?: Json[];
  readonly jsonPatches?: Json[];
  readonly transformers?: Json;
  readonly dependencies?: Json;
  readonly postRenderer?: Json;
  readonly missingFileHandler?: string;
  readonly skipSchemaValidation?: boolean;
  readonly installed?: boolean;
  readonly force?: boolean;
  readonly wait?: boolean;
  readonly atomic?: boolean;
  readonly takeOwnership?: boolean;
};

export type HelmfileInheritance = Checked & {
  readonly template: string;
  readonly except?: string[];
};

export type HelmfileValue = Checked & {
  readonly name: string;
  readonly value?: Json;
  readonly values?: Json[];
  readonly file?: string;
};

export type Cdk8sConfig = Checked & {
  readonly app?: string;
  readonly output?: string;
};

export type AppSettings = Checked & {
  readonly apps?: AppSetting[];
};

export type AppSetting = Checked & {
  readonly path: string;
  readonly command: string;
  readonly output?: string;
};

export type RouteSpec = Checked & {
  readonly rules?: RouteRule[];
};

export type RouteRule = Checked & {
  readonly backendRefs?: RouteBackend[];
};

export type RouteBackend = Checked & {
  readonly name: string;
  readonly namespace?: string;
  readonly kind?: string;
  readonly port?: number;
};

export type NpmPackage = Checked & {
  readonly name?: string;
  readonly version?: string;
  readonly main?: string;
  readonly scripts?: NpmScripts;
  readonly dependencies?: JsonObject;
  readonly devDependencies?: JsonObject;
};

export type NpmScripts = Checked & {
  readonly synth?: string;
  readonly compile?: string;
  readonly build?: string;
};

export type NpmLock = Checked & {
  readonly packages?: JsonObject;
};

export interface Structs {
  AWSElasticBlockStoreVolumeSource: AWSElasticBlockStoreVolumeSource;
  Affinity: Affinity;
  AppArmorProfile: AppArmorProfile;
  AzureDiskVolumeSource: AzureDiskVolumeSource;
  AzureFilePersistentVolumeSource: AzureFilePersistentVolumeSource;
  AzureFileVolumeSource: AzureFileVolumeSource;
  CSIPersistentVolumeSource: CSIPersistentVolumeSource;
  CSIVolumeSource: CSIVolumeSource;
  Capabilities: Capabilities;
  CephFSPersistentVolumeSource: CephFSPersistentVolumeSource;
  CephFSVolumeSource: CephFSVolumeSource;
  CgroupOptions: CgroupOptions;
  CinderPersistentVolumeSource: CinderPersistentVolumeSource;
  CinderVolumeSource: CinderVolumeSource;
  ClientIPConfig: ClientIPConfig;
  ClusterTrustBundleProjection: ClusterTrustBundleProjection;
  Condition: Condition;
  ConfigMapEnvSource: ConfigMapEnvSource;
  ConfigMapKeySelector: ConfigMapKeySelector;
  ConfigMapProjection: ConfigMapProjection;
  ConfigMapVolumeSource: ConfigMapVolumeSource;
  Container: Container;
  ContainerExtendedResourceRequest: ContainerExtendedResourceRequest;
  ContainerPort: ContainerPort;
  ContainerResizePolicy: ContainerResizePolicy;
  ContainerRestartRule: ContainerRestartRule;
  ContainerRestartRuleOnExitCodes: ContainerRestartRuleOnExitCodes;
  ContainerState: ContainerState;
  ContainerStateRunning: ContainerStateRunning;
  ContainerStateTerminated: ContainerStateTerminated;
  ContainerStateWaiting: ContainerStateWaiting;
  ContainerStatus: ContainerStatus;
  ContainerUser: ContainerUser;
  CronJob: CronJob;
  CronJobSpec: CronJobSpec;
  CronJobStatus: CronJobStatus;
  DaemonSet: DaemonSet;
  DaemonSetCondition: DaemonSetCondition;
  DaemonSetSpec: DaemonSetSpec;
  DaemonSetStatus: DaemonSetStatus;
  DaemonSetUpdateStrategy: DaemonSetUpdateStrategy;
  Deployment: Deployment;
  DeploymentCondition: DeploymentCondition;
  DeploymentSchedulingConfiguration: DeploymentSchedulingConfiguration;
  DeploymentSpec: DeploymentSpec;
  DeploymentStatus: DeploymentStatus;
  DeploymentStrategy: DeploymentStrategy;
  DownwardAPIProjection: DownwardAPIProjection;
  DownwardAPIVolumeFile: DownwardAPIVolumeFile;
  DownwardAPIVolumeSource: DownwardAPIVolumeSource;
  EmptyDirVolumeSource: EmptyDirVolumeSource;
  EnvFromSource: EnvFromSource;
  EnvVar: EnvVar;
  EnvVarSource: EnvVarSource;
  EphemeralContainer: EphemeralContainer;
  EphemeralVolumeSource: EphemeralVolumeSource;
  EvictionResponder: EvictionResponder;
  ExecAction: ExecAction;
  ExtraNodeAllocatableResource: ExtraNodeAllocatableResource;
  FCVolumeSource: FCVolumeSource;
  FileKeySelector: FileKeySelector;
  FlexPersistentVolumeSource: FlexPersistentVolumeSource;
  FlexVolumeSource: FlexVolumeSource;
  FlockerVolumeSource: FlockerVolumeSource;
  GCEPersistentDiskVolumeSource: GCEPersistentDiskVolumeSource;
  GRPCAction: GRPCAction;
  GitRepoVolumeSource: GitRepoVolumeSource;
  GlusterfsPersistentVolumeSource: GlusterfsPersistentVolumeSource;
  GlusterfsVolumeSource: GlusterfsVolumeSource;
  HTTPGetAction: HTTPGetAction;
  HTTPHeader: HTTPHeader;
  HostAlias: HostAlias;
  HostIP: HostIP;
  HostPathVolumeSource: HostPathVolumeSource;
  ISCSIPersistentVolumeSource: ISCSIPersistentVolumeSource;
  ISCSIVolumeSource: ISCSIVolumeSource;
  ImageVolumeSource: ImageVolumeSource;
  ImageVolumeStatus: ImageVolumeStatus;
  Job: Job;
  JobCondition: JobCondition;
  JobSchedulingConfiguration: JobSchedulingConfiguration;
  JobSpec: JobSpec;
  JobStatus: JobStatus;
  JobTemplateSpec: JobTemplateSpec;
  KeyToPath: KeyToPath;
  LabelSelector: LabelSelector;
  LabelSelectorRequirement: LabelSelectorRequirement;
  Lifecycle: Lifecycle;
  LifecycleHandler: LifecycleHandler;
  LinuxContainerUser: LinuxContainerUser;
  LoadBalancerIngress: LoadBalancerIngress;
  LoadBalancerStatus: LoadBalancerStatus;
  LocalObjectReference: LocalObjectReference;
  LocalVolumeSource: LocalVolumeSource;
  ManagedFieldsEntry: ManagedFieldsEntry;
  ModifyVolumeStatus: ModifyVolumeStatus;
  NFSVolumeSource: NFSVolumeSource;
  Namespace: Namespace;
  NamespaceCondition: NamespaceCondition;
  NamespaceSpec: NamespaceSpec;
  NamespaceStatus: NamespaceStatus;
  NodeAffinity: NodeAffinity;
  NodeAllocatableMappedResources: NodeAllocatableMappedResources;
  NodeAllocatableOverheadResources: NodeAllocatableOverheadResources;
  NodeAllocatableResourceClaimStatus: NodeAllocatableResourceClaimStatus;
  NodeSelector: NodeSelector;
  NodeSelectorRequirement: NodeSelectorRequirement;
  NodeSelectorTerm: NodeSelectorTerm;
  ObjectFieldSelector: ObjectFieldSelector;
  ObjectMeta: ObjectMeta;
  ObjectReference: ObjectReference;
  OwnerReference: OwnerReference;
  PersistentVolume: PersistentVolume;
  PersistentVolumeClaim: PersistentVolumeClaim;
  PersistentVolumeClaimCondition: PersistentVolumeClaimCondition;
  PersistentVolumeClaimSpec: PersistentVolumeClaimSpec;
  PersistentVolumeClaimStatus: PersistentVolumeClaimStatus;
  PersistentVolumeClaimTemplate: PersistentVolumeClaimTemplate;
  PersistentVolumeClaimVolumeSource: PersistentVolumeClaimVolumeSource;
  PersistentVolumeSpec: PersistentVolumeSpec;
  PersistentVolumeStatus: PersistentVolumeStatus;
  PhotonPersistentDiskVolumeSource: PhotonPersistentDiskVolumeSource;
  Pod: Pod;
  PodAffinity: PodAffinity;
  PodAffinityTerm: PodAffinityTerm;
  PodAntiAffinity: PodAntiAffinity;
  PodCertificateProjection: PodCertificateProjection;
  PodCondition: PodCondition;
  PodDNSConfig: PodDNSConfig;
  PodDNSConfigOption: PodDNSConfigOption;
  PodDisruptionBudget: PodDisruptionBudget;
  PodDisruptionBudgetSpec: PodDisruptionBudgetSpec;
  PodDisruptionBudgetStatus: PodDisruptionBudgetStatus;
  PodExtendedResourceClaimStatus: PodExtendedResourceClaimStatus;
  PodFailurePolicy: PodFailurePolicy;
  PodFailurePolicyOnExitCodesRequirement: PodFailurePolicyOnExitCodesRequirement;
  PodFailurePolicyOnPodConditionsPattern: PodFailurePolicyOnPodConditionsPattern;
  PodFailurePolicyRule: PodFailurePolicyRule;
  PodIP: PodIP;
  PodOS: PodOS;
  PodReadinessGate: PodReadinessGate;
  PodResourceClaim: PodResourceClaim;
  PodResourceClaimStatus: PodResourceClaimStatus;
  PodSchedulingGate: PodSchedulingGate;
  PodSchedulingGroup: PodSchedulingGroup;
  PodSecurityContext: PodSecurityContext;
  PodSpec: PodSpec;
  PodStatus: PodStatus;
  PodTemplateSpec: PodTemplateSpec;
  PodVolumeHealth: PodVolumeHealth;
  PodVolumeStatus: PodVolumeStatus;
  PortStatus: PortStatus;
  PortworxVolumeSource: PortworxVolumeSource;
  PreferredSchedulingTerm: PreferredSchedulingTerm;
  Probe: Probe;
  ProjectedVolumeSource: ProjectedVolumeSource;
  QuobyteVolumeSource: QuobyteVolumeSource;
  RBDPersistentVolumeSource: RBDPersistentVolumeSource;
  RBDVolumeSource: RBDVolumeSource;
  ReplicaSet: ReplicaSet;
  ReplicaSetCondition: ReplicaSetCondition;
  ReplicaSetSpec: ReplicaSetSpec;
  ReplicaSetStatus: ReplicaSetStatus;
  ResourceClaim: ResourceClaim;
  ResourceFieldSelector: ResourceFieldSelector;
  ResourceHealth: ResourceHealth;
  ResourceRequirements: ResourceRequirements;
  ResourceStatus: ResourceStatus;
  RollingUpdateDaemonSet: RollingUpdateDaemonSet;
  RollingUpdateDeployment: RollingUpdateDeployment;
  RollingUpdateStatefulSetStrategy: RollingUpdateStatefulSetStrategy;
  SELinuxOptions: SELinuxOptions;
  ScaleIOPersistentVolumeSource: ScaleIOPersistentVolumeSource;
  ScaleIOVolumeSource: ScaleIOVolumeSource;
  SeccompProfile: SeccompProfile;
  SecretEnvSource: SecretEnvSource;
  SecretKeySelector: SecretKeySelector;
  SecretProjection: SecretProjection;
  SecretReference: SecretReference;
  SecretVolumeSource: SecretVolumeSource;
  SecurityContext: SecurityContext;
  SecurityProfileOCI: SecurityProfileOCI;
  SecurityProfileOCIBase: SecurityProfileOCIBase;
  Service: Service;
  ServiceAccountTokenProjection: ServiceAccountTokenProjection;
  ServicePort: ServicePort;
  ServiceSpec: ServiceSpec;
  ServiceStatus: ServiceStatus;
  SessionAffinityConfig: SessionAffinityConfig;
  SleepAction: SleepAction;
  StatefulSet: StatefulSet;
  StatefulSetCondition: StatefulSetCondition;
  StatefulSetOrdinals: StatefulSetOrdinals;
  StatefulSetPersistentVolumeClaimRetentionPolicy: StatefulSetPersistentVolumeClaimRetentionPolicy;
  StatefulSetSpec: StatefulSetSpec;
  StatefulSetStatus: StatefulSetStatus;
  StatefulSetUpdateStrategy: StatefulSetUpdateStrategy;
  StorageClass: StorageClass;
  StorageOSPersistentVolumeSource: StorageOSPersistentVolumeSource;
  StorageOSVolumeSource: StorageOSVolumeSource;
  SuccessPolicy: SuccessPolicy;
  SuccessPolicyRule: SuccessPolicyRule;
  Sysctl: Sysctl;
  TCPSocketAction: TCPSocketAction;
  Toleration: Toleration;
  TopologyConstraint: TopologyConstraint;
  TopologySelectorLabelRequirement: TopologySelectorLabelRequirement;
  TopologySelectorTerm: TopologySelectorTerm;
  TopologySpreadConstraint: TopologySpreadConstraint;
  TypedLocalObjectReference: TypedLocalObjectReference;
  TypedObjectReference: TypedObjectReference;
  UncountedTerminatedPods: UncountedTerminatedPods;
  Volume: Volume;
  VolumeDevice: VolumeDevice;
  VolumeHealthCondition: VolumeHealthCondition;
  VolumeHealthStatus: VolumeHealthStatus;
  VolumeMount: VolumeMount;
  VolumeMountStatus: VolumeMountStatus;
  VolumeNodeAffinity: VolumeNodeAffinity;
  VolumeProjection: VolumeProjection;
  VolumeResourceRequirements: VolumeResourceRequirements;
  VolumeStatus: VolumeStatus;
  VsphereVirtualDiskVolumeSource: VsphereVirtualDiskVolumeSource;
  WeightedPodAffinityTerm: WeightedPodAffinityTerm;
  WindowsSecurityContextOptions: WindowsSecurityContextOptions;
  WorkloadPodGroupAllDisruptionMode: WorkloadPodGroupAllDisruptionMode;
  WorkloadPodGroupBasicSchedulingPolicy: WorkloadPodGroupBasicSchedulingPolicy;
  WorkloadPodGroupDisruptionMode: WorkloadPodGroupDisruptionMode;
  WorkloadPodGroupGangSchedulingPolicy: WorkloadPodGroupGangSchedulingPolicy;
  WorkloadPodGroupResourceClaim: WorkloadPodGroupResourceClaim;
  WorkloadPodGroupSchedulingConstraints: WorkloadPodGroupSchedulingConstraints;
  WorkloadPodGroupSchedulingPolicy: WorkloadPodGroupSchedulingPolicy;
  WorkloadPodGroupSingleDisruptionMode: WorkloadPodGroupSingleDisruptionMode;
  AggregationRule: AggregationRule;
  ClusterRole: ClusterRole;
  ClusterRoleBinding: ClusterRoleBinding;
  ConfigMap: ConfigMap;
  ContainerResourceMetricSource: ContainerResourceMetricSource;
  CrossVersionObjectReference: CrossVersionObjectReference;
  ExternalMetricSource: ExternalMetricSource;
  HPAScalingPolicy: HPAScalingPolicy;
  HPAScalingRules: HPAScalingRules;
  HTTPIngressPath: HTTPIngressPath;
  HTTPIngressRuleValue: HTTPIngressRuleValue;
  HorizontalPodAutoscaler: HorizontalPodAutoscaler;
  HorizontalPodAutoscalerBehavior: HorizontalPodAutoscalerBehavior;
  HorizontalPodAutoscalerSpec: HorizontalPodAutoscalerSpec;
  Ingress: Ingress;
  IngressBackend: IngressBackend;
  IngressRule: IngressRule;
  IngressServiceBackend: IngressServiceBackend;
  IngressSpec: IngressSpec;
  IngressTLS: IngressTLS;
  MetricIdentifier: MetricIdentifier;
  MetricSpec: MetricSpec;
  MetricTarget: MetricTarget;
  ObjectMetricSource: ObjectMetricSource;
  PodsMetricSource: PodsMetricSource;
  PolicyRule: PolicyRule;
  ResourceMetricSource: ResourceMetricSource;
  Role: Role;
  RoleBinding: RoleBinding;
  RoleRef: RoleRef;
  Secret: Secret;
  ServiceAccount: ServiceAccount;
  ServiceBackendPort: ServiceBackendPort;
  Subject: Subject;
  KubernetesObject: KubernetesObject;
  AnyStatus: AnyStatus;
  AnyCondition: AnyCondition;
  ConfigKeys: ConfigKeys;
  KubernetesList: KubernetesList;
  Workload: Workload;
  WorkloadSpec: WorkloadSpec;
  WorkloadStatus: WorkloadStatus;
  ControllerRevision: ControllerRevision;
  CustomResourceDefinition: CustomResourceDefinition;
  CustomResourceDefinitionSpec: CustomResourceDefinitionSpec;
  CustomResourceDefinitionNames: CustomResourceDefinitionNames;
  CustomResourceDefinitionVersion: CustomResourceDefinitionVersion;
  CustomResourceValidation: CustomResourceValidation;
  Event: Event;
  EventSeries: EventSeries;
  LimitRange: LimitRange;
  LimitRangeSpec: LimitRangeSpec;
  LimitRangeItem: LimitRangeItem;
  NetworkPolicy: NetworkPolicy;
  NetworkPolicySpec: NetworkPolicySpec;
  NetworkPolicyRule: NetworkPolicyRule;
  NetworkPolicyPort: NetworkPolicyPort;
  NetworkPolicyPeer: NetworkPolicyPeer;
  IPBlock: IPBlock;
  Node: Node;
  NodeSpec: NodeSpec;
  NodeStatus: NodeStatus;
  NodeSystemInfo: NodeSystemInfo;
  AttachedVolume: AttachedVolume;
  Taint: Taint;
  ReplicationController: ReplicationController;
  ReplicationControllerSpec: ReplicationControllerSpec;
  ResourceQuota: ResourceQuota;
  ResourceQuotaSpec: ResourceQuotaSpec;
  ResourceQuotaStatus: ResourceQuotaStatus;
  ScopeSelector: ScopeSelector;
  VolumeAttachment: VolumeAttachment;
  VolumeAttachmentSpec: VolumeAttachmentSpec;
  VolumeAttachmentSource: VolumeAttachmentSource;
  VolumeAttachmentStatus: VolumeAttachmentStatus;
  VolumeError: VolumeError;
  Certificate: Certificate;
  CertificateSpec: CertificateSpec;
  ExternalSecret: ExternalSecret;
  ExternalSecretSpec: ExternalSecretSpec;
  ExternalSecretData: ExternalSecretData;
  ExternalSecretTarget: ExternalSecretTarget;
  ExternalSecretTemplate: ExternalSecretTemplate;
  SealedSecret: SealedSecret;
  SealedSecretSpec: SealedSecretSpec;
  VaultStaticSecret: VaultStaticSecret;
  VaultStaticSecretSpec: VaultStaticSecretSpec;
  ScaledObject: ScaledObject;
  ScaledObjectSpec: ScaledObjectSpec;
  SecurityContextConstraints: SecurityContextConstraints;
  VerticalPodAutoscaler: VerticalPodAutoscaler;
  VerticalPodAutoscalerSpec: VerticalPodAutoscalerSpec;
  PodUpdatePolicy: PodUpdatePolicy;
  FluxReference: FluxReference;
  FluxKustomization: FluxKustomization;
  FluxKustomizationSpec: FluxKustomizationSpec;
  FluxCommonMetadata: FluxCommonMetadata;
  FluxPostBuild: FluxPostBuild;
  FluxValuesReference: FluxValuesReference;
  FluxPatch: FluxPatch;
  FluxSource: FluxSource;
  FluxSourceSpec: FluxSourceSpec;
  FluxRevision: FluxRevision;
  HelmChart: HelmChart;
  HelmChartSpec: HelmChartSpec;
  HelmRelease: HelmRelease;
  HelmReleaseSpec: HelmReleaseSpec;
  HelmPostRenderer: HelmPostRenderer;
  HelmKustomize: HelmKustomize;
  HelmAction: HelmAction;
  HelmStrategy: HelmStrategy;
  HelmRemediation: HelmRemediation;
  Application: Application;
  ApplicationSpec: ApplicationSpec;
  ArgoHydrator: ArgoHydrator;
  IgnoreRule: IgnoreRule;
  ArgoDestination: ArgoDestination;
  ArgoSyncPolicy: ArgoSyncPolicy;
  ArgoAutomatedSync: ArgoAutomatedSync;
  ArgoSource: ArgoSource;
  ArgoDirectory: ArgoDirectory;
  ArgoKustomize: ArgoKustomize;
  ArgoReplicas: ArgoReplicas;
  ArgoHelm: ArgoHelm;
  ArgoHelmParameter: ArgoHelmParameter;
  ArgoFileParameter: ArgoFileParameter;
  ApplicationSet: ApplicationSet;
  ApplicationSetSpec: ApplicationSetSpec;
  ApplicationSetSyncPolicy: ApplicationSetSyncPolicy;
  ArgoGenerator: ArgoGenerator;
  ArgoListGenerator: ArgoListGenerator;
  ArgoGitGenerator: ArgoGitGenerator;
  ArgoGitPath: ArgoGitPath;
  ArgoMatrixGenerator: ArgoMatrixGenerator;
  KustomizationFile: KustomizationFile;
  KustomizePatch: KustomizePatch;
  KustomizeReplacement: KustomizeReplacement;
  KustomizeTarget: KustomizeTarget;
  KustomizeVariable: KustomizeVariable;
  KustomizeGenerator: KustomizeGenerator;
  KustomizePlugin: KustomizePlugin;
  KustomizeChart: KustomizeChart;
  KustomizeOldChart: KustomizeOldChart;
  ChartFile: ChartFile;
  ChartIndex: ChartIndex;
  ChartIndexEntry: ChartIndexEntry;
  ChartDependency: ChartDependency;
  Helmfile: Helmfile;
  HelmfileEnvironment: HelmfileEnvironment;
  HelmfileInclude: HelmfileInclude;
  HelmfileRepository: HelmfileRepository;
  HelmfileRelease: HelmfileRelease;
  HelmfileInheritance: HelmfileInheritance;
  HelmfileValue: HelmfileValue;
  Cdk8sConfig: Cdk8sConfig;
  AppSettings: AppSettings;
  AppSetting: AppSetting;
  RouteSpec: RouteSpec;
  RouteRule: RouteRule;
  RouteBackend: RouteBackend;
  NpmPackage: NpmPackage;
  NpmScripts: NpmScripts;
  NpmLock: NpmLock;
}
