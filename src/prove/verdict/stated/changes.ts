/** The changes of a manifest that can make a stated guarantee true, the least intrusive first. */
import { orderGuardIn } from '../../../cluster/order-guard';
import { MAX_UNAVAILABLE, NAMES_PUBLISHED, NAMES_WHEN_READY, type Problem } from '../../../cluster/problem';
import type { Stated, StatedId } from '../../../manifest/stated';
import { type Subject, subjectWith } from '../../../subject';
import { hasRangeOfKeda } from '../../../subject/keda';
import { ownEngineOf } from '../../../subject/database';
import { hasAdmissionPolicies } from '../../../subject/guards';
import { mostEvicted } from '../../question/fewer';
import { ON_LIVE_SET } from '../../question/guarantees/boot';

export interface ManifestChange {
  /** Two changes of one field do not combine. */
  readonly field: string;
  readonly text: string;
  readonly apply: (subject: Subject) => Subject;
}

const setting = (field: string, text: string, fields: Partial<Problem>): ManifestChange => ({
  field,
  text,
  apply(subject) {
    const problem = { ...subject.problem, ...fields };
    return {
      ...subject,
      problem,
      parallel: problem.parallel,
      onDelete: problem.onDelete,
      partition: problem.partition,
    };
  },
});

/** Each function returns its changes only if they change something. */
type Offer = (subject: Subject, pods: number) => ManifestChange[];

const when = (isOffered: boolean, change: ManifestChange): ManifestChange[] => (isOffered ? [change] : []);

export const updatesSeveral = ({ recreates, maxUnavailable, maxUnavailableIsPercent }: Problem): boolean =>
  recreates || maxUnavailable > 1 || maxUnavailableIsPercent;

const rolling: Offer = ({ problem }) =>
  when(
    problem.onDelete || updatesSeveral(problem),
    setting('updateStrategy', 'use the updateStrategy RollingUpdate, without maxUnavailable', {
      onDelete: false,
      recreates: false,
      maxUnavailable: Math.min(1, problem.maxUnavailable),
      maxUnavailableIsPercent: false,
    }),
  );

const noMinReady: Offer = ({ problem }) =>
  when(problem.minReady, setting('minReadySeconds', 'remove minReadySeconds', { minReady: false }));

const budget: Offer = ({ problem, budgets }) =>
  when(
    mostEvicted(problem) > 1,
    setting(
      'budget',
      budgets.length === 0
        ? 'add a PodDisruptionBudget with maxUnavailable: 1'
        : 'limit the PodDisruptionBudget to maxUnavailable: 1',
      { budget: MAX_UNAVAILABLE, budgetAmount: 1 },
    ),
  );

const guard: Offer = (subject) =>
  when(
    subject.guards.order !== 'on' && hasAdmissionPolicies(subject.kubernetes),
    setting(
      'guards',
      `add guards: { order: true }${ownEngineOf(subject) === undefined ? ' (for YAML, see explain guards)' : ''}`,
      orderGuardIn(subject.problem),
    ),
  );

/** The engine of a StatefulDatabase chooses this field. */
const policy: Offer = (subject) =>
  when(
    ownEngineOf(subject) === undefined,
    setting(
      'podManagementPolicy',
      `write podManagementPolicy: ${subject.parallel ? 'OrderedReady' : 'Parallel'} ${ON_LIVE_SET}`,
      { parallel: !subject.parallel },
    ),
  );

const published: Offer = ({ problem }) =>
  when(
    problem.names === NAMES_WHEN_READY,
    setting('service', 'write publishNotReadyAddresses: true in its Service', { names: NAMES_PUBLISHED }),
  );

const retention: Offer = ({ problem }) => [
  ...when(
    problem.whenScaledDelete,
    setting('whenScaled', 'write whenScaled: Retain', { whenScaledDelete: false, workQueue: false }),
  ),
  ...when(problem.whenDeletedDelete, setting('whenDeleted', 'write whenDeleted: Retain', { whenDeletedDelete: false })),
];

const higherPartition: Offer = ({ replicas, autoscales }, pods) => {
  const partition = Math.max(replicas, autoscales?.maxReplicas ?? 0) - pods;
  return when(
    partition > 0,
    setting('partition', `write partition: ${partition}`, { partition, noRollingUpdateBlock: false }),
  );
};

function replicasText(subject: Subject, count: number): string {
  if (subject.autoscales === undefined) return `write replicas: ${count}`;
  return hasRangeOfKeda(subject)
    ? `write replicas: ${count}, and minReplicaCount: ${count} in its ScaledObject`
    : `write minReplicas: ${count} in its autoscaler, and leave replicas out`;
}

/** Members that vote stay an odd number. */
const moreReplicas: Offer = (written, pods) => {
  const { replicas, quorum, autoscales } = written;
  return [pods + 1, pods + 2, pods + 3]
    .filter((count) => count > (autoscales?.minReplicas ?? replicas) && count <= (autoscales?.maxReplicas ?? count))
    .filter((count) => quorum === undefined || count % 2 === 1)
    .map((count) => ({
      field: 'replicas',
      text: replicasText(written, count),
      apply: (subject) => ({
        ...subjectWith(subject, count),
        quorum: quorum && (subject.problem.voters || count),
        autoscales: autoscales && { ...autoscales, minReplicas: count },
      }),
    }));
};

const OFFERS: { readonly [id in StatedId]: readonly Offer[] } = {
  'stated/starts-in-order': [policy],
  'stated/updates-in-order': [rolling, noMinReady, guard, policy],
  'stated/scales-down-in-order': [guard, rolling, policy],
  'stated/at-least-ready': [budget, rolling, guard, noMinReady, moreReplicas, policy],
  'stated/keeps-volumes': [retention],
  'stated/updates-at-most': [rolling, higherPartition],
  'stated/starts-from-nothing': [published, policy],
};

export const changesFor = ({ id, pods = 0 }: Stated, subject: Subject): ManifestChange[] =>
  OFFERS[id].flatMap((offer) => offer(subject, pods));
