/**
 * The ValidatingAdmissionPolicies of the guards. They name no object: bindings choose the StatefulSets. The checker
 * recognizes a guard by this content, so a change of an expression adds the released form to earlier-policies.ts.
 * docs/explanation/guards.md has the reasons for the design, and cluster/order-guard.ts is its model.
 */
import {
  CHECK_ANNOTATION,
  ORDER_GUARD_LABEL,
  PROTECTED_CLAIMS,
  PROTECTION_LABEL,
  RELEASE,
  RELEASE_ANNOTATION,
  UNLIST_ANNOTATION,
} from './names';
import type { JsonObject } from '../json';

const inOneLine = (expression: string): string => expression.replace(/\s+/g, ' ');

const named = (expressions: Readonly<Record<string, string>>): JsonObject[] =>
  Object.entries(expressions).map(([name, expression]) => ({ name, expression: inOneLine(expression) }));

const validation = (expression: string, message: string): JsonObject => ({
  expression: inOneLine(expression),
  messageExpression: inOneLine(message),
  reason: 'Forbidden',
});

export const rule = (group: string, operation: string, ...resources: string[]): JsonObject => ({
  apiGroups: [group],
  apiVersions: ['v1'],
  operations: [operation],
  resources,
});

export const GUARDED = { matchLabels: { [ORDER_GUARD_LABEL]: 'true' } };
export const OF_ANY_SET = { matchExpressions: [{ key: 'statefulset.kubernetes.io/pod-name', operator: 'Exists' }] };
const STATEFUL_SET = { apiVersion: 'apps/v1', kind: 'StatefulSet' };

const slotOf = (pod: string, set: string): string =>
  `int(${pod}.metadata.name.substring(${pod}.metadata.name.lastIndexOf('-') + 1)) - ${set}.spec.?ordinals.?start.orValue(0)`;

const hasLabel = (set: string): string => `${set}.metadata.?labels[?'${ORDER_GUARD_LABEL}'].orValue('') == 'true'`;

/** The status describes the present spec, and counts each of its pods as available. */
const allowsDeletion = (set: string): string =>
  `${set}.status.?observedGeneration.orValue(0) == ${set}.metadata.generation &&
   ${set}.status.?availableReplicas.orValue(0) == ${set}.status.replicas && ${set}.status.replicas >= ${set}.spec.replicas`;

const STALE_COPY = `the API server has an outdated copy of the StatefulSet. If that lasts (kubernetes#130887),
  restart the API server`;

/**
 * CEL has no variable for the version of Kubernetes. From 1.38 on, a quantity keeps 29 significant digits, and these
 * two quantities have 31 (apimachinery, quantity.go:maxSignificantDigits). The API server is never older than the
 * controller. test/guards/policies.suite.ts runs this on each version.
 */
const IS_SINCE_1_38 = `quantity('1${'0'.repeat(29)}1').compareTo(quantity('1${'0'.repeat(29)}2')) == 0`;

/**
 * The controller deletes a ready pod only while the status of its StatefulSet allows that.
 *
 * From 1.38 on, a refused scale-down of a Parallel StatefulSet ends the sync before missing and failed pods are replaced
 * (stateful_set_control.go:updateStatefulSet). The status does not tell a failed pod from an unready pod. So there the
 * guard yields: a surplus pod waits only for a pod above it, and only while enough pods are available.
 */
