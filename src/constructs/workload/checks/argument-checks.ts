/** Refuses wrong arguments of the methods of StatefulWorkload. */
import { Construct } from 'constructs';
import * as kplus from '../../kplus';
import { containersOfConstruct } from '../../render/workloads';
import { VolumeClaimTemplate } from '../../storage/volume-claim-template';
import { refuse } from '../../validation/refuse';
import { Guarantee } from '../options/guarantee';

export function requireNoRestartPolicy(workload: Construct, container: kplus.ContainerProps): void {
  if (container.restartPolicy === kplus.ContainerRestartPolicy.ALWAYS) {
    refuse(
      workload,
      `container '${container.name ?? 'main'}' has a restartPolicy`,
      'Kubernetes accepts one only for init containers',
      'Leave it out, or add it with addSidecar',
    );
  }
}

/**
 * cdk8s-plus adds a startup probe to every container with a port number, which the API server refuses for init
 * containers.
 */
export function requireNoPort(workload: Construct, name: string, container: kplus.ContainerProps): void {
  if (container.portNumber !== undefined || container.port !== undefined) {
    refuse(
      workload,
      `init container '${name}' has a port number`,
      'it has finished before anything can connect to the pod',
      'Leave it out, or add the container with addSidecar if it has to keep running',
    );
  }
}

export function requireFreeName(workload: kplus.Workload, name: string): void {
  if (!containersOfConstruct(workload).some((container) => container.name === name)) return;
  refuse(
    workload,
    `there are two containers named '${name}'`,
    'the API server rejects a pod with two containers of one name',
    "Give the second another name with the property 'name'",
  );
}

export function requireFreeClaimName(
  workload: Construct,
  templates: readonly VolumeClaimTemplate[],
  name: string,
): void {
  if (templates.some((template) => template.name === name)) {
    refuse(
      workload,
      `there are two volumeClaimTemplates named '${name}'`,
      'a pod has only one volume of a name',
      'Mount the template that the first call returned, or give the second another name',
    );
  }
}

/** @param first the ordinal of the first replica */
export function requireHostName(workload: Construct, ordinal: number, first: number, serviceName: string): void {
  if (!Number.isInteger(ordinal) || ordinal < first) {
    refuse(
      workload,
      `ordinal ${ordinal} has no host name`,
      `the ordinals of the replicas begin with ${first}`,
      `Write a whole number of at least ${first}`,
    );
  }
  if (serviceName === '') {
    refuse(
      workload,
      `ordinal ${ordinal} has no host name`,
      'only a governing Service gives the replicas names',
      'Leave out service: GoverningService.none()',
    );
  }
}

export function requireAcceptance(workload: Construct, rule: string, reason: string): void {
  if (!/^[a-z]+\/[a-z-]+$/.test(rule)) {
    refuse(
      workload,
      `'${rule}' is not the id of a rule`,
      'the finding would still fail the run',
      "Write the id as the report prints it, such as 'order/update'",
    );
  }
  if (reason.trim().length < 10 || reason.includes('\n')) {
    refuse(
      workload,
      `the reason for accepting ${rule} is '${reason}'`,
      'readers of the report have to understand why it is acceptable',
      'Write one line of at least 10 characters',
    );
  }
}

export function requireGuarantees(workload: Construct, guarantees: readonly Guarantee[]): void {
  if (guarantees.some((guarantee) => typeof guarantee?.text !== 'string')) {
    refuse(
      workload,
      'an argument of require is no Guarantee',
      'it cannot be checked',
      'Write require(Guarantee.keepsVolumes())',
    );
  }
}

export function requireNoReplicas(workload: Construct, replicas: number | undefined): void {
  if (replicas !== undefined) {
    refuse(
      workload,
      `an autoscaler drives the StatefulSet although replicas is ${replicas}`,
      `each deployment would set it back to ${replicas} and remove the pods of higher ordinals`,
      'Leave out replicas, and give the autoscaler minReplicas',
    );
  }
}
