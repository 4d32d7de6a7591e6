import { mutantsOf } from './program';

/** Mutants of how a sync creates, updates and deletes pods: stateful_set_control.go and stateful_pod_control.go. */
export const CONTROLLER = mutantsOf('src/cluster/statefulset.ts', [
  // newVersionedStatefulSetPod
  [
    'newVersionedStatefulSetPod: under OnDelete, pods are as the others',
    '  if (get(f.VIEW_ON_DELETE)) return found.update;\n',
    '  if (get(f.VIEW_ON_DELETE)) return found.current;\n',
  ],
  [
    'newVersionedStatefulSetPod: without a rollingUpdate block, as with partition 0',
    '  if (get(f.VIEW_NO_ROLLING_UPDATE_BLOCK)) return i < get(f.VIEW_CURRENT_REPLICAS) ? found.current : found.update;\n',
    '',
  ],
  [
    'newVersionedStatefulSetPod: every pod is new',
    'return i < get(f.VIEW_PARTITION) ? found.current : found.update;',
    'return found.update;',
  ],
  [
    'newVersionedStatefulSetPod: every pod is as the others',
    'return i < get(f.VIEW_PARTITION) ? found.current : found.update;',
    'return found.current;',
  ],
  [
    'newVersionedStatefulSetPod: the pod of the partition is old',
    'return i < get(f.VIEW_PARTITION) ?',
    'return i <= get(f.VIEW_PARTITION) ?',
  ],
  // CreateStatefulPod
  [
    'CreateStatefulPod: claims that are missing stay so',
    'const claimsMade = createMissingClaims(i);\n  if (claimsMade === ERROR) recordEvent',
    'const claimsMade = GO;\n  if (claimsMade === ERROR) recordEvent',
  ],
  [
    'CreateStatefulPod: a claim that cannot be made does not matter',
    '  if (claimsMade !== GO) return claimsMade;\n  if (!mayWrite()) return CUT;\n  const answered',
    '  if (!mayWrite()) return CUT;\n  const answered',
  ],
  [
    'CreateStatefulPod: no event of a claim that cannot be made',
    '  if (claimsMade === ERROR) recordEvent(eventOf(POD_NOT_CREATED, i));\n',
    '',
  ],
  [
    'CreateStatefulPod: an event is recorded for a name that is taken',
    '  if (answered === ALREADY_EXISTS) return ERROR;\n',
    '',
  ],
  [
    'CreateStatefulPod: a name that is taken is no error',
    'if (answered === ALREADY_EXISTS) return ERROR;',
    'if (answered === ALREADY_EXISTS) return GO;',
  ],
  [
    'CreateStatefulPod: the policy of claims waits for the next sync',
    '  const owned = updateClaimOwnersOrFail(i, i, NO_UID);\n  if (owned !== GO) return owned;\n',
    '',
  ],
  [
    'CreateStatefulPod: no event',
    '  recordEvent(eventOf(answered === DONE ? POD_CREATED : POD_NOT_CREATED, i));\n',
    '',
  ],
  [
    'CreateStatefulPod: a failure is no error',
    'POD_CREATED : POD_NOT_CREATED, i));\n  return answered === DONE ? GO : ERROR;',
    'POD_CREATED : POD_NOT_CREATED, i));\n  return GO;',
  ],
  // DeleteStatefulPod
  ['DeleteStatefulPod: a failure is recorded as a success', 'done ? POD_DELETED : POD_NOT_DELETED', 'POD_DELETED'],
  ['DeleteStatefulPod: no event', '  recordEvent(eventOf(done ? POD_DELETED : POD_NOT_DELETED, p));\n', ''],
  // processReplica
  ['processReplica: failed pods stay', '  if (at === f.FAILED) {\n', '  if (at === f.FAILED && i < 0) {\n'],
  [
    'processReplica: a failed pod is deleted again while it terminates',
    'if (get(f.viewDeleting(p)) === 0) {\n      if (!mayWrite()) return CUT;\n      if (deleteStatefulPod(p)',
    'if (i >= 0) {\n      if (!mayWrite()) return CUT;\n      if (deleteStatefulPod(p)',
  ],
  [
    'processReplica: a failed pod that cannot be deleted is no error',
    'if (deleteStatefulPod(p) !== DONE) return ERROR;\n    }\n    return EXIT;',
    'deleteStatefulPod(p);\n    }\n    return EXIT;',
  ],
  [
    'processReplica: the next pod follows a failed one at once',
    '      if (deleteStatefulPod(p) !== DONE) return ERROR;\n    }\n    return EXIT;',
    '      if (deleteStatefulPod(p) !== DONE) return ERROR;\n    }\n    return GO;',
  ],
  ['processReplica: a stale claim does not matter', '    if (hasStaleClaim(i)) return EXIT;\n', ''],
  [
    'processReplica: a stale claim is an error',
    'if (hasStaleClaim(i)) return EXIT;',
    'if (hasStaleClaim(i)) return ERROR;',
  ],
  [
    'processReplica: OrderedReady goes on after a creation',
    'if (created !== GO || monotonic) return created === GO ? EXIT : created;',
    'if (created !== GO) return created;',
  ],
  [
    'processReplica: Parallel stops after a creation',
    'if (created !== GO || monotonic) return created === GO ? EXIT : created;',
    'return created === GO ? EXIT : created;',
  ],
  [
    'processReplica: pending pods are left alone',
    '  if (at === f.PENDING || at === f.SCHEDULED) {\n',
    '  if (at === f.PENDING && i < 0) {\n',
  ],
  [
    'processReplica: missing claims of pending pods are not made',
    '    const claimsMade = createMissingClaims(i);\n    if (claimsMade !== GO) return claimsMade;\n    const owned',
    '    const owned',
  ],
  [
    'processReplica: claims of pending pods keep their owners',
    '    const owned = updateClaimOwnersOrFail(i, p, get(f.viewPodUid(p)));\n',
    '    const owned: number = GO;\n',
  ],
  [
    'processReplica: OrderedReady goes on after a pending pod',
    'if (owned !== GO || monotonic) return owned === GO ? EXIT : owned;',
    'if (owned !== GO) return owned;',
  ],
  [
    'processReplica: OrderedReady goes on after a pod that is not healthy',
    '  if (monotonic && !healthy(p)) return EXIT;\n',
    '',
  ],
  [
    'processReplica: Parallel waits for unhealthy pods',
    'if (monotonic && !healthy(p)) return EXIT;',
    'if (!healthy(p)) return EXIT;',
  ],
  [
    'processReplica: a pod whose node does not answer counts as running',
    'at === f.UNKNOWN || (problem.healthIsAvailability',
    '(problem.healthIsAvailability',
  ],
  [
    'processReplica: up to 1.33, OrderedReady does not wait for availability',
    'problem.healthIsAvailability === 0 && get(f.viewAvailable(p)) === 0',
    'problem.healthIsAvailability === 2',
  ],
  [
    'processReplica: identity, volumes and claims are never put right',
    'return isInOrder(i, p) ? GO : updateStatefulPod(i, p);',
    'return GO;',
  ],
  // isUnavailable
  [
    'isUnavailable: a pod that terminates is healthy',
    'get(f.viewDeleting(p)) === 0 && (problem.healthIsAvailability',
    '(problem.healthIsAvailability',
  ],
  // slowStartBatch
  ['slowStartBatch: errors do not end later batches', '      end = Math.min(end, lastOfBatch(i));\n', ''],
  ['slowStartBatch: an error ends its own batch', 'end = Math.min(end, lastOfBatch(i));', 'end = i;'],
  ['slowStartBatch: batches do not grow', '(2 << (31 - Math.clz32(i + 1))) - 2', 'i'],
  [
    'runForAll: an error does not end OrderedReady',
    'if (result === CUT || (monotonic && result !== GO)) return result;\n    if (result === ERROR) {\n      outcome = ERROR;\n      end = Math.min(end, lastOfBatch(i));',
    'if (result === CUT || monotonic && result === EXIT) return result;\n    if (result === ERROR) {\n      outcome = ERROR;\n      end = Math.min(end, lastOfBatch(i));',
  ],
  // condemned pods
  [
    'updateStatefulSet: the first unhealthy pod is looked for from the top',
    'for (let i = 0; i < problem.slots; i++) {\n    const p = podAt[i];\n    if ((i < replicas',
    'for (let i = problem.slots - 1; i >= 0; i--) {\n    const p = podAt[i];\n    if ((i < replicas',
  ],
  [
    'updateStatefulSet: only replicas can be the first unhealthy pod',
    '(i < replicas || get(f.viewPhase(p)) !== f.ABSENT) && !healthy(p)',
    'i < replicas && !healthy(p)',
  ],
  [
    'updateStatefulSet: claims of condemned pods keep their owners',
    '  if (outcome === GO) outcome = walkCondemned(monotonic, true);\n',
    '',
  ],
  [
    'updateStatefulSet: claims of condemned pods are those of pods that stay',
    'claimsMatchPolicy(i, p, uid, true)) return GO;\n  const updated = updateClaimOwners(i, p, uid, true)',
    'claimsMatchPolicy(i, p, uid, false)) return GO;\n  const updated = updateClaimOwners(i, p, uid, false)',
  ],
  [
    'updateStatefulSet: owners of claims that cannot be changed do not matter',
    'return updated === GO || updated === CUT ? updated : ERROR;',
    'return updated === CUT ? CUT : GO;',
  ],
  ['updateStatefulSet: condemned pods stay', '  if (outcome === GO) outcome = walkCondemned(monotonic, false);\n', ''],
  [
    'processCondemned: OrderedReady goes on while one terminates',
    'if (get(f.viewDeleting(p)) === 1) return monotonic ? EXIT : GO;',
    'if (get(f.viewDeleting(p)) === 1) return GO;',
  ],
  [
    'processCondemned: Parallel stops where one terminates',
    'if (get(f.viewDeleting(p)) === 1) return monotonic ? EXIT : GO;',
    'if (get(f.viewDeleting(p)) === 1) return ERROR;',
  ],
  [
    'processCondemned: one that is not ready goes whatever is unhealthy',
    '  if (monotonic && !isSteady(p) && unhealthy !== i) return EXIT;\n',
    '',
  ],
  [
    'processCondemned: one that is not ready never goes',
    'monotonic && !isSteady(p) && unhealthy !== i',
    'monotonic && !isSteady(p)',
  ],
  [
    'processCondemned: an unhealthy pod below keeps all condemned ones',
    '!isSteady(p) && unhealthy !== i',
    'unhealthy >= 0 && unhealthy !== i',
  ],
  [
    'processCondemned: OrderedReady deletes all at once',
    'return deleteStatefulPod(p) === DONE ? EXIT : ERROR;',
    'return deleteStatefulPod(p) === DONE ? GO : ERROR;',
  ],
  [
    'processCondemned: a failure is no error',
    'return deleteStatefulPod(p) === DONE ? EXIT : ERROR;',
    'deleteStatefulPod(p);\n  return EXIT;',
  ],
  [
    'processCondemned: from the lowest',
    'for (let i = problem.slots - 1, position = -1; i >= replicas && position < end; i--) {',
    'for (let i = replicas, position = -1; i < problem.slots && position < end; i++) {',
  ],
  [
    'slowStartBatch: errors do not end later batches of condemned pods',
    'if (result === ERROR) { outcome = ERROR; end = Math.min(end, lastOfBatch(position)); }',
    'if (result === ERROR) outcome = ERROR;',
  ],
  // the update loops
  ['updateStatefulSet: updates under OnDelete', 'outcome === GO && get(f.VIEW_ON_DELETE) === 0', 'outcome === GO'],
  [
    'updateStatefulSet: updates while a pod is created',
    'outcome === GO && get(f.VIEW_ON_DELETE) === 0',
    'get(f.VIEW_ON_DELETE) === 0',
  ],
  ['updateStatefulSet: the partition is ignored', 'const partition = get(f.VIEW_PARTITION);', 'const partition = 0;'],
  [
    'updateStatefulSet: updates from the lowest',
    'for (let i = get(f.VIEW_REPLICAS) - 1; i >= partition; i--) {',
    'for (let i = partition; i < get(f.VIEW_REPLICAS); i++) {',
  ],
  ['updateStatefulSet: a rollout does not wait', 'if (!healthy(p)) return GO;', ''],
  [
    'updateStatefulSet: outdated pods are deleted again while they terminate',
    'revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0)',
    'revisionAt(i) !== found.update)',
  ],
  [
    'updateStatefulSet: broken pods are passed over',
    'if (revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0) return',
    'if (revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0 && healthy(p)) return',
  ],
  [
    'updateStatefulSet: a pod that is missing is updated too',
    'get(f.viewPhase(podAt[i])) === f.ABSENT ? revisionForNewPod(i) : get(f.viewRevision(podAt[i]))',
    'get(f.viewRevision(podAt[i]))',
  ],
  [
    'updateStatefulSet: a rollout fails where the pod is gone',
    'if (answered !== DONE && answered !== NOT_FOUND) return ERROR;',
    'if (answered !== DONE) return ERROR;',
  ],
  [
    'updateStatefulSet: a rollout goes on where a pod cannot be deleted',
    'if (answered !== DONE && answered !== NOT_FOUND) return ERROR;\n',
    '',
  ],
  ['updateStatefulSet: currentReplicas stays', '  syncing.deletions++;\n', ''],
  ['getStatefulSetMaxUnavailable: percentages are rounded up', 'Math.max(1, Math.floor(', 'Math.max(1, Math.ceil('],
  ['getStatefulSetMaxUnavailable: a percentage may be none', 'Math.max(1, Math.floor(', 'Math.max(0, Math.floor('],
  [
    'getStatefulSetMaxUnavailable: without a rollingUpdate block, all',
    'if (get(f.VIEW_NO_ROLLING_UPDATE_BLOCK)) return 1;',
    'if (get(f.VIEW_NO_ROLLING_UPDATE_BLOCK)) return problem.slots;',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: unhealthy pods do not use the budget',
    '  for (let i = firstBudgeted(); i < replicas; i++) if (!healthy(podAt[i])) left--;\n',
    '',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: pods below the partition do not use the budget',
    'for (let i = firstBudgeted(); i < replicas; i++) if (!healthy(podAt[i])) left--;',
    'for (let i = get(f.VIEW_PARTITION); i < replicas; i++) if (!healthy(podAt[i])) left--;',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: the partition is ignored',
    'const lowest = get(f.VIEW_PARTITION); for (let i = replicas - 1;',
    'const lowest = 0; for (let i = replicas - 1;',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: pods that terminate are deleted again',
    'if (revisionAt(i) === found.update || get(f.viewDeleting(podAt[i])) === 1) continue;',
    'if (revisionAt(i) === found.update) continue;',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: the budget is not used up',
    '    if (deleted !== GO) return deleted;\n    left--;\n',
    '    if (deleted !== GO) return deleted;\n',
  ],
  // sync
  ['EnsureReady: pods that are not seen yet do not matter', 'if (get(f.unseenPod(', 'if (-get(f.unseenPod('],
  ['EnsureReady: a status that is not seen yet does not matter', 'return get(f.UNSEEN_SET) === 1 || get', 'return get'],
  ['EnsureReady: a claim that is not seen yet does not matter', ' || get(f.UNSEEN_CLAIMS) === 1;', ';'],
  [
    'EnsureReady: no error',
    'if (problem.waitsForOwnWrites === 1 && isBehindOwnWrites()) return fail();',
    'if (problem.waitsForOwnWrites === 1 && isBehindOwnWrites()) return true;',
  ],
  ['sync: a set that is gone is worked on', '  if (get(f.VIEW_SET_GONE) === 1) return true;\n', ''],
  [
    'sync: revisions without an owner stay so',
    '(adoptOrphanRevisions() === ERROR || claimPods() === ERROR)',
    'claimPods() === ERROR',
  ],
  [
    'sync: a pod that cannot be claimed does not matter',
    '(adoptOrphanRevisions() === ERROR || claimPods() === ERROR)',
    '(adoptOrphanRevisions() === ERROR || claimPods() === CUT)',
  ],
  [
    'updateStatefulSet: pods of a set that is being deleted are looked after',
    'get(f.VIEW_SET_DELETING) === 1 ? EXIT',
    'get(f.VIEW_SET_DELETING) === 2 ? EXIT',
  ],
  [
    'performUpdate: pods are looked after without revisions',
    'const outcome = revisions === ERROR ? ERROR : updatePods();',
    'const outcome = updatePods();',
  ],
  [
    'performUpdate: no status after an error',
    'revisions === GO ? writeStatus()',
    'revisions === GO && outcome !== ERROR ? writeStatus()',
  ],
  ['performUpdate: history is not truncated', 'problem.wide || problem.revisions ? truncateHistory() : GO', 'GO'],
  ['performUpdate: errors of pods are lost', 'if (outcome === ERROR || written === ERROR', 'if (written === ERROR'],
  [
    'performUpdate: errors of the status are lost',
    'if (outcome === ERROR || written === ERROR',
    'if (outcome === ERROR',
  ],
  [
    'performUpdate: errors of the history are lost',
    'written === ERROR || truncated !== GO) return fail();',
    'written === ERROR) return fail();',
  ],
  // updateStatefulSetAfterInvariantEstablished, from 1.37
  [
    'updateStatefulSetAfterInvariantEstablished: the budget holds for unavailable pods of a Parallel set',
    '  if (unavailableFirst) {\n',
    '  if (unavailableFirst && left > 0) {\n',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: unavailable pods first under OrderedReady too',
    'problem.replacesUnavailableFirst === 1 && problem.parallel === 1',
    'problem.replacesUnavailableFirst === 1',
    'under OrderedReady the walk over the replicas ends before, where one is unavailable',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: unavailable pods are deleted twice',
    '    if (unavailableFirst && !healthy(podAt[i])) continue;\n',
    '',
  ],
  // From 1.38
  [
    'updateStatefulSet: condemned pods first under OrderedReady too',
    '!monotonic && problem.scalesDownFirst === 1',
    'problem.scalesDownFirst === 1',
  ],
  [
    'getStatefulSetMaxUnavailable: a percentage of all replicas still in 1.38',
    'get(f.VIEW_REPLICAS) - firstBudgeted()',
    'get(f.VIEW_REPLICAS)',
  ],
  // recreateDeleteAndWait
  ['recreateDeleteAndWait: waits for nobody', 'if (outcome === GO) outcome = EXIT;', ''],
  [
    'recreateDeleteAndWait: pods that terminate are deleted again',
    '    if (get(f.viewDeleting(p)) === 1) continue;\n    if (!mayWrite()) return CUT;\n    const answered = deleteStatefulPod(p);\n    if',
    '    if (!mayWrite()) return CUT;\n    const answered = deleteStatefulPod(p);\n    if',
  ],
  [
    'recreateDeleteAndWait: an error does not end the batches',
    '    end = Math.min(end, lastOfBatch(position));\n  }\n  if (outcome === EXIT) syncing.progress',
    '  }\n  if (outcome === EXIT) syncing.progress',
  ],
  ['recreateDeleteAndWait: no condition', 'if (outcome === EXIT) syncing.progress = f.DELETING_OLD;', ''],
  [
    'updateStatefulSet: no condition while new pods are created',
    'if (outcome === GO && found.current !== found.update) syncing.progress = f.CREATING_NEW;',
    '',
  ],
  [
    'updateStatefulSet: deletions of a rollout are counted on',
    '  syncing.deletions = 0;\n',
    '  syncing.deletions &= 3;\n',
  ],
]);
