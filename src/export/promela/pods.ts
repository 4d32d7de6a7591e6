import { collectGuarantees, protectGuarantees, startGuarantees } from './guarantees';
import { type Model, SET_FIELDS, varies } from './model';
import { each, upTo, when } from './text';
import {
  NAMES_NEVER,
  NAMES_PUBLISHED,
  type Problem,
  READY_MAJORITY,
  READY_NEVER,
  READY_ORDINAL_0,
  READY_PEERS,
  READY_PREDECESSOR,
  READY_PRIMARY,
  READY_SELF,
} from '../../cluster/problem';

/** An atomic step: a guard, and its effect. */
export interface Step {
  /** The name of its inline. */
  readonly name: string;
  /** The object of the step; each has a process of its own. */
  readonly of: 'set' | 'ordinal' | 'claim';
  readonly text: string;
}

const step = (name: string, of: Step['of'], comment: string, guard: string, body: string): Step => ({
  name,
  of,
  text: `
/* ${comment} */
inline ${name}(${of === 'set' ? '' : of === 'ordinal' ? 'p' : 'p, c'}) {
  d_step {
    ${guard} ->
    ${body}
    skip
  }
}`,
});

/** The steps of pods, claims and caches: cluster/scheduler.ts, kubelet.ts, volumes.ts, collector.ts and cache.ts. */
export function steps(model: Model): Step[] {
  return [...ofCaches(model), ...ofClaims(model), ...ofPods(model)];
}

function ofPods(model: Model): Step[] {
  const { problem, rolls, leftovers, peers, queue } = model;
  const { claims, brokenTemplates, readiness, minReady } = problem;
  const wake = when(queue, 'queued = 1;');
  const claimsAreBound = upTo(claims).map(
    (k) => `claim[p * CLAIMS + ${k}] == CLAIM_BOUND${model.claimsGo ? ` && !claim_deleting[p * CLAIMS + ${k}]` : ''}`,
  );
  const sound = brokenTemplates === 0 ? '' : ` && !((${brokenTemplates} >> ${rolls ? 'revision[p]' : '0'}) & 1)`;
  return [
    step(
      'schedule',
      'ordinal',
      'The scheduler: a pod whose claims are bound gets a node.',
      ['phase[p] == PENDING', ...claimsAreBound].join(' && '),
      `
    phase[p] = SCHEDULED;
    ${wake}`,
    ),
    step(
      'start',
      'ordinal',
      'The kubelet starts the containers.',
      `phase[p] == SCHEDULED && !deleting[p]${sound}`,
      `
    phase[p] = RUNNING;
    ${when(claims > 0, 'for (k : p * CLAIMS .. p * CLAIMS + CLAIMS - 1) { claim_data[k] = 1 }')}
    ${when(peers && claims === 0, 'peers_of_last_run[p] = 0;')}
    ${startGuarantees(model)}
    ${wake}`,
    ),
    step(
      'become_ready',
      'ordinal',
      'The readiness probe succeeds.',
      `phase[p] == RUNNING && !ready[p] && !deleting[p]${readiness === READY_SELF ? '' : ` && ${canBeReady(problem)}`}`,
      `
    ready[p] = 1;
    ${when(peers, 'peers_of_last_run[p] = 0;')}
    ${wake}`,
    ),
    ...(readiness !== READY_MAJORITY
      ? []
      : [
          step(
            'lose_majority',
            'ordinal',
            'The readiness probe fails, because the majority is gone.',
            `ready[p] && !deleting[p] && !${canBeReady(problem)}`,
            `
    ready[p] = 0;
    ${when(minReady, 'available[p] = 0;')}
    ${wake}`,
          ),
        ]),
    step(
      'stop',
      'ordinal',
      'The process has ended, and the pod object is removed.',
      'deleting[p]',
      `
    ${when(peers, 'remember_peers(p);')}
    remove_pod(p);`,
    ),
    ...(leftovers
      ? [step('reap', 'ordinal', 'A process that outlived its pod ends.', 'leftover[p]', 'leftover[p] = 0;')]
      : []),
    ...(minReady
      ? [
          step(
            'pass_time',
            'ordinal',
            'minReadySeconds pass.',
            'ready[p] && !available[p]',
            `
    available[p] = 1;
    ${wake}`,
          ),
        ]
      : []),
  ];
}

function canBeReady({ readiness, names, slots, peers }: Problem): string {
  const resolves = (j: string | number) =>
    names === NAMES_PUBLISHED ? '1' : names === NAMES_NEVER ? '0' : `ready[${j}]`;
  const isPeer = (j: number) => `(phase[${j}] == RUNNING && !deleting[${j}] && (p == ${j} || ${resolves(j)}))`;
  switch (readiness) {
    case READY_ORDINAL_0:
      return `(p == 0 || (ready[0] && ${resolves(0)}))`;
    // Keeps the index in range for ordinal 0, which has no predecessor.
    case READY_PREDECESSOR:
      return `(p == 0 || (ready[(p == 0 -> 0 : p - 1)] && ${resolves('(p == 0 -> 0 : p - 1)')}))`;
    case READY_MAJORITY:
      return `(2 * (${upTo(slots).map(isPeer).join(' + ')}) > ${peers})`;
    case READY_PEERS:
      return `(${upTo(slots)
        .map((j) => `(!((peers_of_last_run[p] >> ${j}) & 1) || ${isPeer(j)})`)
        .join(' && ')})`;
    case READY_PRIMARY:
      return `(${upTo(slots)
        .map((j) => `(peers_of_last_run[${j}] == 0 && ${isPeer(j)})`)
        .join(' || ')})`;
    case READY_NEVER:
      return '0';
    default:
      return '1';
  }
}

