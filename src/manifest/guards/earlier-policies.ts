/** The policies of 1.6.0 that differ from the present ones. Clusters keep them, so never edit this text. */
import type { JsonObject } from '../json';

/** From Kubernetes 1.38 on, its refusal of a scale-down keeps the controller from replacing pods. */
export const DELETIONS_POLICY_1_6: JsonObject = {
  'failurePolicy': 'Ignore',
  'paramKind': { 'apiVersion': 'apps/v1', 'kind': 'StatefulSet' },
  'matchConstraints': {
    'objectSelector': { 'matchExpressions': [{ 'key': 'statefulset.kubernetes.io/pod-name', 'operator': 'Exists' }] },
    'resourceRules': [{ 'apiGroups': [''], 'apiVersions': ['v1'], 'operations': ['DELETE'], 'resources': ['pods'] }],
  },
  'matchConditions': [
    {
      'name': 'by-the-controller',
      'expression':
        "request.userInfo.username in ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager'] && !has(request.options.propagationPolicy) && !oldObject.status.?conditions.orValue([]).exists(c, c.?reason.orValue('') == 'DeletionByTaintManager' && c.status == 'True')",
    },
    {
      'name': 'ready',
      'expression':
        "!has(oldObject.metadata.deletionTimestamp) && oldObject.status.phase == 'Running' && oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')",
    },
    {
      'name': 'of-this-set',
      'expression':
        "params.spec.updateStrategy.type != 'Recreate' && oldObject.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'StatefulSet' && o.name == params.metadata.name)",
    },
  ],
  'variables': [
    {
      'name': 'slot',
      'expression':
        "int(oldObject.metadata.name.substring(oldObject.metadata.name.lastIndexOf('-') + 1)) - params.spec.?ordinals.?start.orValue(0)",
    },
    {
      'name': 'isFree',
      'expression':
        "params.spec.replicas == 0 || params.metadata.?labels[?'cdk8s-stateful/order-guard'].orValue('') != 'true'",
    },
    { 'name': 'isCondemned', 'expression': 'variables.slot < 0 || variables.slot >= params.spec.replicas' },
    {
      'name': 'isOutdated',
      'expression':
        "oldObject.metadata.labels[?'controller-revision-hash'].orValue('') != params.status.?updateRevision.orValue('') && params.status.?updatedReplicas.orValue(0) < params.status.replicas && variables.slot >= params.spec.updateStrategy.?rollingUpdate.?partition.orValue(0)",
    },
    { 'name': 'waits', 'expression': "'order guard: ' + oldObject.metadata.name + ' waits'" },
  ],
  'validations': [
    {
      'expression':
        'variables.isFree || (params.status.?observedGeneration.orValue(0) == params.metadata.generation && params.status.?availableReplicas.orValue(0) == params.status.replicas && params.status.replicas >= params.spec.replicas)',
      'messageExpression': "variables.waits + ' until all pods of ' + params.metadata.name + ' are ready'",
      'reason': 'Forbidden',
    },
    {
      'expression':
        'variables.isFree || variables.slot < 0 || params.status.replicas == (variables.isCondemned ? variables.slot + 1 : params.spec.replicas)',
      'messageExpression':
        "variables.waits + ' until the scale-down has removed the pods above it, and no pod below it is missing'",
      'reason': 'Forbidden',
    },
    {
      'expression':
        'oldObject.metadata.ownerReferences.exists(o, o.uid == params.metadata.uid) && params.status.replicas > 0 && (variables.isCondemned || variables.isOutdated)',
      'messageExpression':
        "variables.waits + ', because the API server has an outdated copy of the StatefulSet. If that lasts (kubernetes#130887), restart the API server, or delete the pods yourself, one at a time'",
      'reason': 'Forbidden',
    },
  ],
};

