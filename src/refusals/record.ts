import type { Refusal } from './refusal';

/** Refusals that rest on the record outside of the volumes. */
export const RECORD_REFUSALS: readonly Refusal[] = [
  {
    id: 'data-lost',
    problem: 'This database has existed since $FOUNDED_AT, but the volume is empty. The server stays closed.',
    steps: [
      { text: 'Add `restore` to the program and apply it, or bring the volume back.' },
      {
        text: 'Or give up the data, and start with an empty database:',
        command: 'kubectl annotate pod -l $server_labels cdk8s-stateful/start-empty=true',
      },
    ],
  },
];
