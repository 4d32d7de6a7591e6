import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { renderedWithoutEdits } from './phases';
import { podTemplatePath, WORKLOAD_KINDS } from '../../manifest/workloads';
import * as kplus from '../kplus';
import { refuse } from '../validation/refuse';

/** The label by which cdk8s-plus selects the pods of its workloads. */
const ADDRESS_LABEL = 'cdk8s.io/metadata.addr';

export interface Variable {
  readonly name: string;
  value?: string;
  readonly valueFrom?: kplus.k8s.EnvVarSource;
}

export interface Container {
  readonly name: string;
  readonly image?: string;
  readonly imagePullPolicy?: string;
  readonly command?: string[];
  args?: string[];
  readonly workingDir?: string;
  envFrom?: kplus.k8s.EnvFromSource[];
  readonly securityContext?: object;
  resources?: { readonly [kind in 'limits' | 'requests']?: { [resource: string]: string } };
  terminationMessagePolicy?: string;
  env?: Variable[];
  volumeMounts?: kplus.k8s.VolumeMount[];
}

/** A rendered Pod, or the pod template of a rendered workload. */
export interface Pod {
  metadata?: { labels?: { [key: string]: string }; annotations?: { [key: string]: string } };
  readonly spec: {
    readonly containers: Container[];
    initContainers?: Container[];
    volumes?: kplus.k8s.Volume[];
    readonly terminationGracePeriodSeconds?: number;
    imagePullSecrets?: kplus.k8s.LocalObjectReference[];
    affinity?: { readonly nodeAffinity?: object; readonly podAntiAffinity?: kplus.k8s.PodAntiAffinity };
    topologySpreadConstraints?: kplus.k8s.TopologySpreadConstraint[];
    readonly dnsConfig?: kplus.k8s.PodDnsConfig;
    [field: string]: unknown;
  };
}

/** Custom resources, such as the Rollout of Argo, have their pod template where a Deployment or a CronJob has it. */
export function podOf(json: any): Pod | undefined {
  const kind = json.spec?.jobTemplate ? 'CronJob' : json.kind;
  const pod = podTemplatePath(kind).reduce((parent, field) => parent?.[field], json);
  return Array.isArray(pod?.spec?.containers) ? pod : undefined;
}

/** @throws if the object has no pod template */
export function requirePod(object: ApiObject, json: any = renderedWithoutEdits(object)): Pod {
  return (
    podOf(json) ??
    refuse(
      object,
      `the ${object.kind} '${object.name}' has no pod template with containers`,
      'only pods connect to a database',
      'Pass a workload, such as a Deployment. For the resource of an operator, use clientHost and the Secret of the role',
    )
  );
}

export const containersOf = ({ spec }: Pod): Container[] => [...(spec.initContainers ?? []), ...spec.containers];

/** The containers of a construct, and then its init containers. */
export function containersOfConstruct({ containers, initContainers }: kplus.AbstractPod): kplus.Container[] {
  return [...containers, ...initContainers];
}

/** The Secrets from which a pod takes variables or files. */
export function secretNamesOf(pod: Pod | undefined): (string | undefined)[] {
  if (!pod) return [];
  const containers = containersOf(pod);
  const { volumes = [] } = pod.spec;
  return [
    ...containers.flatMap(({ env = [] }) => env).map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
    ...containers.flatMap(({ envFrom = [] }) => envFrom).map(({ secretRef }) => secretRef?.name),
    ...volumes.map(({ secret }) => secret?.secretName),
    ...volumes.flatMap(({ projected }) => projected?.sources ?? []).map(({ secret }) => secret?.name),
  ];
}

/** Appends an entry, and drops an earlier one of its name. */
export function replaceByName<T extends { readonly name: string }>(list: readonly T[] | undefined, entry: T): T[] {
  const others = list?.filter(({ name }) => name !== entry.name) ?? [];
  return [...others, entry];
}

/** Whether an object can have pods: one of the built-in workloads, or a custom resource. */
export function mayHavePods({ kind, apiGroup }: ApiObject): boolean {
  return WORKLOAD_KINDS.includes(kind) || (apiGroup.includes('.') && !apiGroup.endsWith('.k8s.io'));
}

export const objectsIn = (scope: IConstruct): ApiObject[] => scope.node.findAll().filter(ApiObject.isApiObject);

/**
 * The object of a construct that has the pods: the construct itself, its default child, or its only workload.
 *
 * @throws if there is none, or several
 */
export function workloadObject(construct: IConstruct): ApiObject {
  const own = defaultObject(construct);
  if (own && mayHavePods(own)) return own;
  const found = objectsIn(construct).filter(({ kind }) => WORKLOAD_KINDS.includes(kind));
  if (found.length === 1) return found[0];
  if (found.length === 0) {
    refuse(
      construct,
      'this construct has no workload',
      'only pods connect to a database',
      'Pass a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod',
    );
  }
  return refuse(
    construct,
    `this construct has ${found.length} workloads (${found.map(({ kind, name }) => `${kind} ${name}`).join(', ')})`,
    'not all of them may need the database',
    'Pass one of them. Of an Include or a Helm chart, write ' +
      `.apiObjects.find(({ kind, name }) => kind === '${found[0].kind}' && name === '${found[0].name}')!. ` +
      'In clients, Peer.allOf admits all',
  );
}

function defaultObject(construct: IConstruct | undefined): ApiObject | undefined {
  return construct === undefined || ApiObject.isApiObject(construct)
    ? construct
    : defaultObject(construct.node.defaultChild);
}

/** The selector of the pods of a rendered workload. Undefined if they have no labels. */
export function podSelectorOf(json: any): kplus.k8s.LabelSelector | undefined {
  const labels = podOf(json)?.metadata?.labels ?? {};
  if (labels[ADDRESS_LABEL]) return { matchLabels: { [ADDRESS_LABEL]: labels[ADDRESS_LABEL] } };
  const selector = json.spec.selector;
  if (selector?.matchLabels ?? selector?.matchExpressions) return selector;
  if (Object.keys(labels).length > 0) return { matchLabels: labels };
  // The Job controller adds this label: https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-labels
  return json.kind === 'Job' ? { matchLabels: { 'batch.kubernetes.io/job-name': json.metadata.name } } : undefined;
}

/** An object without a namespace may be applied to any, so only two named ones are known to differ. */
export function differ(namespace: string | undefined, other: string | undefined): boolean {
  return namespace !== undefined && other !== undefined && namespace !== other;
}
