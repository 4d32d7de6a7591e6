import type { Refusal } from './refusal';

/** Refusals of the continuous backups of PostgreSQL. A restore reads a corrected `initialData` within minutes. */
export const CONTINUOUS_REFUSALS: readonly Refusal[] = [
  {
    id: 'pgbackrest-not-copied',
    problem: 'This image has no pgbackrest on its PATH, so there can be no continuous backups.',
    steps: [{ text: 'Write a mirror of the default image in failover.patroniImage, or leave that out.' }],
  },
  {
    id: 'continuous-bucket-unreadable',
    problem: 'Cannot list $place, so it is not known which backups exist. The log has the answer of the store.',
    steps: [{ text: 'Correct the Bucket, its Secret, its CA or the permissions of its key. The pod tries again.' }],
  },
  {
    id: 'continuous-backup-fails',
    problem: 'The backup or the WAL of $NAME does not reach the bucket. WAL stays on all volumes until it does.',
    steps: [
      {
        text: 'Read the answer of the store, and correct the Bucket, its Secret or the permissions of its key:',
        command: 'kubectl logs service/$NAME-read-write -c postgresql --tail=100',
      },
    ],
  },
  {
    id: 'continuous-backup-aborted',
    problem: 'The last backup of $NAME has failed, and a restore needs an earlier backup. The error: $error',
    steps: [
      {
        text: 'Find the cause in the log of the primary, and remove it:',
        command: 'kubectl logs service/$NAME-read-write -c postgresql --tail=100',
      },
      { text: 'Take a backup, or wait for the next. This report ends when a backup succeeds.' },
    ],
    keepsServing: true,
    summary: 'has failed its last backup',
  },
  {
    id: 'continuous-backup-needed',
    problem: 'The bucket lacks $lacking, so the latest writes cannot be restored. The primary is taking a backup.',
    steps: [{ text: 'Wait for it. If files were deleted, remove the cause, such as a lifecycle rule of the bucket.' }],
    endsByItself: true,
  },
  {
    id: 'continuous-volume-full',
    problem: 'The volume of this server is full, and has WAL that the bucket has not taken.',
    steps: [
      {
        text: 'Read the answer of the store, and correct the Bucket, its Secret or its key. The server then recovers:',
        command: 'kubectl logs $POD_NAME -c postgresql --tail=100',
      },
      { text: 'Or grow its PVC: write the present size in `initialStorage`, and a larger one in `storage`.' },
    ],
  },
  {
    id: 'continuous-backups-exist',
    problem: 'The volume is empty, but $place has backups, which this start would hide. The log lists them.',
    steps: [
      {
        text: 'To restore them, write initialData: InitialData.fromBackups(bucket), without an earlier time or source.',
      },
      { text: 'If they are of another database with this name, give this one a path of its own in the Bucket.' },
      {
        text: 'Or start without them. They stay in the bucket:',
        command: 'kubectl annotate pod $POD_NAME cdk8s-stateful/start-empty=true',
      },
    ],
  },
  {
    id: 'continuous-backup-missing',
    problem: '$place has no continuous backup to reach $POINT_IN_TIME from. The log lists its histories.',
    steps: [
      { text: 'Correct the bucket, name, history or time in initialData. The time has to be after a backup.' },
      {
        text: 'If the bucket has only dumps under that name, write one as file, or import it with InitialData.fromDump.',
      },
      { text: 'To start with an empty database, remove initialData.' },
    ],
  },
  {
    id: 'continuous-histories-differ',
    problem: 'The last history in the bucket may be that of a copy, or lack a backup. The log has the times of each.',
    steps: [{ text: 'Write the one that you want as history in initialData: $names' }],
  },
  {
    id: 'continuous-other-image',
    problem: 'The backup needs $needed, and the image has $present.',
    steps: [{ text: 'Restore with the version and the image of the source, without upgradeFrom. Upgrade afterwards.' }],
  },
  {
    id: 'continuous-restore-fails',
    problem: 'The history $history cannot be restored. The log has the reason.',
    steps: [
      { text: 'If the store was down, wait: a restore tries again. If the volume is full, grow it.' },
      { text: 'If it cannot be decrypted, write the encryptionSecretName with the passphrase of that history.' },
      { text: 'If a file is damaged, put back an intact version, or write a time before it in initialData.' },
    ],
  },
  {
    id: 'continuous-wal-incomplete',
    problem: 'The WAL of $history does not reach $POINT_IN_TIME. Its last transaction: $last_transaction.',
    steps: [
      { text: 'If the source still runs, wait: its WAL arrives within a minute. Put back a missing segment.' },
      { text: 'If nothing was committed after the time in initialData, leave it out.' },
      { text: 'To give up all later writes, write exactly the time of that transaction.' },
    ],
  },
];
