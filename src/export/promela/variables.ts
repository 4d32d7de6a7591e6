import { type Model, SET_FIELDS, varies } from './model';
import { when } from './text';
import * as f from '../../cluster/fields';

/** Constants, and names for integers. */
export function constants({ problem, claimsGo }: Model): string {
  return `
#define SLOTS ${problem.slots}
${when(
  problem.claims > 0,
  `/* claims of each ordinal: the claims of ordinal p are numbered from p * CLAIMS on */
#define CLAIMS ${problem.claims}`,
)}

/* phases of a pod */
#define ABSENT ${f.ABSENT}
#define PENDING ${f.PENDING}   /* without a node */
#define SCHEDULED ${f.SCHEDULED}   /* with a node, but its containers do not run yet */
#define RUNNING ${f.RUNNING}
#define FAILED ${f.FAILED}

${when(
  problem.claims > 0,
  `/* states of a claim */
#define CLAIM_ABSENT ${f.CLAIM_ABSENT}
#define CLAIM_PENDING ${f.CLAIM_PENDING}
#define CLAIM_BOUND ${f.CLAIM_BOUND}
`,
)}
${when(
  claimsGo,
  `/* the owner of a claim */
#define OWNER_NONE ${f.OWNER_NONE}
#define OWNER_SET ${f.OWNER_SET}
#define OWNER_POD ${f.OWNER_POD}   /* the current pod of this ordinal */
#define OWNER_GONE ${f.OWNER_GONE}   /* an earlier pod of this name */
${when(problem.staleCaches, `#define OWNER_UNSEEN ${f.OWNER_UNSEEN}   /* the same, while the cache still shows that pod */`)}
`,
)}
/* the outcome of a part of a sync */
#define GO 0     /* the sync continues */
#define EXIT 1   /* the sync ends without an error */
#define ERROR 2  /* the sync fails */
#define CUT 3    /* the controller restarted at this write */

/* the API server's answers to a write */
#define DONE 0
#define ALREADY_EXISTS 1
#define NOT_FOUND 2
#define REFUSED 3
`;
}

function setVariable(model: Model, name: string, field: number): string {
  return varies(model, field) ? `byte ${name};` : `#define ${name} ${model.layout.base[field]}`;
}

/** The state: the parts that can vary in this problem. */
export function variables(model: Model): string {
  const { problem, rolls, leftovers, peers, owners, claimsGo, collecting, waits, queue } = model;
  const available = (prefix: string) =>
    problem.minReady ? `bit ${prefix}available[SLOTS];` : `#define ${prefix}available ${prefix}ready`;
  return `
/* The set, as the API server stores it. */
${SET_FIELDS.map(({ name, field }) => setVariable(model, name, field)).join('\n')}
${setVariable(model, 'when_scaled_delete', f.WHEN_SCALED)}
${setVariable(model, 'when_deleted_delete', f.WHEN_DELETED)}

/* The pods, one for each ordinal. */
byte phase[SLOTS];
bit ready[SLOTS];
/* ready for minReadySeconds${problem.minReady ? '' : ' (0 here)'} */
${available('')}
bit deleting[SLOTS];
${when(
  rolls,
  `/* the template of the pod */
byte revision[SLOTS];`,
)}
${when(
  leftovers,
  `/* a process that outlived its pod still runs */
bit leftover[SLOTS];`,
)}
${when(
  peers,
  `/* the ordinals that ran when this one stopped, as bits; stored on its volume */
int peers_of_last_run[SLOTS];`,
)}
${when(
  problem.claims > 0,
  `
/* The claims. */
byte claim[SLOTS * CLAIMS];
/* a process has written to the volume */
bit claim_data[SLOTS * CLAIMS];
${when(claimsGo, 'bit claim_deleting[SLOTS * CLAIMS];')}
${when(owners, 'byte claim_owner[SLOTS * CLAIMS];')}
${when(
  collecting,
  `/* the garbage collector has seen that the owner is gone */
bit collecting[SLOTS * CLAIMS];`,
)}`,
)}

${cache(model, available)}
${when(
  queue,
  `/* the set is in the controller's work queue */
bit queued;`,
)}
${problem.faults > 0 ? '/* how many faults may still happen */\nbyte faults;' : problem.faults < 0 ? '/* any number of faults may happen */\n#define faults 1' : when(false, '')}
${when(
  problem.edits.length > 0,
  `/* how many edits of the scenario are done */
byte edits_made;`,
)}
${when(
  choosesWrite(model),
  `/* the write that fails; set only between the choice and the sync, and 0 in every state */
byte choice;`,
)}
${when(
  waits,
  `/* the controller's own writes that its cache does not show yet */
bit unseen_pod[SLOTS];
bit unseen_set;`,
)}
`;
}

function cache(model: Model, available: (prefix: string) => string): string {
  const { problem, rolls } = model;
  if (!problem.staleCaches) {
    return `/* The controller's cache is up to date: it shows the state when the sync begins. */
#define seen_phase before_phase
#define seen_ready before_ready
#define seen_available before_available
#define seen_deleting before_deleting
${when(rolls, '#define seen_revision before_revision')}
${SET_FIELDS.map(({ name }) => `#define seen_${name} ${name}`).join('\n')}
`;
  }
  return `/* The controller's cache, which may show an old version of each object. */
${SET_FIELDS.map(({ name, field, view }) => (varies(model, view) ? `byte seen_${name};` : `#define seen_${name} ${model.layout.base[field]}`)).join('\n')}
byte seen_phase[SLOTS];
bit seen_ready[SLOTS];
${available('seen_')}
bit seen_deleting[SLOTS];
${when(rolls, 'byte seen_revision[SLOTS];')}
`;
}

/** Variables used only within a step, which are not part of the state. */
export function temporaries(model: Model): string {
  const { problem, rolls, owners, claimsGo, status, watched } = model;
  const watches = [...watched].filter((id) => id in VARIABLE_OF);
  return `
/* Temporary variables. Each step sets them before it reads them, so they are not part of the state. */
${when(
  comparesPods(model),
  `hidden byte before_phase[SLOTS];
hidden byte before_ready[SLOTS];
${problem.minReady ? 'hidden byte before_available[SLOTS];' : '#define before_available before_ready'}
hidden byte before_deleting[SLOTS];
${when(rolls, 'hidden byte before_revision[SLOTS];\nhidden byte before_current_revision;')}`,
)}
${when(rolls, 'hidden byte made_from;')}
${when(problem.claims > 0, 'hidden byte before_claim[SLOTS * CLAIMS];')}
${when(claimsGo, 'hidden byte before_claim_deleting[SLOTS * CLAIMS];')}
${when(
  owners,
  `hidden byte before_claim_owner[SLOTS * CLAIMS];
hidden byte wanted_owner;
hidden byte stale_claim;`,
)}
hidden short i, j, k, n, last, place;
hidden byte outcome, result, answer;
${when(!problem.parallel, 'hidden byte unhealthy;')}
${when(rolls && problem.maxUnavailable > 0, 'hidden short budget_left;')}
${when(status, 'hidden byte deleted, next_revision;\nhidden short counted, counted_ready, counted_current, counted_updated;')}
${when(
  hasFaults(model),
  `/* writes of this sync: the limit, how many are left, how many were made, and how many were impossible */
hidden short limit, allowed, written, noted;`,
)}
${when(
  refuses(model),
  `/* the number of the refused write (0: none), and whether it was reached */
hidden short refused;
hidden byte was_refused;`,
)}
${when(
  hasConflicts(model),
  `/* the status update conflicts; an earlier write changed something; the set was queued when the sync began */
hidden byte conflicts, changed, was_queued;`,
)}
${when(
  watches.length > 0,
  `/* the guarantees, as names for failed assertions */
hidden byte ${watches.map((id) => VARIABLE_OF[id]).join(', ')};`,
)}
`;
}

/** The variable of each guarantee. */
export const VARIABLE_OF: { readonly [id: string]: string } = {
  'identity/at-most-one': 'identity_at_most_one',
  'order/create': 'order_create',
  'order/terminate': 'order_terminate',
  'order/update': 'order_update',
  'storage/sticky': 'storage_sticky',
  'storage/kept': 'storage_kept',
  'availability/quorum': 'availability_quorum',
  'availability/standby': 'availability_standby',
};

export const hasFaults = ({ problem }: Model): boolean => problem.faults !== 0;
/** Whether a write of a sync can be refused; not with any number of faults (cluster/faults.ts). */
export const refuses = ({ problem }: Model): boolean => problem.faults > 0;
/** Whether the pods before a sync are needed: for a fresh cache, and for the guarantees of a sync. */
export const comparesPods = ({ problem, watched }: Model): boolean =>
  !problem.staleCaches ||
  problem.orderGuard === true ||
  ['order/create', 'order/terminate', 'order/update', 'availability/quorum', 'availability/standby'].some((id) =>
    watched.has(id),
  );
/** Whether a fault chooses among the writes of a sync. */
const choosesWrite = (model: Model): boolean => hasFaults(model) && model.mostWrites > (refuses(model) ? 1 : 2);
/** With stale caches, a status update can conflict with a version that the state does not include. */
export const hasConflicts = ({ problem, status }: Model): boolean => problem.staleCaches && status;
