import { mutantsOf } from './program';

/** Mutants of the adoption, release and identity of pods: controller_ref_manager.go, stateful_pod_control.go:UpdateStatefulPod. */
export const OWNERSHIP = [
  ...mutantsOf('src/cluster/adoption.ts', [
    [
      'ReleasePod: a pod that is gone is an error',
      'return answered === DONE || answered === NOT_FOUND || answered === INVALID ? NOT_OURS',
      'return answered === DONE || answered === INVALID ? NOT_OURS',
    ],
    [
      'ReleasePod: errors are lost',
      'answered === INVALID ? NOT_OURS : FAILED_TO_CLAIM;',
      'answered === INVALID ? NOT_OURS : NOT_OURS;',
    ],
    [
      'AdoptPod: the set is not asked for again',
      '  if (!setMayAdopt()) return FAILED_TO_CLAIM;\n  const answered = changeOwner',
      '  const answered = changeOwner',
    ],
    [
      'AdoptPod: a pod that is gone is an error',
      'return answered === NOT_FOUND ? NOT_OURS : FAILED_TO_CLAIM;',
      'return FAILED_TO_CLAIM;',
    ],
    ['AdoptPod: errors are lost', 'return answered === NOT_FOUND ? NOT_OURS : FAILED_TO_CLAIM;', 'return NOT_OURS;'],
    [
      'AdoptPod: another pod of the name is taken',
      '  if (now(f.podUid(p)) !== get(f.viewPodUid(p))) return answer(CONFLICT);\n',
      '',
    ],
    [
      'ClaimObject: pods of others are taken',
      'if (owner !== get(f.VIEW_SET_UID)) return NOT_OURS;',
      'if (owner !== get(f.VIEW_SET_UID)) return OURS;',
    ],
    [
      'ClaimObject: pods that do not fit are kept',
      '    if (fits) return OURS;\n    return setIsDeleting ? NOT_OURS : release(p);',
      '    return OURS;',
    ],
    [
      'ClaimObject: a set that is being deleted releases pods',
      'return setIsDeleting ? NOT_OURS : release(p);',
      'return release(p);',
    ],
    [
      'ClaimObject: a set that is being deleted adopts pods',
      'if (setIsDeleting || !fits || get(f.viewDeleting(p)) === 1) return NOT_OURS;',
      'if (!fits || get(f.viewDeleting(p)) === 1) return NOT_OURS;',
    ],
    [
      'ClaimObject: pods that terminate are adopted',
      '|| get(f.viewDeleting(p)) === 1) return NOT_OURS;',
      ') return NOT_OURS;',
    ],
    ['ClaimObject: pods that do not fit are adopted', 'if (setIsDeleting || !fits || get', 'if (setIsDeleting || get'],
    ['ClaimObject: any name fits', 'const fits = hasName && get', 'const fits = get'],
    ['ClaimObject: any labels fit', 'hasName && get(f.viewPodOutside(p)) === 0;', 'hasName;'],
    ['ClaimObject: nothing is adopted', '  return adopt(p);\n', '  return NOT_OURS;\n'],
    [
      'ClaimPods: an error ends it',
      'if (result === FAILED_TO_CLAIM) outcome = ERROR;',
      'if (result === FAILED_TO_CLAIM) return ERROR;',
    ],
    [
      'updateStatefulSet: of two pods of one ordinal the first counts',
      'if (placeOf[p] >= 0) podAt[placeOf[p]] = p;',
      'if (placeOf[p] >= 0 && podAt[placeOf[p]] === f.NOBODY) podAt[placeOf[p]] = p;',
    ],
  ]),
  ...mutantsOf('src/cluster/identity.ts', [
    [
      'identityMatches: the pod-name label',
      'isRegular[p] === 1 && get(f.viewPodUnnamed(p)) === 0 && get',
      'isRegular[p] === 1 && get',
    ],
    [
      'identityMatches: the name',
      'return (isRegular[p] === 1 && get(f.viewPodUnnamed',
      'return (get(f.viewPodUnnamed',
      'every recorded pod of an irregular name lacks the label too',
    ],
    ['storageMatches', ' && get(f.viewPodMissesClaim(p)) === 0 && claimsMatchPolicy', ' && claimsMatchPolicy'],
    ['ClaimsMatchRetentionPolicy of pods that run', ' && claimsMatchPolicy(i, p, get(f.viewPodUid(p)), false));', ');'],
    [
      'UpdateStatefulPod: the pod-name label stays lost',
      '    copy.unnamed = 0;\n    attempt.consistent = false;\n',
      '    attempt.consistent = false;\n',
    ],
    [
      'UpdateStatefulPod: a pod of an irregular name is sent as it is',
      'if (isRegular[copy.pod] === 0) { copy.pod = i; copy.version = NO_VERSION; }\n',
      '',
    ],
    ['UpdateStatefulPod: missing volumes stay missing', '    copy.missesClaim = 0;\n    attempt', '    attempt'],
    [
      'UpdateStatefulPod: claims of missing volumes are not made',
      'const created = createMissingClaims(i);',
      'const created: number = GO;',
    ],
    [
      'UpdateStatefulPod: claims keep their owners',
      'return updateClaimOwners(i, copy.pod, copy.uid, false);',
      'return GO;',
    ],
    [
      'UpdateStatefulPod: pods are not sent for their claims',
      '  if (claimsMatchPolicy(i, copy.pod, copy.uid, false)) return GO;\n  attempt.consistent = false;\n',
      '',
    ],
    ['UpdateStatefulPod: a conflict is not tried again', 'const TRIES = 4;', 'const TRIES = 1;'],
    ['UpdateStatefulPod: is tried once more', 'const TRIES = 4;', 'const TRIES = 5;'],
    ['UpdateStatefulPod: a retry goes by the old copy', '    holdLatest(copy.pod);\n', ''],
    ['UpdateStatefulPod: any error is tried again', 'if (answered !== CONFLICT) return finish(sent, false);\n', ''],
    [
      'UpdateStatefulPod: no event for a failure of claims',
      'if (right !== GO) recordEvent(eventOf(POD_NOT_UPDATED, copy.pod));\n',
      '',
    ],
    [
      'UpdateStatefulPod: a conflict of claims is final',
      'if (right === RETRY) continue;',
      'if (right === RETRY) return finish(sent, false);',
    ],
    ['recordPodEvent: of every attempt', 'if (sent) recordEvent(eventOf(done ?', 'recordEvent(eventOf(done ?'],
    ['recordPodEvent: a failure is a success', 'done ? POD_UPDATED : POD_NOT_UPDATED', 'POD_UPDATED'],
    ['UpdateStatefulPod: errors are lost', 'return done ? GO : ERROR;', 'return GO;'],
    ['an update of a pod that is gone', '  if (now(f.phase(p)) === f.ABSENT) return answer(NOT_FOUND);\n', ''],
    ['an update of a pod that is behind', '  if (copy.version !== now(f.podVersion(p))) {\n', '  if (place < 0) {\n'],
    [
      'an update that changes nothing makes a version',
      '  if (now(f.podUnnamed(p)) === unnamed && now(f.podMissesClaim(p)) === missesClaim) return DONE;\n',
      '',
      'no recorded sync sends a pod again after that',
    ],
    [
      'a pod that was just made is there to be sent',
      'copy.version = NO_VERSION; copy.uid = NO_UID;',
      'copy.version = now(f.podVersion(i)); copy.uid = NO_UID;',
    ],
  ]),
  ...mutantsOf('src/cluster/apiserver.ts', [
    ['a create of a name that is taken', '  if (now(f.phase(p)) !== f.ABSENT) return answer(ALREADY_EXISTS);\n', ''],
    ['a new pod has no owner', '  put(f.podOwner(p), get(f.VIEW_SET_UID));\n', ''],
    ['a delete of what is not there', '  if (at === f.ABSENT) return answer(NOT_FOUND);\n', ''],
    [
      'CheckGracefulDelete: pending pods terminate',
      'if (at === f.PENDING || at === f.FAILED) {',
      'if (at === f.FAILED) {',
    ],
    [
      'CheckGracefulDelete: failed pods terminate',
      'if (at === f.PENDING || at === f.FAILED) {',
      'if (at === f.PENDING) {',
    ],
    [
      'CheckGracefulDelete: pods with a node go at once',
      'if (at === f.PENDING || at === f.FAILED) {',
      'if (at !== f.ABSENT) {',
    ],
    [
      'a create of a claim that is there',
      '  if (now(f.claim(k)) !== f.CLAIM_ABSENT) return answer(ALREADY_EXISTS);\n',
      '',
    ],
    [
      'an update of a claim that is gone',
      '  if (now(f.claim(k)) === f.CLAIM_ABSENT) return answer(NOT_FOUND);\n  if (now(f.viewClaim',
      '  if (now(f.viewClaim',
    ],
    [
      'an update of a claim that is behind',
      'if (now(f.viewClaimVersion(k)) !== now(f.claimVersion(k))) {',
      'if (k < 0) {',
    ],
    [
      'an update of a claim is not stored',
      '  for (let j = 0; j < f.MAX_REFERENCES; j++) put(f.claimReference(k, j), references[j]);\n',
      '',
    ],
    ['a claim that was changed has no new version', 'put(f.claimVersion(k), now(f.claimVersion(k)) + 1);', ''],
    ['a pod that was changed has no new version', 'put(f.podVersion(p), now(f.podVersion(p)) + 1);', ''],
  ]),
  ...mutantsOf('src/cluster/show.ts', [
    ['a cache shows within a sync what was written', 'world.follows === AT_ONCE', 'world.follows !== AT_ONCE'],
    ['a retry sees nothing new', '  if (world.follows !== AFTERWARDS) return;\n', '  if (place >= 0) return;\n'],
    ['a retry sees claims only', 'if (ordinalOf[p] === ordinalOf[place]) showPod(p);', ';'],
    ['a retry sees pods only', 'for (let k = first; k < first + problem.claims; k++) showClaim(k);', ''],
  ]),
];
