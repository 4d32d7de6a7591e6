import { mutantsOf } from './program';

/** Mutants of how a sync handles ControllerRevisions: getStatefulSetRevisions, truncateHistory, controller_history.go. */
export const REVISIONS = [
  ...mutantsOf('src/cluster/revisions.ts', [
    ['ListControllerRevisions: those of others', ' && (owner === 0 || owner === now(f.VIEW_SET_UID)));', ');'],
    ['ListControllerRevisions: only those with an owner', ' && (owner === 0 || owner === now', ' && (owner === now'],
    ['ListControllerRevisions: whatever the selector', ' && now(f.viewRevisionHidden(r)) === 0 &&', ' &&'],
    ['byRevision: by age only', 'now(f.viewRevisionNumber(a)) > now(f.viewRevisionNumber(b))\n  ||', ''],
    [
      'byRevision: the older comes later',
      'now(f.viewRevisionAge(a)) > now(f.viewRevisionAge(b)));',
      'now(f.viewRevisionAge(a)) < now(f.viewRevisionAge(b)));',
    ],
    ['byRevision: no tie-break', 'now(f.viewRevisionAge(a)) > now(f.viewRevisionAge(b)));', 'false);'],
    [
      'canAdoptFunc: an earlier set adopts',
      'now(f.SET_UID) === now(f.VIEW_SET_UID) && now(f.SET_DELETING) === 0;',
      'now(f.SET_DELETING) === 0;',
    ],
    ['RecheckDeletionTimestamp: a set that is being deleted adopts', ' && now(f.SET_DELETING) === 0;', ';'],
    [
      'adoptOrphanRevisions: none',
      'if (!isListed(r) || now(f.viewRevisionOwner(r)) !== 0) continue;',
      'if (r >= 0) continue;',
    ],
    ['adoptOrphanRevisions: without asking', '    if (!setMayAdopt()) return ERROR;\n', ''],
    [
      'AdoptControllerRevision: one that is gone',
      '    if (now(f.revisionNumber(r)) === 0) return answer(NOT_FOUND) && ERROR;\n',
      '',
    ],
    [
      'AdoptControllerRevision: another of the name',
      '    if (now(f.revisionUid(r)) !== now(f.viewRevisionUid(r))) return answer(CONFLICT) && ERROR;\n',
      '',
    ],
    [
      'AdoptControllerRevision: is not stored',
      '    put(f.revisionOwner(r), now(f.VIEW_SET_UID));\n    revisionChanged(r);\n  }',
      '    revisionChanged(r);\n  }',
    ],
    ['UpdateControllerRevision: a conflict is not tried again', 'const TRIES = 4;', 'const TRIES = 1;'],
    ['UpdateControllerRevision: is tried once more', 'const TRIES = 4;', 'const TRIES = 5;'],
    [
      'UpdateControllerRevision: one that is gone',
      'if (planned === DONE && now(f.revisionNumber(r)) === 0) answered = answer(NOT_FOUND);\n    else if',
      'if',
    ],
    [
      'UpdateControllerRevision: the old copy will do',
      ' && version !== now(f.revisionVersion(r))) answered',
      ' && version < 0) answered',
    ],
    [
      'UpdateControllerRevision: other errors are tried again',
      'if (answered !== CONFLICT) return ERROR;\n    // The retry',
      '// The retry',
    ],
    [
      'UpdateControllerRevision: the number is not stored',
      '      put(f.revisionNumber(r), next);\n      revisionChanged(r);\n      return GO;',
      '      revisionChanged(r);\n      return GO;',
    ],
    [
      'CreateControllerRevision: a clash of names is an error',
      'if (answered !== DONE && answered !== ALREADY_EXISTS) return ERROR;',
      'if (answered !== DONE) return ERROR;',
    ],
    [
      'CreateControllerRevision: whatever has the name will do',
      'if (answered === DONE || now(f.revisionBytes(r)) === wantedBytes()) return GO;',
      'return GO;',
    ],
    [
      'CreateControllerRevision: equal bytes are a collision too',
      'if (answered === DONE || now(f.revisionBytes(r)) === wantedBytes()) return GO;',
      'if (answered === DONE) return GO;',
    ],
    [
      'CreateControllerRevision: collisions start again at 0',
      'found.collisions = get(f.VIEW_COLLISIONS);',
      'found.collisions = 0;',
    ],
    [
      'CreateControllerRevision: a collision does not change the name',
      'revisionNamed[found.collisions]',
      'revisionNamed[0]',
    ],
    [
      'CreateControllerRevision: one that is gone by then is no error',
      '    if (answered === ALREADY_EXISTS && now(f.revisionNumber(r)) === 0) return ERROR;\n',
      '',
    ],
    [
      'CreateControllerRevision: a new one has no owner',
      '      put(f.revisionOwner(r), now(f.VIEW_SET_UID));\n      put(f.revisionHidden',
      '      put(f.revisionHidden',
    ],
    ['nextRevision: from 0', 'const next = count === 0 ? 1 :', 'const next = count === 0 ? 0 :'],
    ['nextRevision: as many as there are', 'numberInList[count - 1] + 1;', 'count + 1;'],
    ['getStatefulSetRevisions: an equal one is not looked for', 'let equal = count - 1;', 'let equal = -1;'],
    [
      'getStatefulSetRevisions: the oldest equal one',
      '  let equal = count - 1;\n  while (equal >= 0 && bytesOf(list[equal]) !== wantedBytes()) equal--;\n',
      '  let equal = 0;\n  while (equal < count && bytesOf(list[equal]) !== wantedBytes()) equal++;\n  if (equal === count) equal = -1;\n',
      'no recorded set has two revisions of the same bytes',
    ],
    [
      'getStatefulSetRevisions: an older one is not renumbered',
      ': renumber(list[equal], numberInList[equal], next);',
      ': GO;',
    ],
    [
      'getStatefulSetRevisions: the latest one is renumbered too',
      'bytesOf(latest) === bytesOf(list[equal]) ?',
      'bytesOf(latest) < 0 ?',
    ],
    [
      'setMatchesLatestExistingRevision: never',
      'return sameMeaning ? GO : createRevision(next);',
      'return createRevision(next);',
    ],
    [
      'setMatchesLatestExistingRevision: always',
      'return sameMeaning ? GO : createRevision(next);',
      'return latest >= 0 ? GO : createRevision(next);',
    ],
    [
      'getStatefulSetRevisions: the current one is the wanted one',
      'if (revisionList[k] === get(f.VIEW_CURRENT_REVISION)) found.current = revisionList[k];',
      '',
    ],
    [
      'getStatefulSetRevisions: a current one that is gone stays the current one',
      '  found.current = found.update;\n  for',
      '  found.current = get(f.VIEW_CURRENT_REVISION) === f.NO_REVISION ? found.update : get(f.VIEW_CURRENT_REVISION);\n  for',
    ],
    [
      'truncateHistory: the current one may go',
      'if (r === found.current || r === found.update) return false;',
      'if (r === found.update) return false;',
    ],
    [
      'truncateHistory: the wanted one may go',
      'if (r === found.current || r === found.update) return false;',
      'if (r === found.current) return false;',
    ],
    [
      'truncateHistory: those of pods may go',
      'if (problem.wide === 1) return !isRevisionOfPod(r, world.pods);',
      'if (problem.wide === 1) return true;',
    ],
    [
      'truncateHistory: pods of others keep theirs',
      'if (claimed[p] === 1 && get(f.viewPhase(p))',
      'if (get(f.viewPhase(p))',
    ],
    ['truncateHistory: one more is kept', 'let surplus = -limit;', 'let surplus = -limit - 1;'],
    ['truncateHistory: one less is kept', 'let surplus = -limit;', 'let surplus = 1 - limit;'],
    ['truncateHistory: revisions in use count', 'if (isHistory(list[k])) surplus++;', 'surplus++;'],
    [
      'truncateHistory: the latest go',
      '  for (let k = 0; k < count && surplus > 0; k++) {\n    if (!isHistory(list[k])) continue;',
      '  for (let k = count - 1; k >= 0 && surplus > 0; k--) {\n    if (!isHistory(list[k])) continue;',
    ],
    [
      'truncateHistory: a failure is no error',
      '    if (answered !== DONE) return ERROR;\n    put(f.revisionNumber(r), 0);',
      '    if (answered !== DONE) continue;\n    put(f.revisionNumber(r), 0);',
    ],
    [
      'truncateHistory: one that is gone counts as deleted',
      'if (answered === DONE && now(f.revisionNumber(r)) === 0) answered = answer(NOT_FOUND);\n    if (answered !== DONE) return ERROR;\n    put(f.revisionNumber(r), 0)',
      'if (answered !== DONE) return ERROR;\n    put(f.revisionNumber(r), 0)',
    ],
    ['truncateHistory: 1.28 panics later', '  if (limit < 0 && surplus > count) return PANIC;\n', ''],
    ['truncateHistory: 1.28 does not panic after deletions', 'return limit < 0 ? PANIC : GO;', 'return GO;'],
  ]),
  ...mutantsOf('src/admission/revision-name.ts', [
    ['getPatch: no $patch', "{ ...written, $patch: 'replace' }", 'written'],
    ['getPatch: the template as it was written', 'encode(filledTemplate(template, profile),', 'encode(template,'],
    ['HashControllerRevision: without the count of collisions', 'encode(data + collisionCount)', 'encode(data + 0)'],
    ['fnv32: FNV-1a', 'multiply(hash, PRIME) ^ bytes[i]', 'multiply(hash ^ bytes[i], PRIME)'],
    ['fnv32: another basis', 'const BASIS = 0x811c9dc5;', 'const BASIS = 0x811c9dc4;'],
    ['SafeEncodeString: digits stay', 'return safelyEncoded(String(hash >>> 0));', 'return String(hash >>> 0);'],
    ['SafeEncodeString: vowels', "'bcdfghjklmnpqrstvwxz2456789'", "'abcdefghijklmnopqrstuvwxyz2456789'"],
  ]),
  ...mutantsOf('src/admission/profile.ts', [
    [
      'getPatch: a zero creationTimestamp in every version',
      'writesNullTimestamps: minor <= 33',
      'writesNullTimestamps: true',
    ],
    [
      'getPatch: a zero creationTimestamp in no version',
      'writesNullTimestamps: minor <= 33',
      'writesNullTimestamps: false',
    ],
  ]),
];
