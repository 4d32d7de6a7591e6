import { ApiObject, ApiObjectMetadataDefinition, Size } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { connectClient } from './connect';
import { WorkloadConnectOptions } from './options/workload-connect-options';
import { workloadAlerts } from './workload-alerts';
import { PrometheusOptions, prometheusRule } from '../alerts/prometheus-rule';
import { BackedUpVolumes } from '../volume-backup/backed-up-volumes';
import { Failover } from './options/failover';
import { addDisruptionBudget, defaultBudget } from './budget';
import {
  requireAcceptance,
  requireFreeClaimName,
  requireFreeName,
  requireGuarantees,
  requireHostName,
  requireNoPort,
  requireNoReplicas,
  requireNoRestartPolicy,
} from './checks/argument-checks';
import { checkProps } from './checks/construction-checks';
import { requireSince } from './checks/dropped-fields';
import { warnOfImageUsers } from './checks/image-user';
import { register, synthesisErrors } from './checks/synthesis-checks';
import { checksum, requireFiles } from './configuration-files';
import { isSidecar, patientStartup, restrictedContext, withoutStatelessDefaults } from './container-defaults';
import { addGuards } from './guards';
import { addGuarantees } from './stated-guarantees';
import { closedTo, isolated } from './network-policies';
import { AntiAffinity } from './options/anti-affinity';
import { DisruptionBudget } from './options/disruption-budget';
import { GoverningService } from './options/governing-service';
import { Guarantee } from './options/guarantee';
import { StatefulWorkloadProps } from './options/stateful-workload-props';
import { podSpec } from './pod-spec';
import { headlessService, serviceOfAllPorts } from './services';
import { HELPERS } from '../../images/helpers';
import { refuse } from '../validation/refuse';
import { addGrowth, requireRoomToGrow, SidecarOptions } from './volume-growth';
import { selectorOf } from './workload-selector';
import {
  ACCEPT_ANNOTATION,
  CONFIGURATION_ANNOTATION,
  READINESS_ANNOTATION,
  FAILOVER_ANNOTATION,
} from '../../manifest/annotations';
import * as kplus from '../kplus';
import { rememberCreation } from '../render/creations';
import { metadataFor, plainObject } from '../render/plain-object';
import { grownClaims } from '../storage/grown-claims';
import { VolumeClaimTemplate, VolumeClaimTemplateOptions } from '../storage/volume-claim-template';
import { limitSizes } from '../render/phases';

/**
 * A StatefulSet with its governing Service and its PodDisruptionBudget.
 *
 * Containers, volumes, connections, scheduling, Services and autoscalers of cdk8s-plus work with it. There are two
 * differences:
 *
 * - Names and selectors do not depend on the place in the tree, because a construct that moves must keep its PVCs. Only
 *   the names of NetworkPolicies that `connections` creates still do.
 * - Containers that are added here get no resource requests or limits, no read-only root file system and no limit of 30
 *   seconds for their start, unless you write them. With a `portNumber`, they get a startup probe that allows an hour.
 *   A container that is created elsewhere and attached keeps the defaults of cdk8s-plus.
 *
 * As in cdk8s-plus, pods may not run as root unless `securityContext` has `ensureNonRoot: false`, which also applies to
 * their containers. Containers that may not run as root fulfil the restricted Pod Security Standard: no privileges, no
 * capabilities, and the seccomp profile of the container runtime. Fields in the `securityContext` of a container take
 * precedence. If that asks for privileges or capabilities, it is used as it is.
 *
 * With a release of cdk8s-plus other than 28, TypeScript says `Types have separate declarations of a private
 * property`. Then wrap its `Volume`, `Probe`, `EnvFrom` or `Node` in
 * `AnyRelease.of(...)`. Pass this workload to its `Service` or `connections` as `AnyRelease.of(workload)`.
 *
 * For everything else, `ApiObject.of(workload)` takes JSON patches, which are kept as written.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
 */
export class StatefulWorkload extends kplus.Workload implements kplus.IScalable {
  public readonly resourceType = 'statefulsets';

  /**
   * The nodes on which the pods may run. It takes the nodes of every release of cdk8s-plus.
   *
   * @jsii ignore
   */
  declare public readonly scheduling: kplus.WorkloadScheduling;

  /** The name of the governing Service. Empty if there is none. */
  public readonly serviceName: string;

  /** The number of pods. Undefined if the property is not set, for example because an autoscaler sets the number. */
  public readonly replicas?: number;

  /** Whether an autoscaler sets the number of pods. */
  public hasAutoscaler = false;