/** A terminating pod of a scale-down can stand in for a lower pod that is missing. */
export const STATUS_POLICY_1_6: JsonObject = {
  'failurePolicy': 'Ignore',
  'paramKind': { 'apiVersion': 'v1', 'kind': 'Pod' },
  'matchConstraints': {
    'objectSelector': { 'matchLabels': { 'cdk8s-stateful/order-guard': 'true' } },
    'resourceRules': [
      { 'apiGroups': ['apps'], 'apiVersions': ['v1'], 'operations': ['UPDATE'], 'resources': ['statefulsets/status'] },
    ],
  },
  'matchConditions': [
    {
      'name': 'terminating',
      'expression':
        'has(params.metadata.deletionTimestamp) && params.metadata.?ownerReferences.orValue([]).exists(o, o.uid == object.metadata.uid)',
    },
    {
      'name': 'newly-allows-a-deletion',
      'expression':
        'object.spec.replicas > 0 && object.status.?observedGeneration.orValue(0) == object.metadata.generation && object.status.?availableReplicas.orValue(0) == object.status.replicas && object.status.replicas >= object.spec.replicas && !(oldObject.status.?observedGeneration.orValue(0) == oldObject.metadata.generation && oldObject.status.?availableReplicas.orValue(0) == oldObject.status.replicas && oldObject.status.replicas >= oldObject.spec.replicas && oldObject.status.replicas == object.status.replicas)',
    },
  ],
  'validations': [
    {
      'expression':
        "int(params.metadata.name.substring(params.metadata.name.lastIndexOf('-') + 1)) - object.spec.?ordinals.?start.orValue(0) >= object.status.replicas",
      'messageExpression': "'order guard: the status waits until ' + params.metadata.name + ' has stopped'",
      'reason': 'Forbidden',
    },
  ],
};

/** Its binding refuses the updates of a StatefulSet that the API server's cache lacks. */
export const WATCH_POLICY_1_6: JsonObject = {
  'failurePolicy': 'Fail',
  'paramKind': { 'apiVersion': 'apps/v1', 'kind': 'StatefulSet' },
  'matchConstraints': {
    'objectSelector': { 'matchLabels': { 'cdk8s-stateful/order-guard': 'true' } },
    'resourceRules': [
      { 'apiGroups': ['apps'], 'apiVersions': ['v1'], 'operations': ['UPDATE'], 'resources': ['statefulsets'] },
    ],
  },
  'validations': [
    {
      'expression': 'params.metadata.name != object.metadata.name || params.metadata.uid == oldObject.metadata.uid',
      'messageExpression':
        "'order guard: the API server has an outdated copy of the StatefulSet. If that lasts (kubernetes#130887), restart the API server, or delete this binding and go on without the guard'",
      'reason': 'Forbidden',
    },
  ],
};

/** It allows each update of the marker. */
export const PROTECTION_POLICY_1_6: JsonObject = {
  'failurePolicy': 'Fail',
  'paramKind': { 'apiVersion': 'v1', 'kind': 'ServiceAccount' },
  'matchConstraints': {
    'resourceRules': [
      {
        'apiGroups': [''],
        'apiVersions': ['v1'],
        'operations': ['DELETE'],
        'resources': ['namespaces', 'persistentvolumeclaims', 'serviceaccounts'],
      },
    ],
  },
  'matchConditions': [
    {
      'name': 'not-released',
      'expression': "!(params.metadata.?annotations[?'cdk8s-stateful/may-be-deleted'].orValue('') == 'true')",
    },
  ],
  'variables': [
    { 'name': 'name', 'expression': 'oldObject.metadata.name' },
    { 'name': 'claims', 'expression': "params.metadata.?annotations[?'cdk8s-stateful/protected-pvcs'].orValue('')" },
    {
      'name': 'isListed',
      'expression':
        "variables.claims.split(' ').exists(c, c == variables.name || (variables.name.matches('-[0-9]+$') && c == variables.name.substring(0, variables.name.lastIndexOf('-')) + '-*'))",
    },
    {
      'name': 'owner',
      'expression': "'StatefulSet ' + params.metadata.?labels[?'cdk8s-stateful/deletion-protection'].orValue('')",
    },
    { 'name': 'release', 'expression': "' cdk8s-stateful/may-be-deleted=true -n ' + params.metadata.namespace" },
  ],
  'validations': [
    {
      'expression':
        "request.resource.resource != 'persistentvolumeclaims' || !variables.isListed || oldObject.metadata.?annotations[?'cdk8s-stateful/may-be-deleted'].orValue('') == 'true'",
      'messageExpression':
        "'deletion protection: ' + variables.name + ' has data of ' + variables.owner + '. To delete it on purpose, first run: kubectl annotate pvc ' + variables.name + variables.release",
      'reason': 'Forbidden',
    },
    {
      'expression':
        "request.resource.resource != 'namespaces' && (oldObject.metadata.uid != params.metadata.uid || oldObject.metadata.?annotations[?'cdk8s-stateful/may-be-deleted'].orValue('') == 'true')",
      'messageExpression':
        "'deletion protection: ' + variables.name + ' is needed to keep the PVCs ' + variables.claims + ' of ' + variables.owner + '. To give them up on purpose, first run: kubectl annotate serviceaccount ' + params.metadata.name + variables.release",
      'reason': 'Forbidden',
    },
  ],
};
