import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { ignoreDisruptions, protectFromAutoscalers } from '../pod-parts/disruptions';
import { followServers } from '../pod-parts/follow-servers';
import { EgressPolicies } from './egress-policies';
import { askForNativeSidecars, joinMesh } from '../pod-parts/meshes';
import { completeResources } from './resources';
import { pullSecretNames } from './supporting-pod';
import { Pods, SupportingPod } from '../model/pods';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { editRendered } from '../render/phases';
import { metadataFor } from '../render/plain-object';
import { containersOf, containersOfConstruct, differ, Pod, requirePod } from '../render/workloads';
import { showScriptsLast } from '../scripts/order';
import { ScriptsConfigMap } from '../workload/scripts-config-map';
import { StatefulWorkload } from '../workload/stateful-workload';

/**
 * Gives all pods of a database what they need to run where its servers run. That happens when they are rendered,
 * because users place the servers after the database is constructed. A field that the user has set stays.
 */
export class DatabasePods implements Pods {
  /** Undefined without `defaultDeny`. */
  public readonly egress?: EgressPolicies;
  private scripts?: ScriptsConfigMap;

  constructor(
    private readonly scope: Construct,
    private readonly workload: StatefulWorkload,
    private readonly props: StatefulDatabaseProps,
  ) {
    if (props.defaultDeny) this.egress = new EgressPolicies(scope, workload, props.labels);
  }

  /** Completes the containers that the engine has added. Later ones are the user's. */
  public addServers(): void {
    const { workload, props } = this;
    const set = ApiObject.of(workload);
    const names = containersOfConstruct(workload).map(({ name }) => name);
    if (isBuiltIn(props.engine)) reportLastLines(set, names);
    editRendered(set, 'complete', (json) => {
      const pod = requirePod(set, json);
      const own = containersOf(pod).filter(({ name }) => names.includes(name));
      for (const container of own) completeResources(container, pod, 'helper');
      askForNativeSidecars(pod, props.kubernetes);
    });
    if (isBuiltIn(props.engine)) this.sharedScripts().add(set);
    const files = workload.node.findAll().filter(ApiObject.isApiObject);
    for (const configMap of files.filter(({ kind }) => kind === 'ConfigMap')) showScriptsLast(configMap);
  }

  /** @param object a Deployment, Job or CronJob */
  public add(object: ApiObject, { role, destination, followsApplication, isIdle, scripts }: SupportingPod): void {
    const { props } = this;
    if (!differ(this.workload.metadata.namespace, object.metadata.namespace)) {
      this.egress?.allowOwnPods(role, destination);
    }
    reportLastLines(object);
    const work = object.kind === 'Deployment' ? 'helper' : 'job';
    editRendered(object, 'complete', (json) => {
      const pod = requirePod(object, json);
      const servers = requirePod(ApiObject.of(this.workload));
      if (!followsApplication) followServers(pod, servers);
      // Clients need these pods as much as the servers. A Job can wait, and should preempt nobody.
      if (work === 'helper') pod.spec.priorityClassName ??= servers.spec.priorityClassName;
      addPullSecrets(pod, servers, props);
      for (const container of containersOf(pod)) completeResources(container, servers, isIdle ? 'helper' : work);
      joinMesh(pod, servers);
      askForNativeSidecars(pod, props.kubernetes);
      pod.metadata = { ...pod.metadata, labels: { ...props.labels, ...pod.metadata?.labels } };
      if (work !== 'job' || isIdle) return;
      if (!props.evictableJobs) protectFromAutoscalers(pod);
      ignoreDisruptions(json, pod);
    });
    (scripts ?? this.sharedScripts()).add(object);
  }

  private sharedScripts(): ScriptsConfigMap {
    const { props, scope, workload } = this;
    this.scripts ??= new ScriptsConfigMap(scope, metadataFor(workload, workload.name, props.labels));
    return this.scripts;
  }
}

/**
 * Has the kubelet copy the end of the log of a failed container into the pod's status, where `diagnose` reads it.
 *
 * @param names of the containers. Default: all
 */
function reportLastLines(object: ApiObject, names?: readonly string[]): void {
  editRendered(object, 'complete', (json) => {
    const own = containersOf(requirePod(object, json)).filter(({ name }) => names?.includes(name) ?? true);
    for (const container of own) container.terminationMessagePolicy ??= 'FallbackToLogsOnError';
  });
}

function addPullSecrets({ spec }: Pod, servers: Pod, props: StatefulDatabaseProps): void {
  const secrets = [...(spec.imagePullSecrets ?? []), ...(servers.spec.imagePullSecrets ?? [])];
  const names = new Set([...secrets.map(({ name }) => name), ...pullSecretNames(props)]);
  if (names.size > 0) spec.imagePullSecrets = [...names].map((name) => ({ name }));
}
