import { KubernetesOptions, kubernetesOf } from '../../../src/environment/kubernetes';
import { SEVERITIES } from '../../../src/manifest/diagnostic';
import type { Diagnostic } from '../../../src/manifest/diagnostic';
import type { Manifests } from '../../../src/manifest/objects';
import { STATIC_RULES } from '../../../src/prove/rules';
import { subjectOf } from '../../../src/subject';
import { admittedBy } from '../manifests';

/** A set without findings, together with SERVICE and BUDGET. */
export const SET = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 3
  serviceName: db-headless
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db, tier: data}}
    spec:
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
      containers:
      - name: db
        image: registry.example:5000/db:17.2
        env:
        - {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: db-password}}}
        readinessProbe: {tcpSocket: {port: 5432}}
        resources: {requests: {cpu: 500m, memory: 1Gi}}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: config, mountPath: /config}
      volumes:
      - {name: config, configMap: {name: db}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

export const SERVICE = `---
apiVersion: v1
kind: Service
metadata: {name: db-headless, namespace: shop}
spec:
  clusterIP: None
  selector: {app: db}
  ports: [{port: 5432}]
`;

export const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: shop}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: db}}
`;

export const SOUND = SET + SERVICE + BUDGET;

/** The sound manifest after replacements. Throws if it does not contain a `from`. */
export function changed(...pairs: readonly (readonly [from: string, to: string])[]): string {
  return pairs.reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`the sound manifest does not contain ${from}`);
    return text.replace(from, () => to);
  }, SOUND);
}

/** The manifest of another workload in the namespace shop. */
export const workload = (apiVersion: string, kind: string, name: string, labels: string): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: shop}\nspec: {template: {metadata: {labels: ${labels}}}}\n`;

export const autoscaler = (target = 'apps/v1'): string => `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: db, namespace: shop}
spec: {scaleTargetRef: {apiVersion: ${target}, kind: StatefulSet, name: db}, minReplicas: 3, maxReplicas: 9}
`;

export const manifestsIn = (text: string, options: KubernetesOptions = {}): Manifests => admittedBy(text, options);

/** The findings of all rules on a set. Checks that each has a known severity, and message, reason and advice without a full stop. */
function checkedFindings(
  set: Manifests['statefulSets'][number],
  manifests: Manifests,
  options: KubernetesOptions,
): Diagnostic[] {
  const subject = subjectOf(set, kubernetesOf(options), manifests);
  const found = STATIC_RULES.flatMap(({ check }) => check(subject, manifests));
  for (const { severity, message, reason, advice } of found) {
    expect(SEVERITIES).toContain(severity);
    for (const sentence of [message, reason, advice]) expect(sentence).toMatch(/[^.]$/);
  }
  return found;
}

/** The findings on all sets. */
export function diagnosticsOf(text: string, options: KubernetesOptions = {}): Diagnostic[] {
  const manifests = manifestsIn(text, options);
  return manifests.statefulSets.flatMap((set) => checkedFindings(set, manifests, options));
}

/** The findings on the first set whose name begins with db: `rule severity line:column message`. */
export function findings(text: string, options: KubernetesOptions = {}): string[] {
  const manifests = manifestsIn(text, options);
  return checkedFindings(
    manifests.statefulSets.find(({ name }) => name.startsWith('db'))!,
    manifests,
    options,
  ).map(({ rule, severity, message, where }) => {
    if (rule !== 'rollout/admitted') expect(message).toContain('StatefulSet db');
    return `${rule} ${severity} ${where?.line}:${where?.column} ${message}`;
  });
}

/** Another object in the namespace shop. Cluster-wide objects have an empty namespace. */
export const object = (apiVersion: string, kind: string, name: string, rest: string, namespace = 'shop'): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}${namespace === '' ? '' : `, namespace: ${namespace}`}}\n${rest}\n`;

/** The findings of one rule on that set: `severity message`. */
export const findingsOf = (rule: string, text: string): string[] =>
  findings(text)
    .filter((each) => each.startsWith(`${rule} `))
    .map((each) => each.replace(/^\S+ (\S+) \S+ /, '$1 '));

/** A line of the pod in the sound set. Tests insert other fields after it. */
export const GRACE = '      terminationGracePeriodSeconds: 60\n';
