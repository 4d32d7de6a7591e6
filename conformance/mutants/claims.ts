import { mutantsOf } from './program';

/** Mutants of how a sync creates claims and updates their owners: stateful_pod_control.go, stateful_set_utils.go. */
export const CLAIMS = [
  ...mutantsOf('src/cluster/claims.ts', [
    [
      'isClaimOwnerUpToDate: a claim that is missing has the wrong owners',
      '  if (!isSeen(k)) return true;\n  if (problem.wide) return',
      '  if (problem.wide) return',
    ],
    [
      'ClaimsMatchRetentionPolicy: never',
      'if (!ownerIsUpToDate(k, p, uid, condemned)) return false;',
      'if (isSeen(k)) return false;',
    ],
    [
      'ClaimsMatchRetentionPolicy: the first claim counts',
      'for (let k = first(i); k < first(i) + problem.claims; k++) if (!owner',
      'for (let k = first(i); k < first(i) + Math.min(1, problem.claims); k++) if (!owner',
    ],
    [
      'UpdatePodClaimForRetentionPolicy: nothing is written',
      '    if (ownerIsUpToDate(k, p, uid, condemned)) continue;\n    if (!mayWrite()) return CUT;\n    const answered',
      '    if (k >= 0) continue;\n    const answered',
    ],
    [
      'UpdatePodClaimForRetentionPolicy: everything is written',
      '    if (ownerIsUpToDate(k, p, uid, condemned)) continue;\n    if (!mayWrite()) return CUT;\n    const answered',
      '    const answered',
    ],
    [
      'UpdatePodClaimForRetentionPolicy: no event for a claim of another controller',
      'recordEvent(eventOf(CONFLICTING_CONTROLLER, k));',
      '',
    ],
    [
      'UpdatePodClaimForRetentionPolicy: a conflict is final',
      'return answered === CONFLICT ? RETRY : ERROR;',
      'return ERROR;',
    ],
    [
      'UpdatePodClaimForRetentionPolicy: errors are lost',
      'if (answered !== DONE) return answered === CONFLICT ? RETRY : ERROR;\n',
      '',
    ],
    [
      'CreateStatefulPod: no event for a failure of owners',
      '  recordEvent(eventOf(POD_NOT_UPDATED, p === f.NOBODY ? i : p));\n',
      '',
    ],
    [
      'CreateStatefulPod: a failure of owners is no error',
      '  recordEvent(eventOf(POD_NOT_UPDATED, p === f.NOBODY ? i : p));\n  return ERROR;',
      '  recordEvent(eventOf(POD_NOT_UPDATED, p === f.NOBODY ? i : p));\n  return GO;',
    ],
    [
      'createPersistentVolumeClaims: an error does not fail the sync',
      'if (answered !== DONE) outcome = ERROR;\n      if',
      'if',
    ],
    [
      'createPersistentVolumeClaims: the first error ends it',
      'if (answered !== DONE) outcome = ERROR;\n',
      'if (answered !== DONE) return ERROR;\n',
    ],
    [
      'createPersistentVolumeClaims: an event is recorded for a name that is taken',
      'if (answered !== ALREADY_EXISTS) recordEvent',
      'recordEvent',
    ],
    [
      'createPersistentVolumeClaims: no event',
      'CLAIM_CREATED : CLAIM_NOT_CREATED, k));',
      'CLAIM_CREATED : CLAIM_CREATED, k));',
    ],
    [
      'createPersistentVolumeClaims: a claim that is being deleted will do',
      '    } else if (isSeenDeleting(k)) {\n',
      '    } else if (k < 0) {\n',
    ],
    ['PodClaimIsStale: whatever the policy', 'if (!deletesWhenScaled() || ', 'if ('],
    ['PodClaimIsStale: never', 'hasStalePod(k, i, NO_UID) :', 'k < 0 :'],
    ['PodClaimIsStale: a claim of whomever', 'hasStalePod(k, i, NO_UID) :', 'true :'],
  ]),
  ...mutantsOf('src/cluster/claim-references.ts', [
    [
      'hasStaleOwnerRef: of the set, never',
      'if (namesSet(seen(k, j))) return uidOf(seen(k, j)) !== setUid();',
      'if (namesSet(seen(k, j))) return false;',
    ],
    [
      'hasStaleOwnerRef: of the set, any reference',
      'if (namesSet(seen(k, j))) return uidOf(seen(k, j)) !== setUid();',
      'if (namesSet(seen(k, j)) && uidOf(seen(k, j)) !== setUid()) return true;',
    ],
    [
      'hasStaleOwnerRef: of the pod, never',
      'if (namesPod(seen(k, j), p)) return uidOf(seen(k, j)) !== uid;',
      'if (namesPod(seen(k, j), p)) return false;',
    ],
    [
      'hasStaleOwnerRef: of the pod, any reference',
      'if (namesPod(seen(k, j), p)) return uidOf(seen(k, j)) !== uid;',
      'if (namesPod(seen(k, j), p) && uidOf(seen(k, j)) !== uid) return true;',
    ],
    [
      'hasUnexpectedController: under any policy',
      '  if (problem.whenScaledDelete === 0 && problem.whenDeletedDelete === 0) return false;\n',
      '',
    ],
    [
      'hasUnexpectedController: never',
      '} else if (isController(reference)) {\n      return true;',
      '} else if (isController(reference)) {\n      continue;',
    ],
    ['hasUnexpectedController: any reference', '} else if (isController(reference)) {', '} else {'],
    [
      'hasUnexpectedController: an earlier set is no other',
      'if (uidOf(reference) !== setUid()) return true;\n',
      'continue;\n',
    ],
    [
      'hasUnexpectedController: an earlier pod is no other',
      'if (uidOf(reference) !== uid) return true;\n',
      'continue;\n',
    ],
    [
      'hasNonControllerOwner: never',
      '&& !isController(reference)) { return true; }',
      '&& !isController(reference)) { return false; }',
    ],
    [
      'isClaimOwnerUpToDate: whenDeleted Delete is Retain',
      'return deletesWhenDeleted() ? f.OWNER_SET : f.OWNER_NONE;',
      'return f.OWNER_NONE;',
    ],
    [
      'isClaimOwnerUpToDate: whenScaled Delete is Retain',
      'if (condemned && deletesWhenScaled()) return f.OWNER_POD;\n',
      '',
    ],
    [
      'isClaimOwnerUpToDate: whenScaled Delete for pods that stay too',
      'if (condemned && deletesWhenScaled())',
      'if (deletesWhenScaled())',
    ],
    ['isClaimOwnerUpToDate: Delete and Delete own both', 'ownedByPod === (owner === f.OWNER_POD);', 'true;'],
    [
      'isClaimOwnerUpToDate: claims of somebody else are scrubbed always',
      'return !ownedBySet && !ownedByPod;',
      'return false;',
    ],
    [
      'isClaimOwnerUpToDate: claims of somebody else are left alone',
      'return !ownedBySet && !ownedByPod;',
      'return true;',
    ],
    [
      'isClaimOwnerUpToDate: stale references do not matter',
      '  if (hasStaleSet(k) || hasStalePod(k, p, uid)) return true;\n',
      '',
    ],
    [
      'updateClaimOwnerRefForSetAndPod: others go',
      'if (reference !== 0 && !namesSet(reference) && !namesPod(reference, p)) references',
      'if (reference < 0) references',
    ],
    [
      'updateClaimOwnerRefForSetAndPod: old references stay',
      'if (reference !== 0 && !namesSet(reference) && !namesPod(reference, p)) references',
      'if (reference !== 0) references',
    ],
    [
      'updateClaimOwnerRefForSetAndPod: takes claims from others',
      'const owner = hasUnexpectedController(k, p, uid) ? f.OWNER_NONE : wantedOwner(condemned);',
      'const owner = wantedOwner(condemned);',
    ],
    [
      'updateClaimOwnerRefForSetAndPod: the set is no controller',
      'referenceOf(NAMES_SET, 0, setUid(), 1, 1)',
      'referenceOf(NAMES_SET, 0, setUid(), 0, 1)',
    ],
    [
      'updateClaimOwnerRefForSetAndPod: the pod does not block its deletion',
      'referenceOf(NAMES_POD, p, uid, 1, 1)',
      'referenceOf(NAMES_POD, p, uid, 1, 0)',
    ],
  ]),
];
