import type { Refusal } from './refusal';

const DROP_SLOT = `kubectl exec $pod -c postgresql -- psql -U postgres -c "SELECT pg_drop_replication_slot('$slot')"`;

const DELETE_POD = 'kubectl delete pod $POD_NAME';

export const STALLED_VOLUME = 'volume-stalled';

/** Refusals of servers whose settings do not fit their volume or their node. */
export const SERVER_REFUSALS: readonly Refusal[] = [
  {
    id: 'volume-full',
    problem: 'The volume of this server is full, so it cannot write.',
    steps: [{ text: 'Grow its PVC: write the present size in `initialStorage`, and a larger one in `storage`.' }],
  },
  {
    id: STALLED_VOLUME,
    problem:
      'The volume of this server has stopped taking writes, without an error. The server is no copy of the data.',
    steps: [
      {
        text: 'Repair the storage, or restart the node. The server returns by itself when the volume answers. If the volume is lost, replace it as the page "On call" says.',
      },
    ],
  },
  {
    id: 'server-hangs',
    problem: 'This server has made no progress for 24 seconds although its volume answers, so it was killed.',
    steps: [],
    endsByItself: true,
  },
  {
    id: 'pod-without-zone',
    problem: 'This pod has no label $zone_label, so the server does not know its zone.',
    steps: [
      {
        text: 'Label the node. Before Kubernetes 1.35, also write zones: Zones.fromNode(). Then:',
        command: DELETE_POD,
      },
    ],
  },
  {
    id: 'node-not-read',
    problem: 'Cannot read the node $NODE_NAME, so the server does not know its zone.',
    steps: [{ text: 'Apply the ClusterRole and its binding, and let this pod reach the API server.' }],
  },
  {
    id: 'rights-missing',
    problem:
      'The API server forbids a request that Patroni needs, so the Role or the RoleBinding $scope is missing or changed.',
    steps: [
      {
        text: 'Apply the manifests again, and restart no other server until then. If only the RoleBinding is missing:',
        command: 'kubectl create rolebinding $scope --role=$scope --serviceaccount=$account',
      },
    ],
  },
  {
    id: 'node-without-zone',
    problem: 'The node $NODE_NAME has no label $zone_label, so the server does not know its zone.',
    steps: [{ text: 'Label the node, or leave zones out.' }],
  },
  {
    id: 'postgresql-other-release',
    problem: 'There is a database of PostgreSQL $other_release in $other.',
    steps: [
      { text: 'If the primary has been upgraded, start it. This standby then copies it by itself.' },
      { text: 'Otherwise write that release in upgradeFrom, or go back to it. Then delete this pod.' },
    ],
  },
  {
    id: 'postgresql-not-standalone',
    problem: 'This server is not the primary of its database yet.',
    steps: [{ text: 'Remove standalone until it is, and delete this pod.' }],
  },
  {
    id: 'upgrade-failed',
    problem: 'The upgrade has failed, and the old release goes on.',
    steps: [{ text: 'Read the reason:', command: 'kubectl logs $NAME-0 -c upgrade' }],
  },
  {
    id: 'failover-upgrade-failed',
    problem: 'The upgrade has failed on $upgrader, and the old release goes on.',
    steps: [
      { text: 'Read the reason:', command: 'kubectl logs $upgrader -c postgresql' },
      { text: 'Fix the cause. Then try again:', command: 'kubectl delete pod $upgrader' },
    ],
  },
  {
    id: 'failover-upgrade-taken-back',
    problem: 'This database went back from an upgrade.',
    steps: [
      { text: 'To try again:', command: 'kubectl annotate configmap $NAME-config cdk8s-stateful/before-upgrade-' },
    ],
  },
  {
    id: 'patroni-not-copied',
    problem: 'Patroni cannot be copied from its image: $why. This server does not start, and its data are untouched.',
    steps: [
      {
        text:
          'Write an image with Patroni 4.1 and glibc 2.33, or later ones, in `failover.patroniImage`. ' +
          'Then delete this pod.',
      },
      {
        text:
          'For a first try without failover, create a database under another name, with `replicas: 1`, and ' +
          '`standalone: true` in the options of the engine.',
      },
    ],
  },
  {
    id: 'upgrade-without-room',
    problem: 'The copy needs $needed_mib MiB, and the volume has $free_mib MiB free.',
    steps: [{ text: 'Grow the PVCs. Then:', command: DELETE_POD }],
  },
  {
    id: 'cassandra-without-rack',
    problem: 'The other servers are in racks, and this one does not know its zone.',
    steps: [{ text: 'Write zones again. Then:', command: DELETE_POD }],
  },
  {
    id: 'cassandra-volume-full',
    problem: 'This server waits, because its volume is full.',
    steps: [{ text: 'Grow the PVC, or delete directories called snapshots.' }],
  },
  {
    id: 'cassandra-rows-without-member',
    problem: 'All other servers are new, and this one never finished joining, but has rows. They may be the last copy.',
    steps: [{ text: 'Copy $storage/data out of this pod. Then delete its PVC and the pod, and restore a backup.' }],
  },
  {
    id: 'kafka-controllers-changed',
    problem: 'This cluster has $known_controllers controllers, and was started with $CONTROLLERS. Their number stays.',
    steps: [
      { text: 'Go back to the number of replicas that it had. Then:', command: DELETE_POD },
      { text: 'Or make a new cluster, and copy the data with MirrorMaker.' },
    ],
  },
  {
    id: 'kafka-password',
    problem:
      'The password has a comma, a line end, or a character that is not in ASCII, and Kafka would read another one.',
    steps: [{ text: 'Write a new one into the Secret. Then:', command: DELETE_POD }],
  },
  {
    id: 'kafka-without-administrator',
    problem: 'This Kafka has run without passwords, and has no user admin. With passwords, nobody could log in.',
    steps: [
      {
        text: 'Write `authentication: false` in the options of the engine, and apply that. `plan` has the steps that add passwords later.',
      },
    ],
  },
  {
    id: 'parameter-rejected',
    problem: 'PostgreSQL rejects a parameter, and runs with its former value or its default: $reasons',
    steps: [{ text: 'Correct or remove it in the parameters of the engine, and apply that. No restart is needed.' }],
    keepsServing: true,
  },
  {
    id: 'parameter-overridden',
    problem: 'ALTER SYSTEM has set $overridden on this server, so the value in the parameters has no effect.',
    steps: [
      {
        text: 'Write the same value in the parameters of the engine, or remove the setting of this server:',
        command: "kubectl exec $pod -c postgresql -- psql -U postgres -c 'ALTER SYSTEM RESET $overridden'",
      },
    ],
    keepsServing: true,
  },
  {
    id: 'certificate-unusable',
    problem:
      'The Secret with the certificate cannot be used: $fault. The server keeps its last files, which work until they expire, but a new pod would get these.',
    steps: [
      {
        text: 'Write a valid tls.crt, its tls.key and the ca.crt of its issuer into the Secret, in one change. Replace no pod until then.',
      },
    ],
    keepsServing: true,
    summary: 'has no usable certificate in its Secret',
  },
  {
    id: 'server-not-started',
    problem: 'PostgreSQL does not start, and Patroni tries again. Its last error: $error',
    steps: [
      { text: 'If a change has caused that, correct or revert the change, and apply that. Then:', command: DELETE_POD },
      {
        text: 'If the data of this standby are damaged, and another server is the primary, delete them and copy the primary:',
        command: 'kubectl exec $POD_NAME -c postgresql -- patronictl reinit $scope $POD_NAME --force',
      },
    ],
  },
  {
    id: 'session-blocks',
    problem:
      'Queries wait for a lock of the session $pid of the role $role. Its transaction began at $since, and it is $state.',
    steps: [
      {
        text: 'Let its owner end the transaction. Or end the session, which rolls its transaction back:',
        command: "kubectl exec $POD_NAME -c postgresql -- psql -U postgres -c 'SELECT pg_terminate_backend($pid)'",
      },
    ],
    keepsServing: true,
    summary: 'has a session that blocks others',
  },
  {
    id: 'slot-behind',
    problem: 'The logical slot $slot has used over half of the WAL that it may keep. At the limit, it is lost.',
    steps: [
      { text: 'Start or repair its subscriber. For more time, grow the PVCs, or raise your max_slot_wal_keep_size.' },
      { text: 'If no subscriber needs the slot any more, drop it:', command: DROP_SLOT },
    ],
    keepsServing: true,
    summary: 'has a logical slot that is far behind',
  },
  {
    id: 'slot-lost',
    problem: 'The logical slot $slot is lost, so its subscriber gets no more changes.',
    steps: [
      { text: 'Drop the slot:', command: DROP_SLOT },
      { text: 'Let the subscriber create a new slot, and copy all data again: it has missed changes.' },
    ],
    keepsServing: true,
    summary: 'has lost a logical slot',
  },
  {
    id: 'kafka-copies-away',
    problem:
      'This server has no data, and would lead $topic-$partition. It waits to compare the copies of: $unreachable.',
    steps: [
      { text: 'Start those servers.' },
      {
        text: 'Or elect the first copy that runs, which deletes what only the others have:',
        command: 'kubectl exec $POD_NAME -- touch /tmp/elect',
      },
    ],
  },
  {
    id: 'zookeeper-grown',
    problem: 'This server is one of $known_size, and was started as one of $size. An ensemble does not grow.',
    steps: [
      { text: 'Go back to $known_size replicas. Then:', command: DELETE_POD },
      { text: 'Or make a new ensemble of $size, and copy the data.' },
    ],
  },
  {
    id: 'zookeeper-log-lost',
    problem: 'This server has snapshots, but its transaction log is lost: it would vote without its last writes.',
    steps: [
      { text: 'If the others have a leader, delete the PVCs data-$POD_NAME and datalog-$POD_NAME, and this pod.' },
      { text: 'To start from the snapshots instead, create the file $log/initialize.' },
    ],
  },
];
