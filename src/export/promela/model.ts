import * as f from '../../cluster/fields';
import { type Layout, layoutOf } from '../../cluster/layout';
import { type Problem, remembersPeers } from '../../cluster/problem';

/**
 * A problem, and which parts of its state can vary. The other parts are constants, as in the rows of
 * src/cluster/layout.ts, so both have the same states.
 */
export interface Model {
  readonly problem: Problem;
  readonly watched: ReadonlySet<string>;
  readonly layout: Layout;
  /** Whether there is more than one template. */
  readonly rolls: boolean;
  /** Whether claims have owner references, because a retention policy may delete them. */
  readonly owners: boolean;
  /** Whether claims can be terminating. */
  readonly claimsGo: boolean;
  /** Whether the garbage collector checks a claim before it deletes it in a later step. */
  readonly collecting: boolean;
  /** Whether processes can outlive their pods. */
  readonly leftovers: boolean;
  /** Whether members remember the peers of their last run. */
  readonly peers: boolean;
  /** Whether the controller waits for its own writes. */
  readonly waits: boolean;
  /** Whether the work queue is part of the state. */
  readonly queue: boolean;
  /** Whether the status affects the controller. */
  readonly status: boolean;
  /** Whether the controller's cache of the set can be stale. */
  readonly staleSet: boolean;
  /** The most writes of one sync. */
  readonly mostWrites: number;
}

/** Fields of the set, with their names in the model and the fields of the cached copies. */
export const SET_FIELDS: readonly { readonly name: string; readonly field: number; readonly view: number }[] = [
  { name: 'replicas', field: f.REPLICAS, view: f.VIEW_REPLICAS },
  { name: 'partition', field: f.PARTITION, view: f.VIEW_PARTITION },
  { name: 'template', field: f.TEMPLATE, view: f.VIEW_TEMPLATE },
  { name: 'on_delete', field: f.ON_DELETE, view: f.VIEW_ON_DELETE },
  { name: 'no_rolling_update_block', field: f.NO_ROLLING_UPDATE_BLOCK, view: f.VIEW_NO_ROLLING_UPDATE_BLOCK },
  { name: 'current_revision', field: f.CURRENT_REVISION, view: f.VIEW_CURRENT_REVISION },
  { name: 'current_replicas', field: f.CURRENT_REPLICAS, view: f.VIEW_CURRENT_REPLICAS },
];

export const varies = ({ layout }: Pick<Model, 'layout'>, field: number): boolean => layout.mask[field] !== 0;

export function modelOf(problem: Problem, guarantees: readonly string[]): Model {
  const layout = layoutOf(problem);
  const has = (field: number) => varies({ layout }, field);
  const rolls = has(f.TEMPLATE);
  const owners = problem.claims > 0 && has(f.claimOwner(0));
  const status = rolls || has(f.CURRENT_REPLICAS);
  return {
    problem,
    watched: new Set(guarantees),
    layout,
    rolls,
    owners,
    claimsGo: problem.claims > 0 && has(f.claimDeleting(0)),
    collecting: problem.claims > 0 && has(f.collecting(0)),
    leftovers: has(f.leftover(0)),
    peers: remembersPeers(problem.readiness),
    waits: has(f.unseenPod(0)),
    queue: has(f.QUEUED),
    status,
    staleSet: problem.staleCaches && SET_FIELDS.some(({ field }) => has(field)),
    mostWrites: mostWrites(problem, owners, rolls, status),
  };
}

/**
 * Under OrderedReady a sync creates or deletes one pod, under Parallel one per ordinal. It creates the claims of each
 * new pod, and with a retention policy it also sets their owners.
 */
function mostWrites(
  { slots, claims, parallel, maxUnavailable }: Problem,
  owners: boolean,
  rolls: boolean,
  status: boolean,
): number {
  const ofClaims = owners ? 3 * slots * claims : parallel ? slots * claims : claims;
  const ofUpdate = rolls ? (maxUnavailable > 0 ? slots : 1) : 0;
  return ofClaims + (parallel ? slots : 1) + ofUpdate + Number(status);
}
