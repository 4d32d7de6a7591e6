import { mutantsOf } from './program';

/** Mutants of the status: computeReplicaStatus, completeRollingUpdate, updateStatefulSetStatus, stateful_set_status_updater.go. */
export const STATUS = mutantsOf('src/cluster/status.ts', [
  [
    'isRunningAndAvailable: any phase',
    'get(f.viewAvailable(p)) === 1 && get(f.viewPhase(p)) === f.RUNNING;',
    'get(f.viewAvailable(p)) === 1;',
  ],
  [
    'isRunningAndReady: any phase',
    'get(f.viewReady(p)) === 1 && get(f.viewPhase(p)) === f.RUNNING;',
    'get(f.viewReady(p)) === 1;',
  ],
  [
    'computeReplicaStatus: pods that terminate do not count',
    '  status.replicas++;\n',
    '  if (get(f.viewDeleting(p)) === 1) return;\n  status.replicas++;\n',
  ],
  [
    'computeReplicaStatus: availability is readiness',
    'if (isSteady(p)) status.available++;',
    'if (isReady(p)) status.available++;',
  ],
  [
    'computeReplicaStatus: pods that terminate count for their revision',
    '  if (get(f.viewDeleting(p)) === 1) return;\n  if (get(f.viewRevision(p)) === found.current)',
    '  if (get(f.viewRevision(p)) === found.current)',
  ],
  [
    'computeReplicaStatus: a pod of the current revision is not updated too',
    '  if (get(f.viewRevision(p)) === found.update) status.updated++;',
    '  else if (get(f.viewRevision(p)) === found.update) status.updated++;',
  ],
  [
    'computeReplicaStatus: condemned pods do not count',
    'for (let i = 0; i < problem.slots; i++) count(podAt[i]);',
    'for (let i = 0; i < get(f.VIEW_REPLICAS); i++) count(podAt[i]);',
  ],
  [
    'computeReplicaStatus: of a set that is being deleted, pods without a place do not count',
    'if (problem.wide === 1 && get(f.VIEW_SET_DELETING) === 1) {',
    'if (problem.slots < 0) {',
  ],
  [
    'updateStatefulSet: deletions of a rollout do not change currentReplicas',
    '  status.current -= syncing.deletions;\n',
    '',
  ],
  ['completeRollingUpdate: never', '  status.currentRevision = found.update;\n  status.current = updated;\n', ''],
  [
    'completeRollingUpdate: under OnDelete too',
    'if (get(f.VIEW_ON_DELETE) === 1 && problem.completesEveryUpdate === 0) return;',
    '',
  ],
  ['completeRollingUpdate: not all need be updated', 'updated !== wanted || ready', 'ready'],
  ['completeRollingUpdate: not all need be ready', ' || ready !== wanted || replicas', ' || replicas'],
  [
    'completeRollingUpdate: there may be more',
    ' || ready !== wanted || replicas !== wanted) return;',
    ' || ready !== wanted) return;',
  ],
  [
    'completeRollingUpdate: asks for availability',
    ' || ready !== wanted || replicas',
    ' || status.available !== wanted || replicas',
  ],
  ['completeRollingUpdate: currentReplicas stays', '  status.current = updated;\n', ''],
  [
    'inconsistentStatus: the generation',
    'get(f.VIEW_GENERATION) > get(f.VIEW_OBSERVED_GENERATION)\n  || replicas',
    'replicas',
  ],
  ['inconsistentStatus: replicas', '  || replicas !== get(f.VIEW_STATUS_REPLICAS)\n', ''],
  ['inconsistentStatus: currentReplicas', '  || current !== get(f.VIEW_CURRENT_REPLICAS)\n', ''],
  ['inconsistentStatus: readyReplicas', '  || ready !== get(f.VIEW_STATUS_READY)\n', ''],
  ['inconsistentStatus: updatedReplicas', '  || updated !== get(f.VIEW_STATUS_UPDATED)\n', ''],
  ['inconsistentStatus: availableReplicas', '  || available !== get(f.VIEW_STATUS_AVAILABLE)\n', ''],
  ['inconsistentStatus: currentRevision', '  || currentRevision !== get(f.VIEW_CURRENT_REVISION)\n', ''],
  ['inconsistentStatus: updateRevision', '|| found.update !== get(f.VIEW_STATUS_UPDATE_REVISION)', ''],
  [
    'inconsistentStatus: collisionCount counts',
    '|| found.update !== get(f.VIEW_STATUS_UPDATE_REVISION)',
    '|| found.update !== get(f.VIEW_STATUS_UPDATE_REVISION) || found.collisions !== get(f.VIEW_COLLISIONS)',
    'every recorded collision gives another updateRevision too',
  ],
  ['UpdateStatefulSetStatus: a conflict is not tried again', 'const TRIES = 5;', 'const TRIES = 1;'],
  [
    'UpdateStatefulSetStatus: any error is tried again',
    'tried < TRIES && answered === CONFLICT; tried++',
    'tried < TRIES && answered !== DONE; tried++',
  ],
  ['UpdateStatefulSetStatus: errors are lost', 'return answered === DONE ? GO : ERROR;', 'return GO;'],
  ['ValidateStatefulSetStatus: a negative count', 'current >= 0 && ready <= replicas', 'ready <= replicas'],
  [
    'an update of a status that is behind',
    'now(f.SET_UID) !== now(f.VIEW_SET_UID) || now(f.SET_VERSION) !== now(f.VIEW_SET_VERSION)',
    'now(f.SET_UID) !== now(f.VIEW_SET_UID)',
  ],
  ['an update of a status of a set that is gone', '  if (now(f.SET_GONE) === 1) return answer(NOT_FOUND);\n', ''],
  ['updateStatefulSetStatus: collisionCount is not kept', '  put(f.COLLISIONS, found.collisions);\n', ''],
  [
    'syncStatefulSet: up to 1.34, no set is looked at again',
    'return available !== get(f.VIEW_REPLICAS) ? world.minReadySeconds : 0;',
    'return 0;',
  ],
  [
    'syncStatefulSet: up to 1.34, a set is looked at again while ready and available differ',
    'return available !== get(f.VIEW_REPLICAS) ?',
    'return available !== ready ?',
  ],
  [
    'syncStatefulSet: from 1.35, a set is looked at again although all ready pods are available',
    '  if (ready === available) return 0;\n',
    '',
  ],
  [
    'syncStatefulSet: from 1.35, a set is looked at again after all of minReadySeconds',
    'return soonest === 0 ? world.minReadySeconds : soonest;',
    'return world.minReadySeconds;',
  ],
  [
    'syncStatefulSet: from 1.35, a set is looked at again when its last pod is available',
    '(soonest === 0 || wait < soonest)',
    '(soonest === 0 || wait > soonest)',
  ],
  [
    'completeUpdate: the condition of Recreate stays',
    'if (syncing.progress !== 0 && recreates()) syncing.progress = f.RECREATED;',
    '',
  ],
  [
    'completeUpdate: the condition of Recreate changes under every strategy',
    'if (syncing.progress !== 0 && recreates())',
    'if (syncing.progress !== 0)',
  ],
]);
