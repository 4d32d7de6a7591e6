/** Lines in the logs of known servers that name the cause of a failure. */
import { anyOf } from '../../base/patterns';
import { ENGINES } from '../../images/servers';
import type { Sentence } from '../../manifest/diagnostic';
import { linear } from '../../manifest/linear';

/** The words of PostgreSQL, MySQL and MariaDB, Valkey, MongoDB, the search engines, Kafka and etcd. */
export const WRONG_SETTING = new RegExp(
  [
    '(?:invalid value for|unrecognized configuration|outside the valid range for) parameter',
    'unknown variable',
    'FATAL CONFIG FILE ERROR',
    'unrecognised option',
    'unknown setting',
    'ConfigException',
    'flag provided but not defined',
  ].join('|'),
);

/** RabbitMQ, MinIO, etcd, the search engines, Galera, Consul, ZooKeeper, Kafka, NATS and CockroachDB without their peers. */
export const WAITS_FOR_PEERS = anyOf(
  /timeout_waiting_for_(?:tables|leader|khepri)|Waiting for (?:Mnesia tables|Khepri leader)/,
  /Waiting for (?:a minimum of \d+|all other servers|at ?least \d+ remote servers|the first server)/,
  /failed to publish local member to cluster through raft|etcdserver: (?:no leader|publish error)/,
  /(?:master|cluster-manager) not discovered (?:or elected )?yet|(?:Master|ClusterManager)NotDiscoveredException|not enough master nodes/,
  /failed to reach primary view/,
  /No cluster leader/,
  /Cannot open channel to \d+ at election address/,
  /[Uu]nable to register with the controller quorum/,
  /JetStream (?:has not established contact with a meta leader|cluster no metadata leader)|Waiting for routing to be established/,
  /unable to contact the other nodes/,
);

export interface FatalLine {
  readonly pattern: RegExp;
  /** Completes "the server". */
  readonly cause: Sentence;
  readonly remedy: Sentence;
}

/** The errors that the tables of images quote for a missing variable. */
const MISSING_VARIABLE = ENGINES.flatMap(({ images = [] }) => images)
  .flatMap((image) => [image, ...Object.values(image.since ?? {})])
  .flatMap(({ requires = [] }) => requires)
  .map(({ error }) => new RegExp(error.replace(/[^\w ]/g, '.')));

/** A server ends with these. They count in a pasted log, and in the status of a container. */
export const FATAL_LINES: readonly FatalLine[] = [
  {
    pattern: /Upgrade after a crash is not supported|Upgrade is not supported after a crash/,
    cause: 'cannot recover the log that an older version has left',
    remedy: 'start the old version again, stop it cleanly, and then upgrade; do not delete the log',
  },
  {
    pattern: anyOf(
      /database files are incompatible with server/,
      /Unsupported redo log format|Invalid MySQL server (?:down|up)grade/,
      /Wrong mongod version|[Ii]nvalid featureCompatibilityVersion/,
      /Can't handle RDB format version|cluster cannot be downgraded/,
      /cannot (?:down|up)grade a node from version/,
      /is incompatible with your current engine version/,
    ),
    cause: 'cannot read the data of another version',
    remedy: 'go back to the version that wrote the data; then upgrade in the steps that it supports, or by a dump',
  },
  {
    pattern: /Saved cluster name .{1,200} != configured name|InconsistentClusterIdException|Invalid cluster\.id/,
    cause: 'has the data of a cluster with another name or id',
    remedy: 'write the name or id that the data have',
  },
  {
    pattern: /data directory \S+ has (?:wrong ownership|invalid permissions|group or world access)/,
    cause: 'refuses the owner or the mode of its data directory',
    remedy: 'write the runAsUser that owns the directory, and give it the mode 0700 in an init container',
  },
  {
    pattern: /It contains a lost\+found directory|--initialize specified but the data directory has files/,
    cause: 'does not create a database in a directory that is not empty',
    remedy: 'if the volume is new, put the data into a directory below the mount, for example with subPath',
  },
  {
    pattern: /vm\.max_map_count \[\d+\] is too low/,
    cause: 'needs a higher vm.max_map_count than its node has',
    remedy: 'run sysctl -w vm.max_map_count=262144 on the node, or in a privileged init container',
  },
  {
    // The words of initdb for SIGBUS: wait_result_to_str in PostgreSQL's src/common/wait_error.c.
    pattern: anyOf(
      /bootstrap script \.\.\. .{0,200}Bus error/,
      /child process (?:exited with exit code 135|was terminated by signal 7)\b/,
    ),
    cause: 'ends with a bus error in initdb, as it does if the node has huge pages that the pod may not use',
    remedy:
      'set huge_pages=off for the server and for initdb, which takes -c from PostgreSQL 16 on;' +
      ' or give the container a limit of hugepages-2Mi',
  },
  {
    // https://jira.mongodb.org/browse/SERVER-121912
    pattern: /MongoDB cannot start: Linux kernel version/,
    cause: 'refuses the kernel of its node: the allocator of this MongoDB fails on Linux 6.19 and later',
    remedy: 'set the variable GLIBC_TUNABLES=glibc.pthread.rseq=1 in its container, or use a node with an older kernel',
  },
  {
    pattern: anyOf(...MISSING_VARIABLE),
    cause: 'lacks a variable for its first start, such as a password',
    remedy: 'if it had data, look for their volume first; otherwise add the variable that the log names',
  },
  {
    // The other words of WRONG_SETTING also come from clients and sessions, which do not end the server.
    pattern: anyOf(
      /\[ERROR\].{0,80}unknown (?:variable|option) '/,
      /FATAL CONFIG FILE ERROR/,
      /FATAL: +configuration file \S+ contains errors/,
    ),
    cause: 'refuses a setting',
    remedy: 'remove or correct the setting that the log names: this release may have dropped it',
  },
];

export interface LogLine extends Omit<FatalLine, 'cause'> {
  /** Completes "a pod". */
  readonly which: Sentence;
}

/** The lines that count in a pasted log, also of a server that keeps running. */
export const LOG_LINES: readonly LogLine[] = [
  {
    // The C library writes a capital. The kubelet and the runtimes, whose errors are about the node, do not.
    pattern: /^(?!.*(?:shared memory|inotify|\bWarning )).*No space left on device/,
    which: 'whose volume is full',
    remedy: 'raise spec.resources.requests.storage of its PVC; delete no files of a database by hand',
  },
  ...FATAL_LINES.map(({ cause, ...line }) => ({ ...line, which: `whose server ${cause}` })),
  {
    // PostgreSQL, MySQL and MongoDB.
    pattern: anyOf(
      /from WAL stream: .{0,20}requested WAL segment \w+ has already been removed/,
      /the (?:source|master) purged required binary logs/,
      /[Tt]oo stale to catch up/,
    ),
    which: 'whose server needs a log that its primary has deleted',
    remedy: 'rebuild this replica from a new copy of the primary, and let the primary keep more of its log',
  },
  {
    // The flag S marks a replica: https://valkey.io/commands/client-list/
    pattern: linear(/flags=S .{0,600}overcoming of output buffer limits/),
    which: 'whose server drops a replica, because the writes overflow its buffer',
    remedy: 'raise client-output-buffer-limit for replicas, and leave memory for it',
  },
];
