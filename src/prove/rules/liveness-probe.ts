import { exampleProbe, found, runningContainers } from './pods';
import type { StaticRule } from './rule';
import { READY_SELF } from '../../cluster/problem';
import type { Probe } from '../../manifest/api/types';

const id = 'hygiene/liveness-probe';

/**
 * A missing liveness probe is no finding: a process that ends is restarted without one, and a hasty probe harms a
 * database more than none (https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/). One
 * that fails with the quorum is a finding: it kills the remaining members.
 */
export const livenessProbe: StaticRule = {
  id,
  title: 'a liveness probe does not depend on other pods',
  check: (subject) =>
    runningContainers(subject).flatMap(({ container, path }) => {
      const { livenessProbe: liveness, readinessProbe: readiness } = container;
      if (
        subject.replicas <= 1 ||
        subject.readiness.model === READY_SELF ||
        liveness === undefined ||
        readiness === undefined ||
        question(liveness) !== question(readiness)
      ) {
        return [];
      }
      return [
        found(id, subject, [...path, 'livenessProbe'], {
          severity: 'warning',
          message:
            `the liveness probe of container ${container.name} of StatefulSet ${subject.name} asks the same as` +
            ' its readiness probe, which other pods decide',
          reason: 'when the other pods are away, the kubelet kills the members that are left',
          advice:
            'write a livenessProbe that only asks whether the process answers' +
            `${exampleProbe('livenessProbe', subject, container)}`,
        }),
      ];
    }),
};

/** The check of a probe, without its timing. */
const question = ({ exec, httpGet, tcpSocket, grpc }: Probe): string =>
  JSON.stringify([exec, httpGet, tcpSocket, grpc]);
