import type { Refusal } from './refusal';

const NOT_FOLLOWING = { keepsServing: true, summary: 'does not follow its source' } as const;
const WAITING = { keepsServing: true, summary: 'waits in a takeover' } as const;
const COPY_ANEW = 'To copy the source anew, add a follower with another name, and remove this one.';

/** Refusals of a PostgreSQL that follows another, and of a takeover. */
export const FOLLOWER_REFUSALS: readonly Refusal[] = [
  {
    id: 'follower-source-unreachable',
    problem: 'This follower cannot read its source $source. $error',
    steps: [
      { text: 'Bring the source back, and apply its manifests, which admit the follower and share the passwords.' },
      {
        text: 'If the source is lost for good, write takeover: Takeover.AFTER_LOSS. The writes that the follower lacks are lost.',
      },
    ],
    ...NOT_FOLLOWING,
  },
  {
    id: 'follower-other-data',
    problem: 'This database has other data than $source, so it cannot follow it. It keeps its data and its role.',
    steps: [{ text: 'If it has never been a follower, remove follows.' }, { text: COPY_ANEW }],
    ...NOT_FOLLOWING,
  },
  {
    id: 'follower-history-unknown',
    problem: 'This follower finds no history to follow in $source. $error',
    steps: [
      { text: 'If there are several histories, write the history of the source in Source.backups.' },
      { text: 'Otherwise wait for the first backup of the source, or correct the Bucket and the name.' },
    ],
    ...NOT_FOLLOWING,
  },
  {
    id: 'follower-history-ended',
    problem:
      'The source has begun another history in $source, as it does after a restore or an upgrade. This follower keeps its data.',
    steps: [{ text: COPY_ANEW }],
    ...NOT_FOLLOWING,
  },
  {
    id: 'follower-stalled',
    problem: 'This follower no longer replays the WAL of $source.',
    steps: [
      {
        text: 'Read the log of the server. A parameter such as max_connections has to be at least as high as in the source.',
        command: 'kubectl logs $POD_NAME -c postgresql --tail=20',
      },
      { text: COPY_ANEW },
    ],
    ...NOT_FOLLOWING,
  },
  {
    id: 'takeover-awaits-follower',
    problem:
      'This database goes on taking writes until $source asks to take over, has nearly all of them, and all servers of both replicate.',
    steps: [{ text: 'Apply the manifests of that database too, and make the pods of both ready.' }],
    ...WAITING,
  },
  {
    id: 'takeover-awaits-archive',
    problem:
      'This database goes on taking writes until all its servers replicate, and its own bucket has its WAL. $error',
    steps: [{ text: 'Repair its backups, and make its pods ready.' }],
    ...WAITING,
  },
  {
    id: 'takeover-awaits-source',
    problem:
      'This follower is not promoted until $source has stopped its writes, and each server here has all of them.',
    steps: [
      { text: 'Let the source follow this database, and make the pods of both ready.' },
      {
        text: 'If the source is lost for good, write takeover: Takeover.AFTER_LOSS. The writes that the follower lacks are lost.',
      },
    ],
    ...WAITING,
  },
  {
    id: 'takeover-source-writes',
    problem: 'This follower is not promoted, because $source may still take writes. There would be two primaries.',
    steps: [
      { text: 'If the source works, let it follow this database. That loses no write.' },
      { text: 'Otherwise stop all its servers.' },
    ],
    ...WAITING,
  },
  {
    id: 'takeover-awaits-replay',
    problem: 'This follower is not promoted until it has replayed the WAL in $source.',
    steps: [
      {
        text: 'Read the log of the server. If the replay is paused, raise the parameter that it names.',
        command: 'kubectl logs $POD_NAME -c postgresql --tail=20',
      },
      {
        text: 'If the bucket lacks a segment, take the key of that bucket away. The follower is then promoted without the later writes.',
      },
    ],
    ...WAITING,
  },
  {
    id: 'takeover-without-data',
    problem: 'The program has a takeover, and this database has no data with which it could take over.',
    steps: [
      {
        text: 'If it has been promoted before and has lost its volumes, replace takeover and follows by initialData with its own backups.',
      },
      { text: 'If it is new, remove takeover until it has copied its source.' },
    ],
  },
];