  /**
   * The name that `addClaim` gives to the claim `data` of an engine.
   *
   * @internal
   */
  public _dataClaimName?: string;

  /**
   * A container of an engine that stays behind those that are added later.
   *
   * @internal
   */
  public _lastContainer?: kplus.Container;

  /**
   * The declarations and the passwords of the roles, for `accountsVolume`. They are known only at synthesis.
   *
   * @internal
   */
  public _accountSources: () => kplus.k8s.VolumeProjection[];

  protected readonly apiObject: ApiObject;

  private readonly props: StatefulWorkloadProps;
  private readonly podLabels: ApiObjectMetadataDefinition;
  private readonly budget: DisruptionBudget;
  private readonly claimTemplates: VolumeClaimTemplate[] = [];
  private readonly securityContexts = new Map<kplus.Container, kplus.ContainerSecurityContextProps>();
  private readonly configMaps: kplus.ConfigMap[] = [];
  private readonly acceptances = new Map<string, string>();

  /**
   * @throws if the API server refuses a property, if the version in `kubernetes` drops it, or if it would damage the
   * data
   */
  constructor(scope: Construct, id: string, props: StatefulWorkloadProps = {}) {
    super(scope, id, {
      ...props,
      // Added below, when the construct is complete.
      containers: undefined,
      initContainers: undefined,
      // The selector of cdk8s-plus is a hash of the path.
      select: false,
      // With ClusterFirst, pods in the network of the host use the DNS of their node, which does not resolve Services.
      dns: props.hostNetwork ? { policy: kplus.DnsPolicy.CLUSTER_FIRST_WITH_HOST_NET, ...props.dns } : props.dns,
      // With the default policy, the owner of every file is changed at every start, which takes hours on a large
      // volume.
      securityContext: { fsGroupChangePolicy: kplus.FsGroupChangePolicy.ON_ROOT_MISMATCH, ...props.securityContext },
    });
    rememberCreation(this, new.target);
    const name = props.name ?? props.metadata?.name ?? id.toLowerCase();
    checkProps(this, name, props);

    const matchLabels = props.matchLabels ?? { 'app.kubernetes.io/name': name, 'app.kubernetes.io/instance': name };
    this.props = props;
    this._accountSources = () => [];
    this.replicas = props.replicas;
    this.serviceName = props.service?.name ?? `${name}-headless`;
    const metadata = { ...props.metadata, name, labels: { ...matchLabels, ...props.metadata?.labels } };
    this.apiObject = plainObject(this, 'Resource', 'apps/v1', 'StatefulSet', metadata, () => this._toKube());
    this.podLabels = new ApiObjectMetadataDefinition({
      ...props.podMetadata,
      labels: { ...matchLabels, ...props.podMetadata?.labels },
      apiObject: this.apiObject,
    });
    this.select(kplus.LabelSelector.of({ labels: matchLabels }));
    if (props.readinessModel) this.metadata.addAnnotation(READINESS_ANNOTATION, props.readinessModel);

    this.createService(props.service ?? GoverningService.create());
    this.budget = props.disruptionBudget ?? defaultBudget(props.replicas);
    addDisruptionBudget(this, this.budget, () => this._toLabelSelector());
    (props.antiAffinity ?? AntiAffinity.PREFERRED)._applyTo(this.scheduling);
    if (this.isolate) isolated(this);
    if (props.clients) closedTo(this, props.clients);
    if (props.guards) addGuards(this, props);
    for (const container of props.containers ?? []) this.addContainer(container);
    for (const container of props.initContainers ?? []) this.addInitContainer(container);
    if (props.backups ?? props.initialData) new BackedUpVolumes(this, this.apiObject, props);
    register(this);
    limitSizes(this);
    this.node.addValidation({ validate: () => this.synthesisErrors() });
  }

  /** Labels and annotations of the pods. */
  public get podMetadata(): ApiObjectMetadataDefinition {
    return this.podLabels;
  }

  /** The containers of each pod, without the init containers. */
  public get containers(): kplus.Container[] {
    const others = super.containers.filter((container) => container !== this._lastContainer);
    return this._lastContainer ? [...others, this._lastContainer] : others;
  }

  /** Uses the selector of the StatefulSet instead of a label that depends on the place in the tree. */
  public toPodSelectorConfig(): kplus.PodSelectorConfig {
    return {
      labelSelector: selectorOf(this),
      namespaces: this.metadata.namespace ? { names: [this.metadata.namespace] } : undefined,
    };
  }

