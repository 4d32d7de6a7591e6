import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { acceptableMistake, FinishedWorkload, mistake, Mistake } from './mistake';
import { missingContainers, unmatchedLabels, wrongContainers, wrongPorts } from './pod-checks';
import {
  autoscaledData,
  doubleMounts,
  mountedDevices,
  replacedVolumes,
  sharedClaims,
  unmountedClaims,
} from './storage-checks';
import { isLiteralSecret } from '../../../prove/rules/literal-secret';
import * as kplus from '../../kplus';
import { containersOfConstruct } from '../../render/workloads';
import { ReadinessModel } from '../options/readiness-model';

const CHECKS: readonly ((finished: FinishedWorkload) => readonly Mistake[])[] = [
  missingContainers,
  unmatchedLabels,
  wrongPorts,
  wrongContainers,
  unmountedClaims,
  mountedDevices,
  replacedVolumes,
  doubleMounts,
  sharedClaims,
  autoscaledData,
  deadlockedStart,
  literalSecrets,
  blockedDrains,
  namesakes,
];

/**
 * The messages for all mistakes that show only at synthesis.
 *
 * @param accepted the ids of accepted rules
 */
export function synthesisErrors(finished: FinishedWorkload, accepted: readonly string[]): string[] {
  const mistakes = CHECKS.flatMap((check) => check(finished));
  return mistakes.filter(({ rule }) => rule === undefined || !accepted.includes(rule)).map(({ message }) => message);
}

/**
 * statefulset/stateful_set_control.go:processReplica. The prover finds this too, with an example run; this check needs
 * no prover.
 */
function deadlockedStart({ replicas = 1, props }: FinishedWorkload): Mistake[] {
  const { readinessModel, podManagementPolicy } = props;
  if (podManagementPolicy === kplus.PodManagementPolicy.PARALLEL || replicas < 2) return [];
  const deadlock = (rule: string, wrong: string): Mistake =>
    acceptableMistake(
      rule,
      wrong,
      'the controller creates a pod only when all before it are ready, so the first waits for pods that wait for it',
      'Write podManagementPolicy: PodManagementPolicy.PARALLEL, which cannot be changed later',
    );
  switch (readinessModel) {
    case ReadinessModel.MAJORITY:
      return [
        deadlock('boot/completes', `${replicas} replicas that are ready only with a majority never start in order`),
      ];
    case ReadinessModel.PEERS_OF_LAST_RUN:
      return [
        deadlock(
          'boot/restarts',
          `${replicas} replicas that wait for the peers of their last run never restart in order`,
        ),
      ];
    default:
      return [];
  }
}

function literalSecrets(finished: FinishedWorkload): Mistake[] {
  return containersOfConstruct(finished.workload).flatMap((container) =>
    Object.entries(container.env.variables)
      .filter(([name, { value }]) => typeof value === 'string' && isLiteralSecret(name, value))
      .map(([name]) =>
        acceptableMistake(
          'hygiene/literal-secret',
          `${name} of container '${container.name}' is written in the manifest`,
          'everybody who can read the StatefulSet, its revisions or the repository can read it too',
          "Name a Secret that exists in the cluster: Secret.fromSecretName(this, 'Secret', name).envValue(key)",
        ),
      ),
  );
}

function blockedDrains({ budget, replicas }: FinishedWorkload): Mistake[] {
  if (!budget._blocks(replicas)) return [];
  return [
    acceptableMistake(
      'hygiene/disruption-budget',
      `the PodDisruptionBudget never lets a pod go: ${budget.limit} is ${budget.value!.value}${replicas === undefined ? '' : ` of ${replicas} replicas`}`,
      'a drain of any node with such a pod waits until somebody deletes the pod by hand',
      'Write DisruptionBudget.maxUnavailable(PercentOrAbsolute.absolute(1))',
    ),
  ];
}

/** The workloads of each chart, so that the tree is not searched again for each of them. */
const workloadsOfChart = new WeakMap<Chart, kplus.Workload[]>();

/** Includes a workload in the search for two of one name. */
export function register(workload: kplus.Workload): void {
  const chart = Chart.of(workload);
  // A database that creates its workload anew has removed the earlier one.
  const isReplaced = ({ node }: kplus.Workload): boolean =>
    node.scope === workload.node.scope && node.id === workload.node.id;
  workloadsOfChart.set(chart, [...(workloadsOfChart.get(chart) ?? []).filter((other) => !isReplaced(other)), workload]);
}

/** Names have no hash that depends on the path, so two sets of a chart can have the same name by mistake. */
function namesakes({ workload }: FinishedWorkload): Mistake[] {
  const { name } = workload;
  const { namespace } = workload.metadata;
  return (workloadsOfChart.get(Chart.of(workload)) ?? [])
    .filter((other) => other !== workload && other.name === name && other.metadata.namespace === namespace)
    .filter(isInTree)
    .map((other) =>
      mistake(
        `${other.node.path} is a StatefulSet named '${name}' as well`,
        'the one that is applied last would replace the other and take over its PVCs',
        'Give one of them another name',
      ),
    );
}

/** `tryRemoveChild` leaves `node.scope` set, so check that the parent still has the child. */
function isInTree(construct: IConstruct): boolean {
  const { scope, id } = construct.node;
  return scope === undefined || (scope.node.tryFindChild(id) === construct && isInTree(scope));
}