export const DELETIONS_POLICY: JsonObject = {
  failurePolicy: 'Ignore',
  paramKind: STATEFUL_SET,
  matchConstraints: { objectSelector: OF_ANY_SET, resourceRules: [rule('', 'DELETE', 'pods')] },
  matchConditions: named({
    // Without --use-service-account-credentials, all controllers have the second name. The garbage collector and the
    // namespace controller then differ by their propagation policy, and the eviction for a taint by its condition.
    'by-the-controller': `request.userInfo.username in
      ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager'] &&
      !has(request.options.propagationPolicy) &&
      !oldObject.status.?conditions.orValue([]).exists(c, c.?reason.orValue('') == 'DeletionByTaintManager' && c.status == 'True')`,
    'ready': `!has(oldObject.metadata.deletionTimestamp) && oldObject.status.phase == 'Running' &&
      oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')`,
    'of-this-set': `params.spec.updateStrategy.type != 'Recreate' &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(o, o.uid == params.metadata.uid)`,
  }),
  variables: named({
    slot: slotOf('oldObject', 'params'),
    isFree: `params.spec.replicas == 0 || !(${hasLabel('params')})`,
    isCondemned: 'variables.slot < 0 || variables.slot >= params.spec.replicas',
    isOutdated: `oldObject.metadata.labels[?'controller-revision-hash'].orValue('') != params.status.?updateRevision.orValue('') &&
      params.status.?updatedReplicas.orValue(0) < params.status.replicas &&
      variables.slot >= params.spec.updateStrategy.?rollingUpdate.?partition.orValue(0)`,
    yields: `variables.isCondemned && params.spec.podManagementPolicy == 'Parallel' && ${IS_SINCE_1_38}`,
    waits: `'order guard: ' + oldObject.metadata.name + ' waits'`,
  }),
  validations: [
    validation(
      `variables.isFree || variables.yields || (${allowsDeletion('params')})`,
      `variables.waits + ' until all pods of ' + params.metadata.name + ' are ready'`,
    ),
    validation(
      `variables.isFree || variables.slot < 0 ||
       (variables.yields
         ? params.status.replicas <= variables.slot + 1 || params.status.?availableReplicas.orValue(0) <= variables.slot
         : params.status.replicas == (variables.isCondemned ? variables.slot + 1 : params.spec.replicas))`,
      `variables.waits + ' until the scale-down has removed the pods above it' +
       (variables.yields ? '' : ', and no pod below it is missing')`,
    ),
    // A copy that gives the controller no reason for this deletion is outdated, so its status says nothing.
    validation(
      `params.status.replicas > 0 && (variables.isCondemned || variables.isOutdated)`,
      `variables.waits + ', because ${STALE_COPY}, or delete the pods yourself, one at a time'`,
    ),
  ],
};

/**
 * The counts of the revisions leave out terminating pods, and `replicas` does not (computeReplicaStatus). A terminating
 * pod of a scale-down could otherwise stand in for a lower pod that is missing.
 */
const COUNTS_NO_TERMINATING_POD = `object.status.replicas == object.status.?updatedReplicas.orValue(0) +
  (object.status.?currentRevision.orValue('') == object.status.?updateRevision.orValue('')
    ? 0 : object.status.?currentReplicas.orValue(0))`;

/**
 * The status counts a terminating pod as available until its probe fails (computeReplicaStatus). So a status that newly
 * allows a deletion is refused while a pod terminates. A policy for deletions could not look at the pods instead: it has
 * parameters of one kind, and pods do not show a scale-down to zero.
 */
export const STATUS_POLICY: JsonObject = {
  failurePolicy: 'Ignore',
  paramKind: { apiVersion: 'v1', kind: 'Pod' },
  matchConstraints: { objectSelector: GUARDED, resourceRules: [rule('apps', 'UPDATE', 'statefulsets/status')] },
  matchConditions: named({
    'terminating': `has(params.metadata.deletionTimestamp) &&
      params.metadata.?ownerReferences.orValue([]).exists(o, o.uid == object.metadata.uid)`,
    'newly-allows-a-deletion': `object.spec.replicas > 0 && ${allowsDeletion('object')} &&
      !(${allowsDeletion('oldObject')} && oldObject.status.replicas == object.status.replicas)`,
  }),
  validations: [
    // A higher pod is gone already, and the API server's cache is late. A refusal would cost the controller's backoff.
    // From 1.38 on, a scale-down needs a status with the missing pod in order to yield, and to replace that pod.
    validation(
      `${slotOf('params', 'object')} >= object.status.replicas &&
       (${COUNTS_NO_TERMINATING_POD} || (object.status.replicas > object.spec.replicas && ${IS_SINCE_1_38}))`,
      `'order guard: the status waits until ' + params.metadata.name + ' has stopped'`,
    ),
  ],
};