  /**
   * Adds a container to every pod. Wrap probes, volumes and `envFrom` of other releases of cdk8s-plus in
   * `AnyRelease.of`.
   *
   * @throws if a container of that name exists
   */
  public addContainer(container: kplus.ContainerProps): kplus.Container {
    requireNoRestartPolicy(this, container);
    const props = this.restricted(container);
    return this.recordSecurityContext(
      super.addContainer({
        ...withoutStatelessDefaults(props, this.securityContext.ensureNonRoot),
        startup: patientStartup(container),
      }),
      props,
    );
  }

  /**
   * Adds a container that was created elsewhere to every pod. It keeps the defaults of cdk8s-plus.
   *
   * @throws if a container of that name exists
   */
  public attachContainer(container: kplus.Container): void {
    requireFreeName(this, container.name);
    super.attachContainer(container);
  }

  /**
   * Adds a container that must finish before the next one starts. They run in the order in which they are added.
   *
   * @throws if a container of that name exists, or if it has probes or a port number, which are for containers that
   * keep running
   */
  public addInitContainer(container: kplus.ContainerProps): kplus.Container {
    const name = container.name ?? `init-${this.initContainers.length}`;
    requireFreeName(this, name);
    if (isSidecar(container)) return this.addSidecar(container);
    requireNoPort(this, name, container);
    const props = this.restricted(container);
    return this.recordSecurityContext(
      super.addInitContainer({ ...withoutStatelessDefaults(props, this.securityContext.ensureNonRoot), name }),
      props,
    );
  }

  /**
   * Adds a container that starts before the others and stops after them, such as a proxy or a log shipper. The next
   * container starts when this one has started and passed its startup probe, if it has one.
   *
   * @see https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
   * @throws if a container of that name exists, or if the version in `kubernetes` is before 1.29
   */
  public addSidecar(container: kplus.ContainerProps): kplus.Container {
    const name = container.name ?? `sidecar-${this.initContainers.length}`;
    requireFreeName(this, name);
    requireSince(
      this,
      this.props.kubernetes,
      29,
      `the sidecar '${name}'`,
      'there it would be an init container that never ends, and the pod would never start',
    );
    const props = this.restricted(container);
    return this.recordSecurityContext(
      super.addInitContainer({
        ...withoutStatelessDefaults(props, this.securityContext.ensureNonRoot),
        name,
        startup: patientStartup(container),
        restartPolicy: kplus.ContainerRestartPolicy.ALWAYS,
      }),
      props,
    );
  }

  /**
   * Adds a volumeClaimTemplate. Every pod gets its own PVC, which it keeps when it restarts or moves to another node.
   *
   * The templates are sorted by name, because the API server rejects a change of their order.
   *
   * @param name the name of the template; the PVCs are called `<name>-<set>-<ordinal>`
   * @param options the properties of each PVC
   * @returns a volume for containers: `container.mount('/var/lib/data', claim)`
   * @throws if a volumeClaimTemplate of that name exists
   */
  public addClaim(name: string, options: VolumeClaimTemplateOptions): VolumeClaimTemplate {
    const template = this.createClaim(name === 'data' ? (this._dataClaimName ?? name) : name, options);
    const { storage, maxStorage } = options;
    if (maxStorage === undefined) {
      this._addGrownClaims(template);
    } else {
      requireRoomToGrow(template, storage, maxStorage);
      this._addGrowth(template, maxStorage, { image: HELPERS.curl.image });
    }
    return template;
  }

  /**
   * Adds configuration files, in a ConfigMap called `<set>-<name>`. When a file changes, the pods are replaced
   * according to the update strategy, as after any other change of their template. Do not put secrets here: use a
   * Secret that exists in the cluster.
   *
   * @param name the name of the volume
   * @param files the contents of the files, by file name
   * @returns a volume for containers: `container.mount('/etc/server', files, { readOnly: true })`
   * @throws if the API server rejects the name of the volume or of a file, or if the files are larger than 1 MiB
   */
  public addConfigurationFiles(name: string, files: { [name: string]: string }): kplus.Volume {
    requireFiles(this, name, files);
    const configMap = new kplus.ConfigMap(this, `configuration-${name}`, {
      metadata: metadataFor(this, `${this.name}-${name}`),
      data: files,
    });
    this.rollOnChangeOf(configMap);
    return kplus.Volume.fromConfigMap(this, `configuration-volume-${name}`, configMap, { name });
  }

  /**
   * Replaces the pods when the contents of a ConfigMap change, as after any other change of their template. Without
   * this, running pods keep the values that they read when they started. Works only for a ConfigMap of this app, whose
   * contents are known.
   *
   * @param configMap a ConfigMap that containers mount or take variables from. For one of another release of
   * cdk8s-plus, write `AnyRelease.of(configMap)`
   */
  public rollOnChangeOf(configMap: kplus.ConfigMap): void {
    this.configMaps.push(configMap);
    this.apiObject.addDependency(configMap);
  }

