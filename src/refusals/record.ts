import type { Refusal, RefusalStep } from './refusal';

const RESTORE: RefusalStep = {
  text:
    'Bring the volume back, or add `initialData` from the backups to the database and apply (if it has that already, first delete its Jobs ' +
    '`restore` and `record`). Then:',
  command: 'kubectl delete pod -l $server_labels',
};

const START_EMPTY: RefusalStep = {
  text: 'Or give up the data. An empty database starts within five minutes:',
  command: 'kubectl annotate pod -l $server_labels cdk8s-stateful/start-empty=true',
};

/** Refusals that rest on the record outside of the volumes. */
export const RECORD_REFUSALS: readonly Refusal[] = [
  {
    id: 'data-lost',
    problem: 'This database has existed since $FOUNDED_AT, but the volume is empty. The server accepts no connections.',
    steps: [RESTORE, START_EMPTY],
  },
  {
    id: 'nobody-to-join',
    problem: 'This database has existed since $FOUNDED_AT, but the volume is empty, and no other server is ready.',
    steps: [{ text: 'If most servers still have their data, start them: this one then joins.' }, RESTORE, START_EMPTY],
  },
  {
    id: 'record-missing',
    problem: 'The bootstrap marker of $scope is missing. It keeps servers that lose all volumes from starting empty.',
    steps: [
      {
        text: 'Delete the Job that writes it, and then apply the manifests again:',
        command: 'kubectl delete job -l app.kubernetes.io/instance=$scope-record',
      },
    ],
  },
  {
    id: 'record-not-written',
    problem: 'Cannot write the ConfigMap $RECORD. Until then, servers that lose all volumes start empty.',
    steps: [{ text: 'Apply the Role $RECORD and its binding, and let this pod reach the API server.' }],
  },
];
