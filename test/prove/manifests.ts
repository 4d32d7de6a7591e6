import { admitted } from '../../src/admission/admitted';
import { KubernetesOptions, kubernetesOf } from '../../src/environment/kubernetes';
import type { Manifests } from '../../src/manifest/objects';
import { readManifests } from '../../src/manifest/read';
import type { ProveInput, ProveOptions } from '../../src/prove';
import { Subject, subjectOf } from '../../src/subject';

/** Fields of a pod: required anti-affinity by node. */
export const APART =
  'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: nginx}}}]}}';

/** The option for a cluster with this profile. */
export const profile = (text: string): Required<Pick<ProveOptions, 'cluster'>> => ({
  cluster: { path: 'cluster.yaml', bytes: new TextEncoder().encode(text) },
});

/** A sound manifest of three ordinary pods. `spec` adds fields to the set's spec, `pod` to the pod's; `service` has the first fields of the Service's spec. */
export function web(
  spec = '',
  {
    annotations = '',
    image = 'nginx:1.21',
    name = 'web',
    replicas = 3,
    pod = '',
    claims = true,
    service = 'clusterIP: None',
    serviceName = 'nginx',
  } = {},
): string {
  return `
apiVersion: v1
kind: Service
metadata: {name: nginx}
spec: {${service}, ports: [{port: 80, name: web}], selector: {app: nginx}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}, annotations: {${annotations}}}
spec:
  serviceName: ${serviceName}
  replicas: ${replicas}
  ${spec}
  selector: {matchLabels: {app: nginx}}
  template:
    metadata: {labels: {app: nginx}}
    spec:
      ${pod}
      containers:
      - name: nginx
        image: ${image}
        readinessProbe: {tcpSocket: {port: 80}}
        volumeMounts: [${claims ? '{name: www, mountPath: /usr/share/nginx/html}' : ''}]
  volumeClaimTemplates:${
    claims
      ? `
  - metadata: {name: www}
    spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}`
      : ' []'
  }
`;
}

export function read(text: string, path = 'web.yaml'): ProveInput {
  const result = readManifests([{ path, bytes: new TextEncoder().encode(text) }]);
  if (result.diagnostics.some(({ severity }) => severity === 'error'))
    throw new Error(result.diagnostics.map(({ message }) => message).join('\n'));
  return { ...result, files: 1 };
}

/** The input after admission. */
export function admittedBy(text: string, options: KubernetesOptions = {}): Manifests {
  const { manifests, refusals } = admitted(read(text).manifests, kubernetesOf(options));
  if (refusals.length > 0)
    throw new Error(
      refusals
        .flatMap(({ diagnostics }) => diagnostics)
        .map(({ message }) => message)
        .join('\n'),
    );
  return manifests;
}

/** The only set of the text, as a subject. */
export function subjectIn(text: string, options: KubernetesOptions = {}): Subject {
  const manifests = admittedBy(text, options);
  return subjectOf(manifests.statefulSets[0], kubernetesOf(options), manifests);
}

/** Fields of a pod: a required spread, by default over zones. */
export const spreadBy = (fields = 'maxSkew: 1', key = 'topology.kubernetes.io/zone'): string =>
  `topologySpreadConstraints: [{${fields}, topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: nginx}}}]`;

/** A further document: the PodDisruptionBudget of `web`. */
export const budgetOf = (fields = 'maxUnavailable: 1'): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {${fields}, selector: {matchLabels: {app: nginx}}}\n`;

/** Further documents: for each zone its nodes, as the number of pods that each takes. */
export const nodesOf = (zones: readonly (readonly number[])[]): string =>
  zones
    .flatMap((rooms, zone) =>
      rooms.map((pods, index) => {
        const name = `n${zone}-${index}`;
        const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': `z${zone}` };
        const node = {
          apiVersion: 'v1',
          kind: 'Node',
          metadata: { name, labels },
          status: { allocatable: { pods: `${pods}` } },
        };
        return `---\n${JSON.stringify(node)}\n`;
      }),
    )
    .join('');
