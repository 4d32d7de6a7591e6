/**
 * The structs of objects that are read, but not admitted, in the format of admitted-structs.ts. They list only the
 * fields that the code reads: add one here, and run `npm run generate -- types`.
 *
 * Two more types exist here: `object`, a map with any content, and `version`, a string that may be written as a number.
 */

const HEAD = 'apiVersion?:string kind?:string metadata?:ObjectMeta';

/** `KubernetesObject` fits every kind, and `Workload` every kind with a pod template. */
const ANY_KIND = `
  KubernetesObject ${HEAD} sops?:any
  AnyStatus phase?:string reason?:string message?:string status?:string conditions?:[]AnyCondition
  AnyCondition type?:string status?:string reason?:string message?:string lastTransitionTime?:time
    lastHeartbeatTime?:time
  ConfigKeys data?:object stringData?:object
  KubernetesList ${HEAD} items?:[]object
  Workload ${HEAD} spec?:WorkloadSpec status?:WorkloadStatus
  WorkloadSpec replicas?:int32 selector?:LabelSelector template?:PodTemplateSpec jobTemplate?:JobTemplateSpec
    minReadySeconds?:int32
  WorkloadStatus observedGeneration?:int64 replicas?:int32 readyReplicas?:int32 updatedReplicas?:int32
    availableReplicas?:int32 conditions?:[]Condition
`;

const KUBERNETES = `
  ControllerRevision ${HEAD} data?:object revision?:int64
  CustomResourceDefinition ${HEAD} spec?:CustomResourceDefinitionSpec
  CustomResourceDefinitionSpec group:string names:CustomResourceDefinitionNames
    versions?:[]CustomResourceDefinitionVersion
  CustomResourceDefinitionNames kind:string
  CustomResourceDefinitionVersion name:string served?:bool storage?:bool schema?:CustomResourceValidation
  CustomResourceValidation openAPIV3Schema?:object
  Event ${HEAD} involvedObject?:ObjectReference regarding?:ObjectReference type?:string reason?:string message?:string
    note?:string count?:int32 series?:EventSeries eventTime?:time lastTimestamp?:time deprecatedLastTimestamp?:time
  EventSeries count?:int32 lastObservedTime?:time
  LimitRange ${HEAD} spec?:LimitRangeSpec
  LimitRangeSpec limits?:[]LimitRangeItem
  LimitRangeItem type:string max?:map[]quantity min?:map[]quantity default?:map[]quantity defaultRequest?:map[]quantity
    maxLimitRequestRatio?:map[]quantity
  NetworkPolicy ${HEAD} spec?:NetworkPolicySpec
  NetworkPolicySpec podSelector?:LabelSelector policyTypes?:[]string ingress?:[]NetworkPolicyRule
    egress?:[]NetworkPolicyRule
  NetworkPolicyRule ports?:[]NetworkPolicyPort from?:[]NetworkPolicyPeer to?:[]NetworkPolicyPeer
  NetworkPolicyPort protocol?:string port?:intOrString endPort?:int32
  NetworkPolicyPeer podSelector?:LabelSelector namespaceSelector?:LabelSelector ipBlock?:IPBlock
  IPBlock cidr:string except?:[]string
  Node ${HEAD} spec?:NodeSpec status?:NodeStatus
  NodeSpec unschedulable?:bool taints?:[]Taint
  NodeStatus capacity?:map[]quantity allocatable?:map[]quantity conditions?:[]Condition nodeInfo?:NodeSystemInfo
    volumesAttached?:[]AttachedVolume
  NodeSystemInfo kubeletVersion?:string containerRuntimeVersion?:string
  AttachedVolume name:string
  Taint key:string value?:string effect:string
  ReplicationController ${HEAD} spec?:ReplicationControllerSpec
  ReplicationControllerSpec selector?:map[]string
  ResourceQuota ${HEAD} spec?:ResourceQuotaSpec status?:ResourceQuotaStatus
  ResourceQuotaSpec hard?:map[]quantity scopes?:[]string scopeSelector?:ScopeSelector
  ResourceQuotaStatus hard?:map[]quantity used?:map[]quantity
  ScopeSelector matchExpressions?:[]object
  VolumeAttachment ${HEAD} spec?:VolumeAttachmentSpec status?:VolumeAttachmentStatus
  VolumeAttachmentSpec nodeName:string source:VolumeAttachmentSource
  VolumeAttachmentSource persistentVolumeName?:string
  VolumeAttachmentStatus attached?:bool detachError?:VolumeError
  VolumeError message?:string
`;

/** Custom resources from which a controller makes a Secret. */
const SECRET_MAKERS = `
  Certificate ${HEAD} spec?:CertificateSpec
  CertificateSpec secretName?:string
  ExternalSecret ${HEAD} spec?:ExternalSecretSpec
  ExternalSecretSpec target?:ExternalSecretTarget data?:[]ExternalSecretData dataFrom?:[]object
  ExternalSecretData secretKey:string
  ExternalSecretTarget name?:string creationPolicy?:string template?:ExternalSecretTemplate
  ExternalSecretTemplate data?:object templateFrom?:[]object mergePolicy?:string
  SealedSecret ${HEAD} spec?:SealedSecretSpec
  SealedSecretSpec encryptedData?:object template?:Secret data?:any
  VaultStaticSecret ${HEAD} spec?:VaultStaticSecretSpec
  VaultStaticSecretSpec destination?:LocalObjectReference
`;