/**
 * Up to 1.37, the API server stops watching StatefulSets when the last binding with such parameters goes, until it
 * restarts (kubernetes#130887). Tools keep this policy and its binding, which prevents that. If it has happened all the
 * same, DELETIONS_POLICY does not see a newer StatefulSet. The binding only warns, so that the cluster goes on working.
 */
export const WATCH_POLICY: JsonObject = {
  failurePolicy: 'Ignore',
  paramKind: STATEFUL_SET,
  matchConstraints: { objectSelector: GUARDED, resourceRules: [rule('apps', 'UPDATE', 'statefulsets')] },
  matchConditions: named({ 'of-this-set': 'params.metadata.name == object.metadata.name' }),
  validations: [
    validation(
      `params.metadata.uid == oldObject.metadata.uid && (${hasLabel('params')} || !(${hasLabel('oldObject')}))`,
      `'order guard: ' + object.metadata.name + ' is not guarded, because ${STALE_COPY}'`,
    ),
    // Without a parameter no expression runs, so only this answer shows that the cache has the StatefulSet.
    validation(
      `!object.metadata.?annotations[?'${CHECK_ANNOTATION}'].hasValue() ||
       params.metadata.resourceVersion != oldObject.metadata.resourceVersion`,
      `'order guard: the check has passed, and the API server watches ' + object.metadata.name`,
    ),
  ],
};

const POD_LABELS = 'params.spec.template.metadata.labels';

/**
 * A waiting drain and a waiting update both go on when a pod becomes ready, and neither sees the other in time. So the
 * update goes first: when all pods are ready, the budget may not allow more evictions until the update has had its turn.
 * The policy never holds a budget while a pod is down, because the update may then wait for the drained node.
 * With minReadySeconds the drain goes first anyway, because the budget counts ready pods, and the guard available pods.
 *
 * After a refusal, the budget's controller writes the condition SyncFailed, and would then wait for the next event
 * (disruption.go:failSafe). The policy refuses that write too, so that the controller tries again.
 */
export const BUDGET_POLICY: JsonObject = {
  failurePolicy: 'Ignore',
  paramKind: STATEFUL_SET,
  matchConstraints: { resourceRules: [rule('policy', 'UPDATE', 'poddisruptionbudgets/status')] },
  matchConditions: named({
    'of-this-set': `has(object.spec.selector) &&
      (!has(object.spec.selector.matchLabels) || object.spec.selector.matchLabels.all(k,
        k in ${POD_LABELS} && ${POD_LABELS}[k] == object.spec.selector.matchLabels[k])) &&
      object.spec.selector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) ==
        (e.key in ${POD_LABELS} && (!has(e.values) || ${POD_LABELS}[e.key] in e.values)))`,
    'without-a-delay': `${hasLabel('params')} && params.spec.?minReadySeconds.orValue(0) == 0`,
    'unfinished': `params.status.?observedGeneration.orValue(0) < params.metadata.generation ||
      params.status.replicas > params.spec.replicas ||
      (params.spec.updateStrategy.type == 'RollingUpdate' && params.status.?updatedReplicas.orValue(0) <
        params.status.replicas - params.spec.updateStrategy.?rollingUpdate.?partition.orValue(0))`,
  }),
  validations: [
    validation(
      `(object.status.disruptionsAllowed <= oldObject.status.disruptionsAllowed ||
        [object.status.expectedPods, params.spec.replicas, params.status.replicas].exists(n, object.status.currentHealthy < n)) &&
       !object.status.?conditions.orValue([]).exists(c,
         c.reason == 'SyncFailed' && c.message.contains('ValidatingAdmissionPolicy'))`,
      `'order guard: evictions wait for the update of ' + params.metadata.name`,
    ),
  ],
};

