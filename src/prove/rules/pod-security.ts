import { anyPodRule, foundInPods } from './pod-rule';
import { violationsOf } from '../../admission/pod-security';
import { labelsOf } from '../../manifest/metadata';
import { ofKind } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';

const id = 'hygiene/pod-security';
const LABEL = 'pod-security.kubernetes.io/enforce';

const allNamespaces = ofKind('v1 Namespace');
const namespaces = perObject(
  (manifests: Manifests) => new Map(allNamespaces(manifests).map((object) => [object.name, object])),
);

/** The Namespace's policy is enforced for each pod, not for the set (pod-security-admission, admission.go). */
export const podSecurity = anyPodRule({
  id,
  title: 'the pods meet the Pod Security level that their Namespace enforces',
  checkPods: (pods, subject, manifests) => {
    const release = subject.kubernetes.version;
    const namespace = namespaces(manifests).get(subject.namespace);
    if (namespace === undefined) return [];
    const labels = labelsOf(namespace.raw);
    const level = labels[LABEL] ?? '';
    const version = labels[`${LABEL}-version`] || 'latest';
    const pod = { annotations: pods.annotations, spec: pods.spec };
    const isRefused = (by: string) => violationsOf(pod, by, version, Number(release.split('.')[1]));
    const violations = isRefused(level);
    if (violations.length === 0) return [];
    const forMigration = pods.role === 'migration' ? FOR_APPLICATION : undefined;
    return [
      foundInPods(id, pods, [...pods.path, ...violations[0].path], {
        severity: 'error',
        message:
          `the Namespace ${subject.namespace} refuses every pod of ${pods.title}:` +
          ` violates PodSecurity "${level}:${version}":` +
          ` ${violations.map((violation) => violation.text).join(', ')}`,
        reason:
          'the API server takes the StatefulSet and refuses its pods; the controller tries again for ever,' +
          ' and only events show it',
        advice:
          isRefused('baseline').length > 0
            ? `remove these fields, or write ${LABEL}: privileged in the Namespace`
            : (forMigration ??
              `write securityContext: ${FOR_POD} in the pod and securityContext:` +
                ` ${FOR_CONTAINER} in each of its containers, or ${LABEL}: baseline in the Namespace`),
      }),
    ];
  },
});

/** The fields that the level `restricted` requires. */
const FOR_POD = '{runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}';
const FOR_CONTAINER = '{allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}';

/** A migration has the security context of its application. */
const FOR_APPLICATION =
  'write securityContext: { capabilities: { drop: [Capability.ALL] },' +
  ' seccompProfile: { type: SeccompProfileType.RUNTIME_DEFAULT } } in the container of the application';
