import {
  CORDONED,
  NOT_APART,
  NOT_SELECTED,
  NOT_SPREAD,
  NO_VOLUME,
  UNBOUND,
  failedBeforeNodes,
  failedScheduling,
  insufficient,
  tainted,
  volumeElsewhere,
  type Objection,
  wordingOf,
} from '../../../src/prove/timeline/scheduling-texts';

/**
 * Goal: the message of FailedScheduling is the one of the Kubernetes version.
 * Method: messages of the schedulers 1.28.15 and 1.35.4 on real control planes with three nodes. For versions between them, the messages follow from their source.
 */
const OLD = wordingOf('1.28.15');
const NEW = wordingOf('1.35.4');
const TAINT = 'node.kubernetes.io/unreachable';

test.each<[string, readonly Objection[], string]>([
  [
    '1.28.15',
    [CORDONED, NOT_APART, NOT_APART],
    "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules. " +
      'preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod..',
  ],
  [
    '1.28.15',
    Array(3).fill(insufficient(OLD, ['cpu'], true)),
    '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod..',
  ],
  [
    '1.28.15',
    Array(3).fill(NO_VOLUME),
    "0/3 nodes are available: 3 node(s) didn't find available persistent volumes to bind. " +
      'preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling..',
  ],
  [
    '1.35.4',
    [NOT_APART, tainted(NEW, TAINT, ''), CORDONED],
    "0/3 nodes are available: 1 node(s) didn't match pod anti-affinity rules, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable. " +
      'no new claims to deallocate, preemption: 0/3 nodes are available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.',
  ],
  [
    '1.35.4',
    Array(3).fill(insufficient(NEW, ['cpu'], false)),
    '0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
  ],
])('%s has the recorded message (%#)', (version, objections, text) => {
  expect(failedScheduling(wordingOf(version), objections)).toBe(text);
});

test.each([
  [
    '1.28.15',
    `0/3 nodes are available: ${UNBOUND}. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling..`,
  ],
  [
    '1.33.13',
    `0/3 nodes are available: ${UNBOUND}. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.`,
  ],
  ['1.35.4', `0/3 nodes are available: ${UNBOUND}. not found`],
])('%s has the message for a claim without a volume: %j', (version, text) => {
  expect(failedBeforeNodes(wordingOf(version), 3, UNBOUND)).toBe(text);
});

const reasonsIn = (version: string, ...objections: Objection[]) =>
  failedScheduling(wordingOf(version), objections).replace(/^0\/\d nodes are available: (.*?)\. .*$/, '$1');

test('between the recorded versions, the reasons are those in the source of each version', () => {
  const reasons = ['1.32.13', '1.33.13', '1.34.4'].map((version) =>
    reasonsIn(version, tainted(wordingOf(version), 'dedicated', 'db'), volumeElsewhere(wordingOf(version))),
  );
  expect(reasons).toEqual([
    '1 node(s) had untolerated taint {dedicated: db}, 1 node(s) had volume node affinity conflict',
    "1 node(s) didn't match PersistentVolume's node affinity, 1 node(s) had untolerated taint {dedicated: db}",
    "1 node(s) didn't match PersistentVolume's node affinity, 1 node(s) had untolerated taint(s)",
  ]);
});

test('from 1.34 on, a request larger than a node does not count for preemption', () => {
  const preemptable = ['1.33.13', '1.34.4'].map(
    (version) => insufficient(wordingOf(version), ['memory'], true).preemptable,
  );
  expect(preemptable).toEqual([true, false]);
});

test('a node that lacks several resources counts for each, and the reasons are sorted as text', () => {
  const nodes = [
    ...Array<Objection>(10).fill(NOT_SELECTED),
    insufficient(NEW, ['pods', 'cpu'], false),
    NOT_SPREAD,
    NOT_SPREAD,
  ];
  expect(failedScheduling(NEW, nodes)).toMatch(
    /^0\/13 nodes are available: 1 Insufficient cpu, 1 Too many pods, 10 node\(s\) didn't match Pod's node affinity\/selector, 2 node\(s\) didn't match pod topology spread constraints\. /,
  );
});
