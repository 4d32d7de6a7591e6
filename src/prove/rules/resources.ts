import { found, type Path, POD, podOf, workingContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { serversOf } from './servers';
import type { Container } from '../../manifest/api/types';
import type { Diagnostic } from '../../manifest/diagnostic';
import { nearby, ofKind } from '../../manifest/nearby';

const id = 'hygiene/resources';
const limitRanges = ofKind('v1 LimitRange');

/**
 * Without a request or limit in any container, the class of the pod is BestEffort
 * (core/v1/helper/qos/qos.go:ComputePodQOS); a limit is also a request (core/v1/defaults.go:SetDefaults_Pod). A
 * LimitRange sets defaults (plugin/pkg/admission/limitranger).
 */
export const resources = workloadRule({
  id,
  title: 'the pods request cpu or memory',
  aboutService: true,
  check: (subject, manifests) => {
    const pod = podOf(subject);
    const hasDefaults = limitRanges(nearby(manifests, subject.namespace)).length > 0;

    if (hasDefaults || asks(pod.resources)) return [];
    const warning = (path: Path, message: string): Diagnostic[] => [
      found(id, subject, path, {
        severity: 'warning',
        message,
        reason:
          'such pods are the first that a node short of memory evicts,' +
          ' and the scheduler puts them on nodes that are full',
        advice:
          'write resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory:' +
          ' 1Gi}} with the amounts that the member needs',
      }),
    ];
    if (!workingContainers(subject).some(({ container }) => asks(container.resources))) {
      const path = pod.containers.length === 1 ? [...POD, 'containers', 0] : [...POD, 'containers'];
      return warning(path, `no container of ${workloadTitle(subject)} requests cpu or memory`);
    }
    // The kubelet evicts by the use above the requests, so the requests of an exporter do not protect the server.
    const [server] = serversOf(subject, manifests);
    if (server === undefined || asks(server.container.resources)) return [];
    const { path } = server;
    const { name } = server.container;
    return warning(path, `the server of ${workloadTitle(subject)}, container ${name}, requests no cpu or memory`);
  },
});

const asks = (requirements: Container['resources']): boolean =>
  [requirements?.requests, requirements?.limits].some(
    (amounts) => amounts?.cpu !== undefined || amounts?.memory !== undefined,
  );