/** Custom resources of OpenShift, KEDA and the vertical autoscaler. */
const ADD_ONS = `
  ScaledObject ${HEAD} spec?:ScaledObjectSpec
  ScaledObjectSpec scaleTargetRef?:CrossVersionObjectReference idleReplicaCount?:int32 minReplicaCount?:int32 maxReplicaCount?:int32
  SecurityContextConstraints ${HEAD} users?:[]string groups?:[]string
  VerticalPodAutoscaler ${HEAD} spec?:VerticalPodAutoscalerSpec
  VerticalPodAutoscalerSpec targetRef?:CrossVersionObjectReference updatePolicy?:PodUpdatePolicy
  PodUpdatePolicy updateMode?:string minReplicas?:int32
`;

const FLUX = `
  FluxReference kind?:string name?:string namespace?:string
  FluxKustomization ${HEAD} spec?:FluxKustomizationSpec
  FluxKustomizationSpec path?:string sourceRef?:FluxReference targetNamespace?:string postBuild?:FluxPostBuild
    namePrefix?:any nameSuffix?:any patches?:any images?:any components?:any patchesStrategicMerge?:[]object
    patchesJson6902?:[]FluxPatch suspend?:bool prune?:bool force?:bool deletionPolicy?:string
    commonMetadata?:FluxCommonMetadata ignoreMissingComponents?:bool dependsOn?:[]FluxReference
  FluxCommonMetadata labels?:object annotations?:object
  FluxPostBuild substitute?:map[]string substituteFrom?:[]FluxValuesReference substituteStrategy?:string
  FluxValuesReference kind:string name:string optional?:bool valuesKey?:string targetPath?:string literal?:bool
  FluxPatch patch?:any target?:any options?:any
  FluxSource ${HEAD} spec?:FluxSourceSpec
  FluxSourceSpec url?:string ref?:FluxRevision insecure?:bool
  FluxRevision branch?:string tag?:version semver?:version name?:string commit?:string digest?:string
    semverFilter?:string
  HelmChart ${HEAD} spec?:HelmChartSpec
  HelmChartSpec chart?:string version?:version sourceRef?:FluxReference valuesFiles?:[]string
    ignoreMissingValuesFiles?:bool
  HelmRelease ${HEAD} spec?:HelmReleaseSpec
  HelmReleaseSpec chart?:HelmChart chartRef?:FluxReference releaseName?:string targetNamespace?:string
    storageNamespace?:string values?:object valuesFrom?:[]FluxValuesReference postRenderers?:[]HelmPostRenderer
    install?:HelmAction upgrade?:HelmAction suspend?:bool
  HelmPostRenderer kustomize?:HelmKustomize
  HelmKustomize images?:any patches?:[]FluxPatch patchesStrategicMerge?:[]object patchesJson6902?:[]FluxPatch
  HelmAction disableHooks?:bool disableSchemaValidation?:bool disableWait?:bool chartNameChangeStrategy?:string
    crds?:string skipCRDs?:bool disableTakeOwnership?:bool strategy?:HelmStrategy remediation?:HelmRemediation
    preserveValues?:bool force?:bool serverSideApply?:any
  HelmStrategy name?:string
  HelmRemediation retries?:intOrString remediateLastFailure?:bool strategy?:string
`;

const ARGO_CD = `
  Application ${HEAD} spec?:ApplicationSpec
  ApplicationSpec source?:ArgoSource sources?:[]ArgoSource destination?:ArgoDestination syncPolicy?:ArgoSyncPolicy
    project?:string sourceHydrator?:ArgoHydrator
  ArgoHydrator drySource?:ArgoSource
  IgnoreRule kind?:string target?:KustomizeTarget paths?:[]string jsonPointers?:[]string jqPathExpressions?:[]string
    managedFieldsManagers?:[]string
  ArgoDestination name?:string server?:string namespace?:string
  ArgoSyncPolicy automated?:ArgoAutomatedSync syncOptions?:[]string
  ArgoAutomatedSync enabled?:bool prune?:bool
  ArgoSource repoURL?:string targetRevision?:version path?:string chart?:string ref?:string directory?:ArgoDirectory
    kustomize?:ArgoKustomize helm?:ArgoHelm plugin?:object
  ArgoDirectory recurse?:bool include?:string exclude?:string
  ArgoKustomize namePrefix?:any nameSuffix?:any namespace?:any patches?:any components?:any commonAnnotations?:any
    commonLabels?:object labelWithoutSelector?:bool labelIncludeTemplates?:bool images?:[]string
    replicas?:[]ArgoReplicas ignoreMissingComponents?:bool
  ArgoReplicas name:string count?:any
  ArgoHelm releaseName?:string values?:string valuesObject?:object valueFiles?:[]string ignoreMissingValueFiles?:bool
    parameters?:[]ArgoHelmParameter fileParameters?:[]ArgoFileParameter skipCrds?:bool skipSchemaValidation?:bool
    namespace?:string kubeVersion?:version apiVersions?:[]string
  ArgoHelmParameter name:string value?:any forceString?:bool
  ArgoFileParameter path:string
  ApplicationSet ${HEAD} spec?:ApplicationSetSpec
  ApplicationSetSpec generators?:[]object goTemplate?:bool template?:object templatePatch?:string
    syncPolicy?:ApplicationSetSyncPolicy ignoreApplicationDifferences?:[]object
  ApplicationSetSyncPolicy applicationsSync?:string preserveResourcesOnDeletion?:bool
  ArgoGenerator selector?:LabelSelector list?:ArgoListGenerator git?:ArgoGitGenerator matrix?:ArgoMatrixGenerator
  ArgoListGenerator elements?:[]object elementsYaml?:string template?:object
  ArgoGitGenerator repoURL?:string revision?:string files?:[]ArgoGitPath directories?:[]ArgoGitPath
    pathParamPrefix?:string values?:object template?:object
  ArgoGitPath path:string exclude?:bool
  ArgoMatrixGenerator generators?:[]object template?:object
`;

