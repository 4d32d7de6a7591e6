import type { Mutant } from '../mutant';

type Row = readonly [rule: string, right: string, wrong: string];
const of = (file: string, rows: readonly Row[]): (readonly [string, Mutant])[] =>
  rows.map(([rule, right, wrong]) => [rule, { file: `cluster/${file}.ts`, right, wrong }]);

/** Each breaks one rule of an actor around the controller. */
export const MUTANTS: readonly (readonly [string, Mutant])[] = [
  ...of('scheduler', [
    [
      'anti-affinity does not look at other pods',
      'areTogether(domain, get(f.node(j)) - 1, n)) return false;',
      'j < 0) return false;',
    ],
    ['anti-affinity by zone compares nodes', 'domain === BY_NODE ? a === b : zoneOf[a] === zoneOf[b]', 'a === b'],
    ['a node takes one pod more than it has room for', 'podsOn(n) >= roomOn[n]', 'podsOn(n) > roomOn[n]'],
    [
      'nodes that are not eligible take pods',
      '((problem.eligible >>> n) & 1) === 0 || get(f.nodeState(n)) !== f.NODE_READY',
      'get(f.nodeState(n)) !== f.NODE_READY',
    ],
    [
      'unreachable nodes take pods',
      'get(f.nodeState(n)) !== f.NODE_READY || get(f.DRAINING) === n + 1) { return false; }',
      'get(f.DRAINING) === n + 1) { return false; }',
    ],
    ['a cordoned node takes pods', ' || get(f.DRAINING) === n + 1) { return false; }', ') { return false; }'],
    ['a spread constraint allows one pod more than maxSkew', '<= spreadSkew[s]', '<= spreadSkew[s] + 1'],
    [
      'spread constraints count eligible domains only',
      '((spreadCounted[s] >>> m) & 1) === 1',
      '(problem.eligible >>> m & 1) === 1',
    ],
    ['minDomains is ignored', 'if (domainsOf(s) < spreadMinDomains[s]) return 0;', ''],
    [
      'every node can attach every volume',
      'case f.CLAIM_BOUND: return reaches(get(f.volume(k)) - 1, n);',
      'case f.CLAIM_BOUND: return true;',
    ],
    [
      'a static volume takes two claims',
      'if (problem.staticVolumes === 0) return true;',
      'if (problem.staticVolumes >= 0) return true;',
    ],
    ['a released volume is bound again', 'if (get(f.released(place)) === 1) return false;', ''],
    ['the scheduler does not wait for claims', 'if (!claimsAreBound(i)) return;', ''],
    ['the scheduler uses a claim that is being deleted', 'if (get(f.claimDeleting(k)) === 1) return false;', ''],
    ['a WaitForFirstConsumer claim gets no volume', 'put(f.volume(k), placeFor(n) + 1);', ''],
    ['nodes with a leftover process count as unused', ' || ((get(f.leftover(j)) >>> n) & 1) === 1', ''],
  ]),
  ...of('volumes', [
    [
      'a volume is attached while another node has it mounted',
      'return get(f.nodeState(at - 1)) === f.NODE_READY && !isMountedOn(i, at - 1);',
      'return true;',
    ],
    ['a volume is detached from a node that does not answer', 'get(f.nodeState(at - 1)) === f.NODE_READY && ', ''],
    [
      'volumes are never force-detached from a lost node',
      'begin(); put(f.attached(i), 0); end(label(FORCE_DETACH, i, at));',
      '',
    ],
    [
      'a volume is detached from a node whose pod still needs it',
      'at === 0 || get(f.node(i)) === at || ',
      'at === 0 || ',
    ],
    [
      'a volume is force-detached before its node is marked unreachable',
      '< f.NODE_UNREACHABLE) return;',
      '< f.NODE_SILENT) return;',
    ],
    ['claims are deleted while a scheduled pod uses them', ' || get(f.phase(i)) > f.PENDING) return;', ') return;'],
    ['Immediate binding waits for the pod', 'if (problem.binding === BINDS_WITH_POD) return;', 'return;'],
  ]),
  ...of('nodes', [
    [
      'a silent node is never marked unreachable',
      'if (get(f.nodeState(n)) !== f.NODE_SILENT) return;',
      'if (n >= 0) return;',
    ],
    ['pods of a silent node stay ready', '    put(f.ready(i), 0);\n    put(f.available(i), 0);\n', ''],
    ['pods of an unreachable node are not deleted', 'begin(); deletePod(i); end(label(TAINT_EVICTION, i, n));', ''],
    [
      'an unlimited toleration of unreachable nodes is ignored',
      'if (state === f.NODE_UNREACHABLE && problem.toleratesUnreachable) return;',
      '',
    ],
    [
      'an unlimited toleration of unreachable nodes covers the out-of-service taint',
      'state === f.NODE_UNREACHABLE && problem.toleratesUnreachable',
      'problem.toleratesUnreachable',
    ],
    [
      'pods of a deleted node stay',
      'if (state !== f.NODE_GONE && state !== f.NODE_OUT_OF_SERVICE) return;',
      'if (state !== f.NODE_OUT_OF_SERVICE) return;',
    ],
    [
      'terminating pods of a node out of service stay',
      'if (state !== f.NODE_GONE && state !== f.NODE_OUT_OF_SERVICE) return;',
      'if (state !== f.NODE_GONE) return;',
    ],
    [
      'pods of a node out of service are removed before they terminate',
      ' || (state === f.NODE_OUT_OF_SERVICE && get(f.deleting(i)) === 0)',
      '',
    ],
    ['a lost node never returns', 'begin(); put(f.nodeState(n), f.NODE_READY); end(label(NODE_RETURNED, n, 0));', ''],
    [
      'a deleted node returns',
      'if (state === f.NODE_READY || state === f.NODE_GONE) return;',
      'if (state === f.NODE_READY) return;',
    ],
  ]),
  ...of('disruption', [
    ['a drain ignores budgets', ' || !mayEvict(i)) continue;', ') continue;'],
    [
      'a budget protects a pod that is not running',
      ' || get(f.phase(i)) !== f.RUNNING) return true;',
      ') return true;',
    ],
    ['a pod with several budgets can be evicted', 'if (problem.budget === SEVERAL_BUDGETS) return false;', ''],
    ['unhealthyPodEvictionPolicy is ignored', 'problem.evictsUnhealthy === 1 || ', ''],
    [
      'unhealthy pods are never evicted from a healthy set',
      'problem.evictsUnhealthy === 1 || (healthy >= desired && desired > 0)',
      'problem.evictsUnhealthy === 1',
    ],
    ['minAvailable allows one eviction too many', 'return healthy > desired;', 'return healthy >= desired;'],
    [
      'maxUnavailable is read as minAvailable',
      'case MAX_UNAVAILABLE: return Math.max(0, replicas - amount);',
      'case MAX_UNAVAILABLE: return amount;',
    ],
    [
      'a minAvailable percentage is rounded down',
      'return Math.ceil((amount * replicas) / 100);',
      'return Math.floor((amount * replicas) / 100);',
    ],
    ['a maxUnavailable percentage is rounded down', 'replicas - Math.ceil(', 'replicas - Math.floor('],
    ['a drain never ends', 'begin(); put(f.DRAINING, 0); end(label(DRAINED, n, 0));', ''],
    ['a drain ends with pods on the node', '  if (!isEmpty) return;\n', ''],
  ]),
  ...of('collector', [
    [
      'claims of a deleted set stay',
      'return owner >= f.OWNER_GONE ||',
      'return owner === f.OWNER_GONE || owner === f.OWNER_UNSEEN ||',
    ],
    [
      'claims of a set that is being deleted in the foreground stay',
      ' || (owner === f.OWNER_SET && get(f.SET_DELETING) === 1)',
      '',
    ],
    ['pods of a deleted set stay', 'if (owner !== f.OF_AN_EARLIER_SET && !', 'if (!'],
    [
      'pods of a set that is being deleted in the foreground stay',
      'if (owner !== f.OF_AN_EARLIER_SET && !(owner === f.OF_THE_SET && get(f.SET_DELETING) === 1)) return;',
      'if (owner !== f.OF_AN_EARLIER_SET) return;',
    ],
    [
      'a set that is being deleted in the foreground is removed before its pods',
      'if (get(f.podOwner(i)) === f.OF_THE_SET && get(f.phase(i)) !== f.ABSENT) return;',
      '',
    ],
    [
      'every version of the collector deletes a claim whose owner reference was removed after its check',
      'isOwnerGone(k) || problem.collectorChecksVersion === 0',
      'true',
    ],
    [
      'no version of the collector deletes a claim whose owner reference was removed after its check',
      'isOwnerGone(k) || problem.collectorChecksVersion === 0',
      'isOwnerGone(k)',
    ],
  ]),
  ...of('kubelet', [
    ['an unreachable kubelet still manages its pods', '  if (isReachable(i)) syncPod(i);', '  syncPod(i);'],
    [
      'an unreachable kubelet ends leftover processes',
      ' || get(f.nodeState(n)) !== f.NODE_READY) continue;\n    begin(); put(f.leftover',
      ') continue;\n    begin(); put(f.leftover',
    ],
    ['leftover processes never end', '  reap(i);\n}', '}'],
    [
      'a pod starts while its volume is attached to another node',
      '  if (at > 0 && !canAttach(i, at - 1)) return;\n',
      '',
    ],
    [
      'unreachable members count for a majority',
      ' && get(f.deleting(j)) === 0 && isReachable(j);',
      ' && get(f.deleting(j)) === 0;',
    ],
    [
      'names of pods that are not ready resolve',
      'problem.names === NAMES_PUBLISHED || (problem.names === NAMES_WHEN_READY && get(f.ready(j)) === 1)',
      'problem.names <= NAMES_WHEN_READY',
    ],
    [
      'names without a Service resolve',
      'problem.names === NAMES_PUBLISHED || (problem.names === NAMES_WHEN_READY && get(f.ready(j)) === 1)',
      'problem.names === NAMES_PUBLISHED || get(f.ready(j)) === 1',
    ],
    [
      'a standby starts without the name of its primary',
      'return i === 0 || (get(f.ready(0)) === 1 && (!names || resolves(0)));',
      'return i === 0 || get(f.ready(0)) === 1;',
    ],
    ['members forget their peers of the last run', '  put(f.peersOfLastRun(i), peers);\n', ''],
    ['members remember their peers without a volume', '  if (problem.claims === 0) put(f.peersOfLastRun(i), 0);\n', ''],
  ]),
  ...of('user', [
    ['an orphan belongs to the deleted set', 'orphans ? f.ORPHAN : f.OF_AN_EARLIER_SET', 'f.OF_AN_EARLIER_SET'],
    ['pods of a deleted set are orphans', 'orphans ? f.ORPHAN : f.OF_AN_EARLIER_SET', 'f.ORPHAN'],
    [
      'claims of a deleted set belong to the next one',
      'put(f.claimOwner(k), orphans ? f.OWNER_NONE : f.OWNER_EARLIER_SET)',
      'put(f.claimOwner(k), f.OWNER_SET)',
    ],
    [
      'a set can be created again before the old one is gone',
      'case EDIT_CREATE_SET: return get(f.SET_GONE) === 1;',
      'case EDIT_CREATE_SET: return true;',
    ],
    ['volumes made available again stay released', 'put(f.released(place), 0); break;', 'break;'],
    ['an autoscaler never reaches maxReplicas', 'replicas <= problem.autoscalesTo', 'replicas < problem.autoscalesTo'],
  ]),
  ...of('apiserver', [
    [
      'force deletion leaves no process',
      '  if (now(f.phase(p)) === f.RUNNING) leaveProcess(p);\n  removePod(p);\n}',
      '  removePod(p);\n}',
    ],
    ['a static volume is free as soon as its claim is gone', '    put(f.released(now(f.volume(k)) - 1), 1);\n', ''],
  ]),
  ...of('adoption', [
    [
      "pods of an earlier set count as the set's own",
      'podAt[i] = isAdopted || owner === f.OF_THE_SET || get(f.phase(i)) === f.ABSENT ? i : f.NOBODY;',
      'podAt[i] = i;',
    ],
    ['orphans are not adopted', 'if (isAdopted) changeOwner(ADOPT_POD, i, f.OF_THE_SET);', ''],
  ]),
  ...of('faults', [
    [
      'a refused write ends the sync',
      'withErrors([refused], () => sync(EVERY_WRITE));',
      'withErrors([refused], () => sync(w));',
    ],
    [
      'a crashed member forgets its peers',
      '    begin(); rememberPeers(i); notReady(i); spend(left); end(label(FAULT_CRASHED, i, 0));',
      '    begin(); notReady(i); spend(left); end(label(FAULT_CRASHED, i, 0));',
    ],
  ]),
];