  /**
   * The host name of a replica for other pods of the namespace. It stays the same when the address changes.
   *
   * @param ordinal the ordinal of the replica
   * @throws if the StatefulSet has no governing Service, or if the ordinal is below the first one
   */
  public podHost(ordinal: number): string {
    requireHostName(this, ordinal, this.props.ordinalsStart ?? 0, this.serviceName);
    return `${this.name}-${ordinal}.${this.serviceName}`;
  }

  /**
   * The name of the Service for clients, `<name>-client`. It has all ports of the containers, and leads to the pods that
   * are ready. The first call creates it.
   */
  public clientHost(): string {
    return serviceOfAllPorts(this).name;
  }

  /**
   * Gives a workload the address of the Service for clients. If `clients` is set, the NetworkPolicy also admits its pods.
   *
   * @param workload a workload of any release of cdk8s-plus, an ApiObject with a pod template, or a scope with one of them
   * @param options the variables of the application
   * @throws if no variable is named
   */
  public connect(workload: IConstruct, options: WorkloadConnectOptions): void {
    connectClient(this, this.clientHost(), workload, options);
  }

  /**
   * Adds a PrometheusRule with alerts for the pods, volumes and backups. They need the metrics of kube-state-metrics and
   * the kubelet.
   *
   * @param options the labels that your Prometheus selects
   * @returns the PrometheusRule, for JSON patches
   */
  public addAlerts(options: PrometheusOptions = {}): ApiObject {
    const rule = {
      metadata: metadataFor(this, this.name, options.labels),
      kind: 'Workload',
      runbookUrl: options.runbookUrl,
    };
    return prometheusRule(this, rule, () => workloadAlerts(this));
  }

  /**
   * Accepts a finding of `prove`, or an error that would end the synthesis. It stays in every report, with the
   * reason, but does not fail the run.
   *
   * @param rule the id of the rule, such as `order/update`
   * @param reason why the finding is acceptable here, at least 10 characters on one line
   * @throws if the rule is not an id, or the reason is too short
   */
  public accept(rule: string, reason: string): void {
    requireAcceptance(this, rule, reason);
    this.acceptances.set(rule, reason.trim());
    this.metadata.addAnnotation(ACCEPT_ANNOTATION, [...this.acceptances].map((entry) => entry.join(': ')).join('\n'));
  }

  /**
   * States guarantees in an annotation of the StatefulSet, which restarts no pod. `prove` and `toBeProved` fail unless
   * they are proved, and `plan` fails a change that breaks them.
   *
   * @param guarantees such as `Guarantee.atLeastReady(2)`
   */
  public require(...guarantees: Guarantee[]): void {
    requireGuarantees(this, guarantees);
    addGuarantees(this.metadata, guarantees);
  }

  /**
   * Declares that the members replicate each write and fail over by themselves, which no manifest shows for a server of
   * your own. `Guarantee.survives` needs that, and prints it as its assumption. It restarts no pod.
   *
   * @param failover the members that have a write before it is acknowledged
   */
  public declareFailover(failover: Failover): void {
    if (!Object.values(Failover).includes(failover))
      throw new Error(
        `${this.node.path}: declareFailover has ${failover}, which is not known. Write Failover.MAJORITY or Failover.ANY_MEMBER.`,
      );
    this.metadata.addAnnotation(FAILOVER_ANNOTATION, failover);
  }

  /**
   * Called by an autoscaler that targets this workload.
   *
   * @throws if the number of replicas is fixed
   */
  public markHasAutoscaler(): void {
    requireNoReplicas(this, this.replicas);
    this.hasAutoscaler = true;
  }

  /** The properties that an autoscaler needs. */
  public toScalingTarget(): kplus.ScalingTarget {
    return {
      kind: this.kind,
      apiVersion: this.apiVersion,
      name: this.name,
      containers: this.containers,
      replicas: this.replicas,
    };
  }

  /** @internal */
  public get _claimTemplates(): readonly VolumeClaimTemplate[] {
    return this.claimTemplates;
  }

  /** @internal */
  public _addGrownClaims(template: VolumeClaimTemplate): void {
    this.apiObject.addDependency(...grownClaims(this, template, this.replicas, this.props.ordinalsStart));
  }

