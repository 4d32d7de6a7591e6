import { controllerOf, effectsOf } from './controller';
import { define, type Definition } from './definition';
import { and, equal, forall, implies, ite, not, type Expression } from './expression';
import { guardsOf, isAvailable, exists, phaseIs } from './guards';
import { hasOwners, type Kind } from './kind';
import { isOfOrdinal, next, stays, variablesOf, type Variable } from './state';

/** One action, named like its definition. A local one is about the ordinal `k`. */
export interface Action {
  readonly name: string;
  readonly local: boolean;
  /** Whether the step is fair (weak fairness). Users and faults may stop. */
  readonly fair: boolean;
  /** The guard at k; "true" for the controller and the user, whose definitions contain their guards. */
  readonly guard: Expression;
}

export interface Relation {
  readonly kind: Kind;
  readonly variables: readonly Variable[];
  readonly definitions: readonly Definition[];
  readonly actions: readonly Action[];
}

interface Local extends Action {
  readonly comment: string;
  /** The variables that change at k, with their new values; all others stay. */
  readonly changes: { readonly [variable: string]: Expression };
}

const YES = 'true';
const NO = 'false';

/** The pod object is removed, and the owner reference of its claim changes. */
function removal(kind: Kind): Local['changes'] {
  const available: Local['changes'] = kind.minReady ? { available: NO } : {};
  const owner: Local['changes'] = hasOwners(kind)
    ? { owner: ite(equal(['owner', 'k'], 'ThePod'), 'GonePod', ['owner', 'k']) }
    : {};
  return { phase: 'Absent', ready: NO, deleting: NO, revision: ['next-revision', 'k'], ...available, ...owner };
}

const unready = ({ minReady }: Kind): Local['changes'] => ({ ready: NO, ...(minReady ? { available: NO } : {}) });

function kubeletSteps(kind: Kind): Local[] {
  const { minReady, claims } = kind;
  const alive = not(['deleting', 'k']);
  const claimIsBound = claims
    ? and(equal(['claim', 'k'], 'Bound'), hasOwners(kind) ? not(['claim-deleting', 'k']) : YES)
    : YES;
  const recovered = { disrupted: NO };
  return [
    fair(
      'scheduler',
      'A pending pod gets a node once its claim is bound. There is always a node.',
      and(phaseIs('k', 'Pending'), claimIsBound),
      { phase: 'Scheduled' },
    ),
    fair('kubelet-start', 'Its containers start, and write to the volume.', and(alive, phaseIs('k', 'Scheduled')), {
      phase: 'Running',
      ...(claims ? { data: YES } : {}),
    }),
    fair(
      'kubelet-ready',
      'Its readiness probe succeeds. The probe never needs other pods here.',
      and(alive, phaseIs('k', 'Running'), not(['ready', 'k'])),
      { ready: YES, ...(minReady ? {} : recovered) },
    ),
    fair('kubelet-stop', 'A terminating pod has stopped, and its object is removed.', ['deleting', 'k'], removal(kind)),
    ...(minReady
      ? [
          fair('time', 'minReadySeconds pass.', and(['ready', 'k'], not(['available', 'k'])), {
            available: YES,
            ...recovered,
          }),
        ]
      : []),
  ];
}

function claimSteps(kind: Kind): Local[] {
  if (!kind.claims) return [];
  const hasClaim = not(equal(['claim', 'k'], 'NoClaim'));
  const owned = hasOwners(kind);
  const volumes = fair(
    'volumes',
    'A claim gets its volume.',
    and(equal(['claim', 'k'], 'Unbound'), owned ? not(['claim-deleting', 'k']) : YES),
    { claim: 'Bound' },
  );
  if (!owned) return [volumes];
  return [
    volumes,
    fair(
      'collector',
      'The garbage collector deletes a claim whose owner is gone.',
      and(hasClaim, not(['claim-deleting', 'k']), equal(['owner', 'k'], 'GonePod')),
      { 'claim-deleting': YES },
    ),
    fair(
      'protection',
      'A claim that is being deleted is removed with its data when no pod with a node uses it.',
      and(hasClaim, ['claim-deleting', 'k'], phaseIs('k', 'Absent', 'Pending')),
      { 'claim': 'NoClaim', 'claim-deleting': NO, 'owner': 'Nobody', 'data': NO },
    ),
  ];
}

function faults(kind: Kind): Local[] {
  const alive = and(exists('k'), not(['deleting', 'k']));
  const fault = (name: string, comment: string, guard: Expression, changes: Local['changes']): Local => ({
    ...fair(name, comment, guard, changes),
    fair: false,
  });
  return [
    fault(
      'fault-unready',
      'A probe fails, or a container crashes and restarts.',
      and(alive, ['ready', 'k']),
      unready(kind),
    ),
    fault('fault-failed', 'A pod with a node fails.', and(alive, phaseIs('k', 'Scheduled', 'Running')), {
      phase: 'Failed',
      ...unready(kind),
    }),
  ];
}

const fair = (name: string, comment: string, guard: Expression, changes: Local['changes']): Local => ({
  name,
  comment,
  guard,
  changes,
  local: true,
  fair: true,
});

const othersStay = ['others-stay', 'k'];

function localDefinition(variables: readonly Variable[], { name, comment, guard, changes }: Local): Definition {
  const ofOrdinal = variables.filter((each) => isOfOrdinal(each) && each.of !== 'spec');
  const unchanged = stays(
    ofOrdinal.filter((each) => !(each.name in changes)),
    'k',
  );
  const changed = Object.entries(changes).map(([variable, value]): Expression =>
    value === YES
      ? [next(variable), 'k']
      : value === NO
        ? not([next(variable), 'k'])
        : equal([next(variable), 'k'], value),
  );
  return define(name, ['k'], comment, and(guard, ...changed, unchanged, othersStay));
}

