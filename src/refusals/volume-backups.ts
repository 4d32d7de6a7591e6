import type { Refusal } from './refusal';

const RUN_AGAIN = 'Then run the backup again.';

/** Refusals of the backups of volumes, of their verification, and of their restore. */
export const VOLUME_BACKUP_REFUSALS: readonly Refusal[] = [
  {
    id: 'volume-backups-restic',
    problem: 'restic has failed on $RESTIC_REPOSITORY. Its own message is in the log above.',
    steps: [
      { text: 'Correct the Bucket, its Secret or the permissions of its key, as that message says.' },
      { text: 'If restic is out of memory, raise the memory limit in the resources of backups or initialData.' },
    ],
  },
  {
    id: 'volume-backups-missing',
    problem: 'There is no repository at $RESTIC_REPOSITORY.',
    steps: [
      { text: 'Write the Bucket, the name and the encryptionSecretName of the workload that has written the backups.' },
      { text: 'For a workload that has no backups yet, leave initialData out.' },
    ],
  },
  {
    id: 'volume-backups-passphrase',
    problem: 'The passphrase does not open $RESTIC_REPOSITORY.',
    steps: [
      {
        text: 'Put the earlier passphrase back into the Secret. To change it, first add the new one with restic key add.',
      },
    ],
  },
  {
    id: 'volume-backups-stranger',
    problem:
      'This pod cannot open the repository for which it is asked. The log of its container volume-backup says more.',
    steps: [{ text: `After a change of the Bucket, wait until the pods have been replaced. ${RUN_AGAIN}` }],
  },
  {
    id: 'volume-backups-silent',
    problem: 'No ready pod behind the Service $SERVICE has answered for these members: $missing.',
    steps: [
      { text: 'Make the pods ready.', command: 'kubectl describe service $SERVICE' },
      { text: 'If a NetworkPolicy selects them, admit the pods of this Job at the port $port.' },
    ],
  },
  {
    id: 'snapshot-not-started',
    problem: 'The container volume-snapshot has not started the command of the backups.',
    steps: [{ text: `Read the state and the log of that container. ${RUN_AGAIN}` }],
  },
  {
    id: 'snapshot-failed',
    problem: 'The command of the backups has ended with the status $status, so nothing is backed up.',
    steps: [{ text: `Correct the command. Its output is in the log above. ${RUN_AGAIN}` }],
  },
  {
    id: 'snapshot-empty',
    problem: 'The command of the backups has written no file with any content, so nothing is backed up.',
    steps: [{ text: 'Let the command write to the directory /backup, and end only when the snapshot is complete.' }],
  },
  {
    id: 'snapshot-disk-full',
    problem: 'The command of the backups was stopped, because the disk of the node is almost full.',
    steps: [{ text: 'Write snapshotStorage in backups. Each pod then has a PVC for its snapshot.' }],
  },
  {
    id: 'immutable-path-missing',
    problem: '$path is in immutablePaths, and does not exist or is a symbolic link, so nothing is backed up.',
    steps: [{ text: 'Write the real path of the files, or let the server create that directory when it starts.' }],
  },
  {
    id: 'files-not-readable',
    problem:
      'restic could not read the files that the log names. The backup has the tag incomplete, and no restore takes it.',
    steps: [{ text: `Make these files readable for the user of the server. ${RUN_AGAIN}` }],
  },
  {
    id: 'volume-not-writable',
    problem: 'The volume at $root is full, or the user of the server cannot write to that directory.',
    steps: [{ text: 'Make room, or write an fsGroup in the securityContext of the pods.' }],
  },
  {
    id: 'volume-half-restored',
    problem: 'The volume at $root has a restore that is not finished, so nothing is backed up.',
    steps: [{ text: 'Write initialData again. The next pod finishes the restore.' }],
  },
  {
    id: 'volume-written-meanwhile',
    problem: 'Another pod has written to the volume during the restore. A restore replaces no data, so it is given up.',
    steps: [{ text: 'To restore, scale the workload to zero, and replace its PVC with an empty one.' }],
  },
  {
    id: 'volume-backup-not-found',
    problem: '$RESTIC_REPOSITORY has no such backup of the member $ordinal.',
    steps: [{ text: 'List the backups with restic snapshots, and correct the time or the namespace in initialData.' }],
  },
  {
    id: 'volume-backup-owners',
    problem: '$RESTIC_REPOSITORY has backups of several namespaces: $other.',
    steps: [{ text: 'Write one of them as the namespace in initialData.' }],
  },
  {
    id: 'volume-backup-in-doubt',
    problem:
      'The newest backup, of $newest, may be of a volume that had been emptied. The backup of $other is of another volume, or more than twice as large.',
    steps: [{ text: 'Write one of these two times as the time in initialData.' }],
  },
  {
    id: 'volume-backup-members',
    problem: 'The backups are of $members members with data of their own, and this workload has only $REPLICAS.',
    steps: [{ text: 'Write replicas: $members, and scale down after the restore.' }],
  },
  {
    id: 'volume-backup-elsewhere',
    problem: 'The backup has $path, and no PVC is mounted there.',
    steps: [{ text: 'Mount the PVCs at the paths at which the workload of the backups had them.' }],
  },
];
