import type { Refusal, RefusalStep } from './refusal';
import { RELEASE } from '../manifest/guards/names';

/** A script cannot see deletion protection, and the annotation does no harm without it. */
const DELETE_DATA =
  `kubectl annotate pvc data-$POD_NAME ${RELEASE} && ` +
  'kubectl delete pvc data-$POD_NAME --wait=false && kubectl delete pod $POD_NAME';

const EXEC = 'kubectl exec $POD_NAME --';

const START_SILENT: RefusalStep = {
  text: 'Bring those servers back. Their events say why they do not run:',
  command: 'kubectl describe pod $silent',
};

/** Refusals of the scripts that decide which server founds, copies or takes over. */
export const PEER_REFUSALS: readonly Refusal[] = [
  {
    id: 'primary-behind',
    problem: 'The primary is not accepting connections, because its volume is empty or behind $ahead.',
    steps: [
      { text: 'Copy the data of the most advanced replica, and accept connections:', command: `${EXEC} $take_over` },
      { text: 'Or give up the writes that only the replicas have:', command: `${EXEC} rm $closed` },
    ],
  },
  {
    id: 'take-over-waits',
    awaitsPeers: true,
    problem:
      'The primary is not accepting connections, because its volume is empty or behind $ahead. ' +
      'Still newer writes may be on servers that do not answer: $silent.',
    steps: [
      START_SILENT,
      {
        text: 'If they are lost, give up the writes that only they have:',
        command: `${EXEC} $take_over without $silent`,
      },
    ],
  },
  {
    id: 'replicas-differ',
    problem: 'The primary is not accepting connections, because $ahead have copies of different databases.',
    steps: [
      {
        text: 'Inspect their data. Then copy the right one, and name each replica with the wrong database:',
        command: `${EXEC} $take_over without POD`,
      },
    ],
  },
  {
    id: 'replicas-silent',
    awaitsPeers: true,
    problem:
      'The primary is not accepting connections, because it may lack the data of servers that do not answer: $silent.',
    steps: [
      START_SILENT,
      {
        text:
          'If they are Pending because each server needs a node of its own, add nodes. ' +
          'Or write antiAffinity: AntiAffinity.PREFERRED, apply, and delete the pods of all servers.',
      },
      {
        text: 'If the database is new, or they are lost, accept connections without them:',
        command: `${EXEC} rm $closed`,
      },
    ],
  },
  {
    id: 'other-history',
    problem:
      '$POD_NAME cannot follow the other servers, and may have writes that they lack. Its data stay as they are.',
    steps: [
      { text: 'Save what you need of its data, with a dump or a snapshot of its volume.' },
      {
        text: 'Then delete its data. It copies another server:',
        command: DELETE_DATA,
      },
    ],
  },
  {
    id: 'standby-without-room',
    problem:
      '$POD_NAME needs WAL that the primary no longer has. Its volume has no room for a second copy, ' +
      'and no other standby has the data.',
    steps: [
      { text: 'Grow its PVC. It then copies the primary by itself.' },
      {
        text: 'Or delete its data first. Until the copy is complete, only the primary has the database:',
        command: 'kubectl exec $POD_NAME -c postgresql -- patronictl reinit $scope $POD_NAME --force',
      },
    ],
  },
  {
    id: 'members-silent',
    awaitsPeers: true,
    problem:
      'No server accepts connections. None that answers has more data than $POD_NAME, ' +
      'but newer writes may be on servers that do not answer: $silent.',
    steps: [
      START_SILENT,
      {
        text: 'If they are lost and cannot run, give up the writes that only they have:',
        command: 'kubectl exec $POD_NAME -c $container -- touch $override',
      },
    ],
  },
  {
    id: 'empty-voter',
    awaitsPeers: true,
    problem:
      '$POD_NAME has no data, so its vote could elect a server that lacks writes. ' +
      'It waits until these have a leader, or say that they are new too: $silent.',
    steps: [
      START_SILENT,
      {
        text:
          'If more than half of the volumes are lost, start all servers that have data. ' +
          'Then let this one vote, which may lose their last writes:',
        command: `${EXEC} touch $override`,
      },
    ],
  },
  {
    id: 'no-successor',
    awaitsPeers: true,
    problem:
      '$POD_NAME was the primary. It accepts no connections until a majority of the Sentinels confirms or replaces it.',
    steps: [
      { text: 'Bring the other servers back.' },
      {
        text: 'If most of them are lost, promote one that has data. Writes that it lacks are lost:',
        command: 'kubectl exec POD -c sentinel -- sh $here/take-over.sh',
      },
    ],
  },
  {
    id: 'sentinels-silent',
    awaitsPeers: true,
    problem:
      '$POD_NAME has no data, and does not join yet. ' +
      'A later primary may be known only to servers that do not answer: $silent.',
    steps: [
      START_SILENT,
      {
        text: 'If they are lost and cannot run, give up the writes that only they have:',
        command: `${EXEC} touch $override`,
      },
    ],
  },
  {
    id: 'primary-unconfirmed',
    awaitsPeers: true,
    problem:
      '$POD_NAME was without its replicas, and may have been replaced. ' +
      'It refuses writes until a majority of the Sentinels confirms or replaces it.',
    steps: [
      { text: 'Bring the other servers back.' },
      {
        text: 'If most of them are lost and cannot run, confirm it yourself. Writes that only they have are lost:',
        command: `${EXEC} touch $consent`,
      },
    ],
  },
  {
    id: 'primary-scaled-away',
    problem:
      '$POD_NAME is the only server, and accepts no writes: it follows $followed, ' +
      'which was scaled away without a switchover.',
    steps: [
      { text: 'Raise `replicas` to its former value. When all servers are ready, lower it again.' },
      {
        text: 'Or promote this server, and give up the writes that only the others have:',
        command: 'kubectl delete pod $POD_NAME',
      },
    ],
  },
  {
    id: 'last-server-empty',
    problem: '$POD_NAME is the only server, and it never got the data of $primary.',
    steps: [
      { text: 'Raise `replicas` to its former value.' },
      {
        text: 'Or start with an empty database:',
        command: DELETE_DATA,
      },
    ],
  },
  {
    id: 'no-primary-to-copy',
    awaitsPeers: true,
    problem: '$POD_NAME has no data. It waits for a primary to copy, or until all servers say that they have none.',
    steps: [
      { text: 'Bring the other servers back:', command: 'kubectl describe pod -l $labels' },
      { text: 'If all volumes were deleted on purpose:', command: 'kubectl delete configmap,pod -l $labels' },
    ],
  },
  {
    id: 'primary-without-patroni',
    problem:
      '$POD_NAME was a standby of $PRIMARY, and waits until that runs Patroni: it would become a second primary. ' +
      'Clients cannot write meanwhile.',
    steps: [
      {
        text: 'If the primary still runs without Patroni, replace it:',
        command: 'kubectl delete pod $PRIMARY',
      },
    ],
  },
  {
    id: 'failover-during-recovery',
    problem: '$POD_NAME is not yet the primary of its database, so Patroni cannot manage it.',
    steps: [{ text: 'Remove `failover` until it is the primary again.' }],
  },
  {
    id: 'etcd-empty-member',
    awaitsPeers: true,
    problem: '$POD_NAME has no data, and does not start: the other servers have no leader, and are not all new.',
    steps: [
      { text: 'Bring the other servers back.' },
      { text: 'If more than half of the volumes are lost, restore a backup.' },
    ],
  },
  {
    id: 'etcd-members-not-listed',
    problem: '$POD_NAME has no data, and cannot list the members: $reason',
    steps: [{ text: 'If the cluster has users, write `rootSecretName`.' }],
  },
  {
    id: 'etcd-cluster-exists',
    problem: '$POD_NAME has an empty data directory. It will not bootstrap, because the cluster already exists.',
    steps: [{ text: 'Write `isFormed: true`, and apply. Then:', command: 'kubectl delete pod $POD_NAME' }],
  },
  {
    id: 'etcd-replacement-waits',
    problem: '$POD_NAME has lost its volume, and replaces itself only while all other servers run.',
    steps: [
      { text: 'Bring the other servers back.' },
      { text: 'Or run `etcdctl member remove`, then `member add --learner`, then `member promote`.' },
    ],
  },
  {
    id: 'etcd-not-a-member',
    problem: '$POD_NAME has no data, and is not a member of the cluster.',
    steps: [{ text: 'In a member, run `etcdctl member add $POD_NAME --learner --peer-urls=$URL`.' }],
  },
];
