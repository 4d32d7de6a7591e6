import { settingsIn } from './data-mounts';
import { found, runningContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { engineOf } from '../../images';
import type { Container, Probe } from '../../manifest/api/types';
import { probeText } from '../../subject/readiness/probe';

const id = 'hygiene/recovery-time';

/**
 * Seconds below which the time for recovery is rarely intended. Operators allow far more: CloudNativePG an hour
 * (startDelay), the MySQL operator 10,000 attempts (startupProbe).
 */
const MIN_SECONDS = 300;

export const recoveryTime = workloadRule({
  id,
  title: 'a database has time to recover before a probe kills it',
  check: (subject, manifests) =>
    runningContainers(subject).flatMap(({ container, path }) => {
      const { name: engine = '', failsInRecovery } = engineOf(container) ?? {};
      if (failsInRecovery === undefined) return [];
      const [field, probe] = killingProbe(container, failsInRecovery, settingsIn(subject, manifests, container).files);
      if (probe === undefined || secondsOf(probe) >= MIN_SECONDS) return [];
      return [
        found(id, subject, [...path, field], {
          severity: 'warning',
          message:
            `the ${field} of container ${container.name} of ${workloadTitle(subject)} gives ${engine}` +
            ` ${secondsOf(probe)} seconds to recover`,
          reason:
            'it fails while the log is replayed: the kubelet kills the server in the middle,' +
            ' the replay starts again, and never ends',
          advice:
            'write a startupProbe with the same check, periodSeconds: 10 and failureThreshold: 360:' +
            ' that allows an hour, and the livenessProbe starts only after it',
        }),
      ];
    }),
});

/**
 * The first probe that would restart a recovering server. The liveness probe runs only after the startup probe has
 * succeeded (kubelet, prober/worker.go:doProbe).
 */
function killingProbe(
  container: Container,
  failsInRecovery: RegExp,
  files: ReadonlyMap<string, string>,
): ['startupProbe' | 'livenessProbe', Probe | undefined] {
  const { startupProbe, livenessProbe } = container;
  const fails = (probe: Probe): boolean => failsInRecovery.test(probeText(probe, container));
  if (startupProbe !== undefined && fails(startupProbe)) return ['startupProbe', startupProbe];
  // A mounted script with such a check holds the liveness probe back. It may do more, so its own time is not judged.
  const scripts = (startupProbe?.exec?.command ?? [])
    .flatMap((word) => word.split(/\s/))
    .flatMap((word) => files.get(word) ?? []);
  if (scripts.some((script) => failsInRecovery.test(`exec ${script}`))) return ['startupProbe', undefined];
  return ['livenessProbe', livenessProbe !== undefined && fails(livenessProbe) ? livenessProbe : undefined];
}

const secondsOf = ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number =>
  initialDelaySeconds + periodSeconds * failureThreshold;