/** The files of the programs that render manifests. */
const RENDERERS = `
  KustomizationFile apiVersion?:string kind?:string namespace?:string namePrefix?:any nameSuffix?:any
    resources?:[]string bases?:[]string components?:[]string generators?:[]string transformers?:[]string
    validators?:[]string patchesStrategicMerge?:[]string configurations?:[]string crds?:[]string
    patches?:[]KustomizePatch patchesJson6902?:[]KustomizePatch replacements?:[]KustomizeReplacement
    openapi?:KustomizePatch configMapGenerator?:[]KustomizeGenerator secretGenerator?:[]KustomizeGenerator
    replicas?:[]KustomizeTarget images?:[]KustomizeTarget vars?:[]KustomizeVariable commonAnnotations?:object
    helmGlobals?:KustomizeChart helmCharts?:[]KustomizeChart helmChartInflationGenerator?:[]KustomizeOldChart
    buildMetadata?:any
  KustomizePatch path?:string patch?:string target?:any
  KustomizeReplacement path?:string source?:KustomizeTarget
  KustomizeTarget kind?:string name?:string
  KustomizeVariable objref?:KustomizeTarget
  KustomizeGenerator name?:string behavior?:string files?:[]string envs?:[]string env?:string
  KustomizePlugin path?:string paths?:[]string targetFilePath?:string replacements?:[]KustomizeReplacement
  KustomizeChart name?:string version?:version repo?:string chartHome?:string releaseName?:string namespace?:string
    valuesFile?:string additionalValuesFiles?:[]string valuesInline?:object valuesMerge?:string includeCRDs?:bool
    skipHooks?:bool kubeVersion?:version apiVersions?:[]string
  KustomizeOldChart chartName?:string chartVersion?:version chartRepoUrl?:string releaseNamespace?:string
    values?:string valuesLocal?:object
  ChartFile name?:string version?:version type?:string dependencies?:[]ChartDependency
  ChartIndex entries?:object
  ChartIndexEntry version?:version urls?:[]string
  ChartDependency name:string version?:version repository?:string alias?:string
  Helmfile namespace?:string bases?:[]string helmfiles?:[]any values?:[]any environments?:map[]HelmfileEnvironment
    templates?:map[]object helmDefaults?:object releases?:[]object repositories?:[]HelmfileRepository
    missingFileHandler?:string
  HelmfileEnvironment values?:[]any
  HelmfileInclude path:string values?:[]any
  HelmfileRepository name:string url:string oci?:bool plainHttp?:bool
  HelmfileRelease name?:string namespace?:string chart?:string version?:version labels?:object condition?:string
    inherit?:[]HelmfileInheritance values?:[]any secrets?:[]string set?:[]HelmfileValue setString?:[]HelmfileValue
    installedTemplate?:any valuesTemplate?:[]any setTemplate?:[]object strategicMergePatches?:[]any jsonPatches?:[]any
    transformers?:any dependencies?:any postRenderer?:any missingFileHandler?:string skipSchemaValidation?:bool
    installed?:bool force?:bool wait?:bool atomic?:bool takeOwnership?:bool
  HelmfileInheritance template:string except?:[]string
  HelmfileValue name:string value?:any values?:[]any file?:string
  Cdk8sConfig app?:string output?:string
  AppSettings apps?:[]AppSetting
  AppSetting path:string command:string output?:string
  RouteSpec rules?:[]RouteRule
  RouteRule backendRefs?:[]RouteBackend
  RouteBackend name:string namespace?:string kind?:string port?:int32
  NpmPackage name?:string version?:string main?:string scripts?:NpmScripts dependencies?:object devDependencies?:object
  NpmScripts synth?:string compile?:string build?:string
  NpmLock packages?:object
`;

export const READ_STRUCTS = ANY_KIND + KUBERNETES + SECRET_MAKERS + ADD_ONS + FLUX + ARGO_CD + RENDERERS;