const annotation = (object: string, key: string): string => `${object}.metadata.?annotations[?'${key}'].orValue('')`;
const isReleased = (object: string): string => `${annotation(object, RELEASE_ANNOTATION)} == 'true'`;
const ownerOf = (marker: string): string => `${marker}.metadata.?labels[?'${PROTECTION_LABEL}'].orValue('')`;

/**
 * The parameter is a ServiceAccount, because app teams may create that kind, and the API server always watches it. The
 * request to delete a Namespace counts as a request in that namespace, so it finds the same parameters.
 *
 * An update of the marker may only add PVCs. Otherwise a commit that renames a volumeClaimTemplate would end the
 * protection of the PVCs in use, although the API server rejects its StatefulSet.
 */
export const PROTECTION_POLICY: JsonObject = {
  failurePolicy: 'Fail',
  paramKind: { apiVersion: 'v1', kind: 'ServiceAccount' },
  matchConstraints: {
    resourceRules: [
      rule('', 'DELETE', 'namespaces', 'persistentvolumeclaims', 'serviceaccounts'),
      rule('', 'UPDATE', 'serviceaccounts'),
    ],
  },
  matchConditions: named({ 'not-released': `!(${isReleased('params')})` }),
  variables: named({
    name: 'oldObject.metadata.name',
    claims: annotation('params', PROTECTED_CLAIMS),
    isListed: `variables.claims.split(' ').exists(c, c == variables.name ||
      (variables.name.matches('-[0-9]+$') && c == variables.name.substring(0, variables.name.lastIndexOf('-')) + '-*'))`,
    isMarker: `oldObject.metadata.uid == params.metadata.uid && !(${isReleased('oldObject')})`,
    isEdited: `request.operation == 'UPDATE' && variables.isMarker && !(${isReleased('object')})`,
    unlisted: `${annotation('oldObject', PROTECTED_CLAIMS)}.split(' ').filter(c, c != '' &&
      !(c in (${annotation('object', PROTECTED_CLAIMS)} + ' ' + ${annotation('object', UNLIST_ANNOTATION)} + ' ' +
        ${annotation('oldObject', UNLIST_ANNOTATION)}).split(' ')))`,
    owner: `'StatefulSet ' + ${ownerOf('params')}`,
    release: `' ${RELEASE} -n ' + params.metadata.namespace`,
  }),
  validations: [
    validation(
      `request.resource.resource != 'persistentvolumeclaims' || !variables.isListed || ${isReleased('oldObject')}`,
      `'deletion protection: ' + variables.name + ' has data of ' + variables.owner +
       '. To delete it on purpose, first run: kubectl annotate pvc ' + variables.name + variables.release`,
    ),
    validation(
      `request.resource.resource != 'namespaces' && !(request.operation == 'DELETE' && variables.isMarker) &&
       !(variables.isEdited && ${ownerOf('object')} != ${ownerOf('oldObject')})`,
      `'deletion protection: ' + variables.name + ' is needed to keep the PVCs ' + variables.claims + ' of ' + variables.owner +
       '. If this command has deleted other objects, as replace --force does, apply them again. To give the PVCs up on purpose, first run: kubectl annotate serviceaccount ' + params.metadata.name + variables.release`,
    ),
    validation(
      '!variables.isEdited || variables.unlisted.size() == 0',
      `'deletion protection: this update of ' + variables.name + ' would end the protection of the PVCs ' +
       variables.unlisted.join(' ') + '. If no pod needs them any more, first run: kubectl annotate serviceaccount ' +
       variables.name + " '${UNLIST_ANNOTATION}=" + variables.unlisted.join(' ') + "' --overwrite -n " + params.metadata.namespace`,
    ),
  ],
};
