import type { Refusal, RefusalStep } from './refusal';

const PROBLEM =
  'The volume has data of another workload in $other. This server does not start, and has not changed them.';

const GO_BACK: RefusalStep = {
  text:
    'To go back instead, remove this StatefulSet but keep its PVCs, and run the former workload again. ' +
    'For a Bitnami release, `cdk8s-stateful adopt` then prints the steps that move it.',
};

const NEW_DATABASE: RefusalStep = {
  text:
    'Or, for a new database, write another `name` and leave `claim` out, so that it gets new PVCs. PostgreSQL, MySQL, ' +
    'MariaDB and MongoDB can copy the former workload with `initialData: InitialData.fromServer`.',
};

/** Refusals of servers whose volume has the data of another workload. */
export const OTHER_DATA_REFUSALS: readonly Refusal[] = [
  { id: 'other-data', problem: PROBLEM, steps: [GO_BACK, NEW_DATABASE] },
  {
    id: 'mysql-other-data',
    problem: PROBLEM,
    steps: [
      {
        text:
          'To open the data in place, take a snapshot of the volume. Write `replicas: 1`, and in the options of the engine ' +
          "the `version` that wrote the data, `asynchronous: true` and `configuration: { datadir: '$other' }`. If the " +
          'server was not asynchronous, also write `podManagementPolicy: PodManagementPolicy.PARALLEL` (from cdk8s-plus). ' +
          'Root and the declared users get the passwords of their Secrets. Apply that. Then:',
        command: 'kubectl delete pod $POD_NAME',
      },
      GO_BACK,
      NEW_DATABASE,
    ],
  },
  {
    id: 'valkey-snapshot-only',
    problem:
      'The volume has the snapshot $snapshot, and no append-only file. This server does not start, because it would ' +
      'ignore the snapshot and later overwrite it.',
    steps: [
      {
        text:
          "To load the snapshot, write `configuration: { appendonly: 'no' }` in the options of the engine. A crash then " +
          'loses the writes since the last snapshot; `plan` prints the steps when you remove that setting. Apply it. Then:',
        command: 'kubectl delete pod $own_pod',
      },
      GO_BACK,
    ],
  },
];