/** A fault that deletes a pod has the same effect as the controller's delete. */
function faultDeleted(
  kind: Kind,
  variables: readonly Variable[],
): { readonly action: Action; readonly definition: Definition } {
  const guard = and(exists('k'), not(['deleting', 'k']));
  const rest = stays(
    variables.filter(({ of, name }) => (of === 'claim' || of === 'history') && name !== 'owner'),
    'k',
  );
  const owner = hasOwners(kind)
    ? equal(
        ['next-owner', 'k'],
        ite(and(equal(['owner', 'k'], 'ThePod'), equal(['next-phase', 'k'], 'Absent')), 'GonePod', ['owner', 'k']),
      )
    : YES;
  return {
    action: { name: 'fault-deleted', local: true, fair: false, guard },
    definition: define(
      'fault-deleted',
      ['k'],
      'A user deletes a pod, or it is evicted.',
      and(guard, ['deleted', 'k'], rest, owner, othersStay),
    ),
  };
}

/** The frame condition: variables without an effect stay as they are. */
function frames(variables: readonly Variable[]): Definition[] {
  const ofOrdinal = variables.filter(isOfOrdinal);
  const set = variables.filter((each) => !isOfOrdinal(each));
  return [
    define('set-stays', [], '', stays(set, '')),
    define('ordinal-stays', ['x'], '', stays(ofOrdinal, 'x')),
    define(
      'others-stay',
      ['k'],
      'Everything but the pod and the claim of ordinal k stays as it is.',
      and(
        forall(
          ['x'],
          ite(
            equal('x', 'k'),
            stays(
              variables.filter(({ of }) => of === 'spec'),
              'x',
            ),
            ['ordinal-stays', 'x'],
          ),
        ),
        'set-stays',
      ),
    ),
    define('nothing-changes', [], '', and(forall(['x'], ['ordinal-stays', 'x']), 'set-stays')),
  ];
}

export const downwardClosed = (predicate: string): Expression =>
  forall(['x', 'y'], implies(and([predicate, 'x'], ['below', 'y', 'x']), [predicate, 'y']));

/** The user changes one field of the spec to any value at any time. */
function userSteps(variables: readonly Variable[]): {
  readonly actions: readonly Action[];
  readonly definitions: readonly Definition[];
} {
  const allBut = (...names: readonly string[]): Expression => {
    const rest = variables.filter(({ name }) => !names.includes(name));
    return and(
      forall(['x'], stays(rest.filter(isOfOrdinal), 'x')),
      stays(
        rest.filter((each) => !isOfOrdinal(each)),
        '',
      ),
    );
  };
  const user = (name: string): Action => ({ name, local: false, fair: false, guard: YES });
  return {
    actions: [user('user-replicas'), user('user-partition'), user('user-template')],
    definitions: [
      define(
        'user-replicas',
        [],
        'Any number of replicas. An ordinal that is not wanted any more does not count as disrupted.',
        and(
          downwardClosed('next-wanted'),
          forall(['x'], equal(['next-disrupted', 'x'], and(['disrupted', 'x'], ['next-wanted', 'x']))),
          allBut('wanted', 'disrupted'),
        ),
      ),
      define(
        'user-partition',
        [],
        'Any partition.',
        and(downwardClosed('next-below-partition'), allBut('below-partition')),
      ),
      define('user-template', [], 'Any template, an older one too.', allBut('update-revision')),
    ],
  };
}

/** The transition relation of all sets of one kind, for any number of ordinals. */
export function relationOf(kind: Kind): Relation {
  const variables = variablesOf(kind);
  const locals = [...kubeletSteps(kind), ...claimSteps(kind), ...faults(kind)];
  const deleted = faultDeleted(kind, variables);
  const users = userSteps(variables);
  const sync: Action = { name: 'controller', local: false, fair: true, guard: YES };
  return {
    kind,
    variables,
    definitions: [
      ...guardsOf(kind),
      ...effectsOf(kind, variables),
      ...controllerOf(kind, variables),
      ...frames(variables),
      ...locals.map((each) => localDefinition(variables, each)),
      deleted.definition,
      ...users.definitions,
    ],
    actions: [
      sync,
      ...locals.map(({ name, local, fair: isFair, guard }) => ({ name, local, fair: isFair, guard })),
      deleted.action,
      ...users.actions,
    ],
  };
}

export const call = ({ name, local }: Action): Expression => (local ? [name, 'k'] : name);

/** The initial state: nothing exists, with any number of replicas and any partition. */
export const startOf = ({ kind }: Relation): Expression =>
  and(
    forall(
      ['x'],
      and(
        phaseIs('x', 'Absent'),
        not(['ready', 'x']),
        kind.minReady ? not(isAvailable(kind, 'x')) : YES,
        not(['deleting', 'x']),
        not(['disrupted', 'x']),
        kind.claims ? and(equal(['claim', 'x'], 'NoClaim'), not(['data', 'x'])) : YES,
        hasOwners(kind) ? and(equal(['owner', 'x'], 'Nobody'), not(['claim-deleting', 'x'])) : YES,
      ),
    ),
    equal('current-revision', 'update-revision'),
    downwardClosed('wanted'),
    downwardClosed('below-partition'),
  );