  /** @internal */
  public _addGrowth(template: VolumeClaimTemplate, limit: Size, sidecar: SidecarOptions, existingClaim?: string): void {
    const { name, isDevice, _storage: storage } = template;
    if (isDevice)
      refuse(
        template,
        `PVC '${name}' has maxStorage, and is a block device`,
        'nothing shows how full it is',
        'Leave maxStorage out',
      );
    // A second PVC of an engine may begin above the limit.
    const maxStorage = limit.toKibibytes() > storage.toKibibytes() ? limit : storage;
    addGrowth(this, this.props, { name, storage, maxStorage, existingClaim }, sidecar);
  }

  /**
   * Replaces the claim templates that have been added by volumes of the pod.
   *
   * @internal
   */
  public _replaceClaims(sourceFor: (storage: Size) => object): void {
    for (const template of this.claimTemplates.splice(0)) template._replaceBy(sourceFor);
  }

  /** @internal */
  public _toPodSpec(): kplus.k8s.PodSpec {
    const { props, claimTemplates, containers, initContainers, securityContexts } = this;
    return podSpec(super._toPodSpec(), {
      props,
      claims: claimTemplates,
      containers,
      initContainers,
      securityContexts,
      labelSelector: this._toLabelSelector(),
    });
  }

  /** @internal */
  private _toKube(): any {
    const { props } = this;
    const { spec } = kplus.k8s.KubeStatefulSet.manifest({
      spec: {
        replicas: this.replicas,
        serviceName: this.serviceName,
        podManagementPolicy: props.podManagementPolicy,
        updateStrategy: props.updateStrategy?._toKube(),
        minReadySeconds: props.minReady?.toSeconds(),
        revisionHistoryLimit: props.revisionHistoryLimit,
        ordinals: props.ordinalsStart === undefined ? undefined : { start: props.ordinalsStart },
        persistentVolumeClaimRetentionPolicy: props.persistentVolumeClaimRetentionPolicy,
        selector: this._toLabelSelector(),
        template: { metadata: this.templateMetadata(), spec: this._toPodSpec() },
      },
    });
    return {
      ...spec,
      volumeClaimTemplates: this.claimTemplates.length
        ? // The API server adds the type. Without it, Argo CD's ServerSideApply=true shows a difference for ever.
          this.claimTemplates.map((template) => ({
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            ...template._toJson(),
          }))
        : undefined,
    };
  }

  private createClaim(name: string, options: VolumeClaimTemplateOptions): VolumeClaimTemplate {
    requireFreeClaimName(this, this.claimTemplates, name);
    if (options.volumeAttributesClassName !== undefined) {
      requireSince(
        this,
        this.props.kubernetes,
        34,
        `volumeAttributesClassName of PVC '${name}'`,
        'there the API server drops or refuses it',
      );
    }
    const template = new VolumeClaimTemplate(this, `claim-${name}`, name, options);
    this.claimTemplates.push(template);
    this.claimTemplates.sort((a, b) => (a.name < b.name ? -1 : 1));
    return template;
  }

  private templateMetadata(): any {
    const metadata = this.podMetadata.toJson();
    if (this.configMaps.length === 0) return metadata;
    return {
      ...metadata,
      annotations: { ...metadata.annotations, [CONFIGURATION_ANNOTATION]: checksum(this.configMaps) },
    };
  }

  private createService(service: GoverningService): void {
    if (this.serviceName === '') {
      this.accept('network/governing-service', 'GoverningService.none(): nobody reaches a replica by its name');
    }
    if (!service.created) return;
    this.apiObject.addDependency(
      headlessService(this, 'Service', metadataFor(this, this.serviceName), service.publishNotReadyAddresses),
    );
  }

  private restricted(container: kplus.ContainerProps): kplus.ContainerProps {
    const hasProfile = this.props.seccompProfile !== undefined;
    return {
      ...container,
      securityContext: restrictedContext(container.securityContext, this.securityContext.ensureNonRoot, hasProfile),
    };
  }

  /** Records the security context as it was written, for pod-spec.ts. */
  private recordSecurityContext(
    container: kplus.Container,
    { securityContext = {} }: kplus.ContainerProps,
  ): kplus.Container {
    this.securityContexts.set(container, securityContext);
    return container;
  }

  /** Errors that show only when everything has been added. */
  private synthesisErrors(): string[] {
    const { props, replicas, hasAutoscaler, budget, claimTemplates: claims, acceptances } = this;
    if (!acceptances.has('hygiene/image-user')) warnOfImageUsers(this, props.securityContext, this.securityContexts);
    return synthesisErrors({ workload: this, props, replicas, hasAutoscaler, budget, claims }, [...acceptances.keys()]);
  }
}
