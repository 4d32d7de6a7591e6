import { Duration } from 'cdk8s';
import { FinishedWorkload, mistake, Mistake } from './mistake';
import { portName, portNumber } from '../../../admission/names';
import { perObject } from '../../../manifest/per-object';
import { selects } from '../../../manifest/selector';
import * as kplus from '../../kplus';
import { containersOfConstruct } from '../../render/workloads';

export function missingContainers({ workload }: FinishedWorkload): Mistake[] {
  if (workload.containers.length > 0) return [];
  return [mistake('there is no container', 'the API server rejects a pod without one', 'Add one with addContainer')];
}

/** apps/validation/validation.go:ValidatePodTemplateSpecForStatefulSet. */
export function unmatchedLabels({ workload }: FinishedWorkload): Mistake[] {
  const labelOf = (key: string) => workload.podMetadata.getLabel(key);
  const refused = 'the API server rejects a selector that does not match its own pods';
  const labels = Object.entries(workload.matchLabels).filter(([key, value]) => labelOf(key) !== value);
  const expressions = workload.matchExpressions.filter((expression) => {
    const value = labelOf(expression.key);
    return !selects({ matchExpressions: [expression] }, value === undefined ? {} : { [expression.key]: value });
  });
  return [
    ...labels.map(([key, value]) =>
      mistake(
        `the selector wants the pod label ${key}=${value}, but pods have ${labelOf(key) ?? 'none'}`,
        refused,
        'Set the label with matchLabels only',
      ),
    ),
    ...expressions.map(({ key, operator, values = [] }) =>
      mistake(
        `the selector wants pods with ${[key, operator, values.join(', ')].join(' ').trimEnd()}, but pods have ${labelOf(key) ?? 'none'}`,
        refused,
        'Give the pods such a label with podMetadata, or select them by another',
      ),
    ),
  ];
}

interface DeclaredPort {
  readonly container: kplus.Container;
  readonly port: kplus.ContainerPort;
}

/** Ordinary init containers have ended before the others listen, so only sidecars among them count. */
export function wrongPorts({ workload }: FinishedWorkload): Mistake[] {
  const sidecars = workload.initContainers.filter(({ restartPolicy }) => restartPolicy !== undefined);
  const ports = [...workload.containers, ...sidecars].flatMap((container) =>
    container.ports.map((port) => ({ container, port })),
  );
  return ports.flatMap((declared, index) => [
    ...invalidPort(declared),
    ...conflictingPorts(declared, ports.slice(0, index)),
  ]);
}

function invalidPort({ container, port }: DeclaredPort): Mistake[] {
  const errors = [...portNumber(port.number), ...(port.name === undefined ? [] : portName(port.name))];
  return errors.map((error) =>
    mistake(
      `port ${port.name ?? port.number} of container '${container.name}' is not valid`,
      `the API server rejects it: it ${error}`,
      'Write a number and a name that follow this rule',
    ),
  );
}

/** The API server accepts both: it compares only the ports of one container. */
function conflictingPorts({ container, port }: DeclaredPort, earlier: readonly DeclaredPort[]): Mistake[] {
  const protocolOf = ({ protocol = kplus.Protocol.TCP }: kplus.ContainerPort) => protocol;
  const same = earlier.find(
    (other) => other.port.number === port.number && protocolOf(other.port) === protocolOf(port),
  );
  const namesake = earlier.find((other) => port.name !== undefined && other.port.name === port.name);
  return [
    ...(same
      ? [
          mistake(
            `containers '${same.container.name}' and '${container.name}' both listen on port ${port.number}`,
            'the containers of a pod share its address, so the second to start fails',
            'Give one of them another port',
          ),
        ]
      : []),
    ...(namesake
      ? [
          mistake(
            `containers '${namesake.container.name}' and '${container.name}' both have a port named '${port.name}'`,
            'the API server rejects a Service with two ports of one name',
            'Give one of them another name',
          ),
        ]
      : []),
  ];
}

/**
 * Cached, because probes and hooks of a container never change, and cdk8s validates an app once for each chart and once
 * more.
 */
const probesAndHooks = perObject((container: kplus.Container) => container._toKube());

export function wrongContainers(finished: FinishedWorkload): Mistake[] {
  return containersOfConstruct(finished.workload).flatMap((container) => [
    ...wrongProbes(container),
    ...longPreStop(container, finished.workload.terminationGracePeriod),
  ]);
}

/** core/validation/validation.go:validateProbe, validateLivenessProbe and validateStartupProbe, 1.28 to 1.36. */
function wrongProbes(container: kplus.Container): Mistake[] {
  const { livenessProbe, readinessProbe, startupProbe } = probesAndHooks(container);
  return [
    ...wrongProbe(`the liveness probe of container '${container.name}'`, livenessProbe, true),
    ...wrongProbe(`the readiness probe of container '${container.name}'`, readinessProbe, false),
    ...wrongProbe(`the startup probe of container '${container.name}'`, startupProbe, true),
  ];
}

const COUNTS = ['periodSeconds', 'timeoutSeconds', 'failureThreshold', 'successThreshold'] as const;

function wrongProbe(name: string, probe: kplus.k8s.Probe | undefined, needsOneSuccess: boolean): Mistake[] {
  const { successThreshold = 1 } = probe ?? {};
  return [
    ...COUNTS.filter((count) => (probe?.[count] ?? 1) < 1).map((count) =>
      mistake(
        `${name} has ${count} ${probe?.[count]}`,
        // core/v1/defaults.go:SetDefaults_Probe cannot tell 0 from a missing field.
        probe?.[count] === 0
          ? 'the API server would replace 0 with its default'
          : 'the API server accepts only whole numbers from 1 on',
        'Write at least 1, or leave it out',
      ),
    ),
    ...(needsOneSuccess && successThreshold > 1
      ? [
          mistake(
            `${name} has successThreshold ${successThreshold}`,
            'the API server accepts only 1, since one success is enough',
            'Leave it out',
          ),
        ]
      : []),
  ];
}

/**
 * The grace period begins with the preStop hook (kubelet, kuberuntime_container.go:killContainer). Only the duration of
 * a `sleep` is known in advance.
 */
function longPreStop(container: kplus.Container, gracePeriod: Duration = Duration.seconds(30)): Mistake[] {
  const [command, seconds] = probesAndHooks(container).lifecycle?.preStop?.exec?.command ?? [];
  if (command !== 'sleep' || !(Number(seconds) >= gracePeriod.toSeconds())) return [];
  return [
    mistake(
      `the preStop hook of container '${container.name}' sleeps for ${seconds} seconds, and terminationGracePeriod is ${gracePeriod.toSeconds()}`,
      'the grace period includes the hook, so the server is killed before it has begun to stop',
      `Write a terminationGracePeriod of ${seconds} seconds plus the time that the server needs to stop`,
    ),
  ];
}