const ADD_PEER = '-> peers_of_last_run[p] = peers_of_last_run[p] | (1 << j)';
const FALL_BEHIND = '&& peers_of_last_run[j] == 0 -> peers_of_last_run[p] = 1';

/** A member remembers the peers of its last run, unless it still waits for the peers of an earlier run. */
export const rememberPeers = ({ peers, problem }: Model): string =>
  when(
    peers,
    `
inline remember_peers(p) {
  if
  :: phase[p] == RUNNING && peers_of_last_run[p] == 0 ->
     for (j : 0 .. SLOTS - 1) {
       if
       :: j != p && phase[j] == RUNNING ${problem.readiness === READY_PRIMARY ? FALL_BEHIND : ADD_PEER}
       :: else
       fi
     }
  :: else
  fi
}
`,
  );

function ofClaims(model: Model): Step[] {
  const { problem, claimsGo, owners, collecting } = model;
  if (problem.claims === 0) return [];
  const stays = claimsGo ? ' && !claim_deleting[c]' : '';
  const there = `claim[c] != CLAIM_ABSENT${stays}`;
  const collect = `
    ${collectGuarantees(model)}
    claim_deleting[c] = 1;
    ${when(collecting, 'collecting[c] = 0;')}`;
  const ownerIsGone = 'claim_owner[c] >= OWNER_GONE';
  return [
    step('bind', 'claim', 'A claim gets its volume.', `claim[c] == CLAIM_PENDING${stays}`, 'claim[c] = CLAIM_BOUND;'),
    ...(owners && !collecting
      ? [
          step(
            'collect',
            'claim',
            'The garbage collector deletes a claim whose owner is gone.',
            `${there} && ${ownerIsGone}`,
            collect,
          ),
        ]
      : []),
    ...(collecting
      ? [
          {
            name: 'collect',
            of: 'claim' as const,
            text: `
/* The garbage collector checks the owner of a claim, and deletes the claim in a later step${problem.collectorChecksVersion ? ' unless it changed' : ''}. */
inline collect(p, c) {
  if
  :: d_step { ${there} && !collecting[c] && ${ownerIsGone} -> collecting[c] = 1 }
  :: d_step {
    ${there} && collecting[c]${problem.collectorChecksVersion ? ` && ${ownerIsGone}` : ''} ->
    ${collect}
    skip
  }
  ${when(problem.collectorChecksVersion, `:: d_step { ${there} && collecting[c] && !(${ownerIsGone}) -> collecting[c] = 0 }`)}
  fi
}`,
          },
        ]
      : []),
    ...(claimsGo
      ? [
          step(
            'protect',
            'claim',
            'A claim that is being deleted is removed when no pod with a node uses it. This does not wake the controller.',
            'claim[c] != CLAIM_ABSENT && claim_deleting[c] && phase[p] <= PENDING',
            `
    ${protectGuarantees(model)}
    remove_claim(p, c);`,
          ),
        ]
      : []),
  ];
}

function ofCaches(model: Model): Step[] {
  const { problem, rolls, waits, owners, queue, staleSet } = model;
  if (!problem.staleCaches) return [];
  const shown = [
    'phase',
    'ready',
    ...(problem.minReady ? ['available'] : []),
    'deleting',
    ...(rolls ? ['revision'] : []),
  ];
  const wake = when(queue, 'queued = 1;');
  const differs = [...shown.map((name) => `seen_${name}[p] != ${name}[p]`), ...(waits ? ['unseen_pod[p]'] : [])];
  const ofSet = SET_FIELDS.filter(({ view }) => varies(model, view));
  return [
    step(
      'refresh_pod',
      'ordinal',
      'The cache receives the latest version of a pod.',
      `(${differs.join(' || ')})`,
      `
    ${each(shown, (name) => `seen_${name}[p] = ${name}[p];`)}
    ${when(waits, 'unseen_pod[p] = 0;')}
    ${when(
      owners,
      `for (k : p * CLAIMS .. p * CLAIMS + CLAIMS - 1) {
      if
      :: claim_owner[k] == OWNER_UNSEEN -> claim_owner[k] = OWNER_GONE
      :: else
      fi
    }`,
    )}
    ${wake}`,
    ),
    ...(staleSet || waits
      ? [
          step(
            'refresh_set',
            'set',
            'The cache receives the latest version of the set.',
            `(${[...(staleSet ? ['!SET_IS_FRESH'] : []), ...(waits ? ['unseen_set'] : [])].join(' || ')})`,
            `
    ${each(ofSet, ({ name }) => `seen_${name} = ${name};`)}
    ${when(waits, 'unseen_set = 0;')}
    ${wake}`,
          ),
        ]
      : []),
  ];
}

/** Whether the cached set is up to date. */
export const freshness = (model: Model): string =>
  when(
    model.staleSet,
    `#define SET_IS_FRESH (${SET_FIELDS.filter(({ view }) => varies(model, view))
      .map(({ name }) => `seen_${name} == ${name}`)
      .join(' && ')})`,
  );
