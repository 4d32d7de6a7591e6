import type { Refusal } from './refusal';

export const BACKUP_REFUSALS: readonly Refusal[] = [
  {
    id: 'backup-claim-full',
    problem: 'The volume at $full is full, so $NAME has no new backup. The earlier ones stay.',
    steps: [
      { text: 'Grow that PVC, or lower keep in backups: the next run first deletes the surplus, and then writes.' },
      { text: 'Backups of another history are never deleted. Remove those that you no longer need.' },
      { text: 'A dump for a bucket is on the disk of the node. If that is too small, give backups a scratchClaim.' },
    ],
  },
  {
    id: 'backup-not-written',
    problem: 'The backup of $NAME has left no file for the bucket.',
    steps: [{ text: 'Let your engine write a file such as $FOLDER/$NAME-20260102T030000Z.gz, with the time in UTC.' }],
  },
  {
    id: 'backup-not-expired',
    problem: 'The new backup of $NAME is in the bucket, but old ones cannot expire. The log has the reason.',
    steps: [
      { text: 'Allow the key to read and delete objects in $STORE. An object lock has to end within the retention.' },
      { text: 'Or leave retention out, and give the bucket a lifecycle rule that deletes.' },
    ],
  },
  {
    id: 'entry-missing',
    problem: 'The Secret or ConfigMap in the option $option does not exist, or its entry $entry is missing or empty.',
    steps: [{ text: 'Create it with that entry. If the Job has failed by then, delete the Job, and apply again.' }],
  },
  {
    id: 'backup-encrypted',
    problem: '$FILE is encrypted, and the Job has no passphrase.',
    steps: [{ text: 'Write the encryptionSecretName of the backups in initialData, too.' }],
  },
  {
    id: 'backup-not-encrypted',
    problem: '$FILE is not encrypted, although the Job has a passphrase. Anybody with the key could have written it.',
    steps: [
      { text: 'If it is from before you turned encryption on, leave encryptionSecretName out of initialData.' },
      { text: 'For a verification, take a new backup.' },
    ],
  },
  {
    id: 'backup-before-restore',
    problem: 'The restore of $NAME is not complete. A backup of it would count as the newest one.',
    steps: [
      {
        text: 'Wait for the restore. Its log says how far it is:',
        command: 'kubectl logs --all-containers --selector app.kubernetes.io/instance=$NAME-restore',
      },
    ],
  },
  {
    id: 'backup-missing',
    problem: 'There is no backup $wanted in $place. The log lists the files there.',
    steps: [
      { text: 'Correct the bucket, the PVC or the file. For the backups of another database, write its name.' },
      { text: 'To start with an empty database, remove initialData or restore.' },
    ],
  },
  {
    id: 'backup-damaged',
    problem: '$FILE is incomplete or damaged, or is not a backup that this server can read.',
    steps: [
      { text: 'To restore, write an earlier backup in the option file.' },
      { text: 'For a dump of another tool, write InitialData.fromDump.' },
    ],
  },
  {
    id: 'backup-histories-differ',
    problem: 'The newest backup, $newest, may be of a server that started empty: it does not continue $earlier.',
    steps: [
      { text: 'Write the one that you want in the option file, or a time from before the data was lost.' },
      { text: 'If the database began anew on purpose, move the earlier backups to another directory.' },
    ],
  },
  {
    id: 'backup-owners-differ',
    problem: 'Databases with the same name in several namespaces have backups here. The log has the newest of each.',
    steps: [
      { text: 'Write the namespace that you want in initialData.' },
      { text: 'Backups from before 1.4.0 have no namespace: write one of them in the option file.' },
      { text: 'Then give each database a path of its own.' },
    ],
  },
  {
    id: 'backup-writers-alternate',
    problem: 'Two databases with one name have written backups here in turns. Their newest are $newest and $other.',
    steps: [{ text: 'Write the one that you want in the option file. Then give each database a path of its own.' }],
  },
  {
    id: 'backup-not-restorable',
    problem: '$FILE failed its verification in a scratch server. The log has the reason.',
    steps: [
      {
        text: 'Keep the earlier backups, remove the cause, and take a new one:',
        command: 'kubectl create job --from=cronjob/$NAME-backup $NAME-backup-now',
      },
    ],
  },
  {
    id: 'restore-target-has-data',
    problem: '$NAME has data. Restore $FILE to a new database: under another name, whose PVCs are empty.',
    steps: [{ text: 'If $NAME has the data that you want, remove initialData or restore. Nothing was changed.' }],
  },
  {
    id: 'archive-no-base-backup',
    problem: 'There is no base backup of $source_name from before $wanted.',
    steps: [{ text: 'Write a later time or another name in initialData, or restore a dump.' }],
  },
  {
    id: 'archive-histories-differ',
    problem: 'The archive has several histories of $source_name. The newest may be of a server that started empty.',
    steps: [
      { text: 'Write a time from before the data was lost in initialData.' },
      { text: 'To replay the newest history, move the other directories of that database out of the archive.' },
    ],
  },
  {
    id: 'archive-writers-alternate',
    problem:
      'Two databases called $source_name have written to this archive, so $base may lead to the data of the other.',
    steps: [
      { text: 'If the other database has a directory of its own in the archive, move that elsewhere.' },
      { text: 'Otherwise restore a dump.' },
    ],
  },
  {
    id: 'archive-incomplete',
    problem: 'The archive cannot be replayed up to $POINT_IN_TIME. The log has the last transaction.',
    steps: [
      { text: 'If the source still runs, wait until it has archived its WAL. Put back a missing or damaged segment.' },
      { text: 'To give up all later writes, write the exact time of that transaction in initialData.' },
      { text: 'To replay a whole archive, leave the time out.' },
    ],
  },
];
